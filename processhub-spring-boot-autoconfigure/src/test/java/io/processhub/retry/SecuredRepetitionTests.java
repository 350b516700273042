/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.retry;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.aopalliance.intercept.MethodInterceptor;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.aop.Advisor;
import org.springframework.aop.Pointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.NameMatchMethodPointcut;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.access.annotation.Secured;
import org.springframework.security.access.prepost.PostAuthorize;
import org.springframework.security.access.prepost.PostFilter;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.authorization.method.AuthorizationManagerBeforeReactiveMethodInterceptor;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.test.context.ContextConfiguration;

import io.processhub.IdempotencyKeyMismatchException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessReference;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that method security applies to the repetition of a call with an idempotency key.
 */
@ProcessHubTest(properties = "spring.config.import=classpath:io/processhub/examples/callcontext/propagation.yml")
@ContextConfiguration(classes = SecuredRepetitionTests.Application.class)
class SecuredRepetitionTests {

	@Autowired
	private ProcessHubOperations hub;

	@AfterEach
	void signOut() {
		SecurityContextHolder.clearContext();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void refusedCallerLearnsNothingAboutTheFirstCall(boolean remote, @Autowired ProcessHubTester tester) {
		assertThat(safe("anna").open("anna")).isEqualTo("secret 1, audited");
		if (remote) {
			tester.startNode("second");
			this.hub.move("safe", "second").join();
		}
		assertDenied(() -> safe("ben").open("anna"));
		assertDenied(() -> safe("ben").open("carl"));
		assertThatExceptionOfType(IdempotencyKeyMismatchException.class).isThrownBy(() -> safe("ben").open("ben"));
		assertThat(safe("anna").open("anna")).isEqualTo("secret 1, audited");
		assertThat(this.hub.client(Safe.class, "safe").open("anna")).isEqualTo("secret 2, audited");
	}

	@Test
	void refusedFirstCallDoesNotUseUpTheKey() {
		assertDenied(() -> safe("ben").open("anna"));
		assertThat(safe("anna").open("anna")).isEqualTo("secret 1, audited");
	}

	@Test
	void storedReplyIsAuthorizedAndFiltered() {
		assertThat(safe("anna").owners()).containsExactly("anna");
		assertThat(safe("ben").owners()).isEmpty();
		assertDenied(() -> safe("carl").owners());
		assertThat(safe("anna").owners()).containsExactly("anna");
	}

	@Test
	void storedFailureOfAMessageHandlerIsProtected() {
		assertThatException().isThrownBy(keyed("anna").call(7)::join).withMessageContaining("Jammed 7");
		assertThatException().isThrownBy(keyed("ben").call(7)::join)
			.withRootCauseInstanceOf(AccessDeniedException.class);
		assertThatException().isThrownBy(keyed("anna").call(7)::join).withMessageContaining("Jammed 7");
	}

	@Test
	void repetitionWaitsForAReactiveDecision(@Autowired Application application) {
		application.decision = CompletableFuture.completedFuture(true);
		assertThat(safe("anna").count().block()).isOne();
		assertThatException().isThrownBy(repeatAndDecide(application, false)::join)
			.withRootCauseInstanceOf(AccessDeniedException.class);
		assertThat(repeatAndDecide(application, true).join()).isOne();
	}

	private CompletableFuture<Integer> repeatAndDecide(Application application, boolean granted) {
		application.decision = new CompletableFuture<>();
		CompletableFuture<Integer> reply = safe("anna").count().toFuture();
		Awaitility.await()
			.pollInterval(Duration.ofMillis(2))
			.until(() -> reply.isDone() || application.decision.getNumberOfDependents() > 0);
		application.decision.complete(granted);
		return reply;
	}

	private static void assertDenied(Runnable call) {
		assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(call::run);
	}

	private Safe safe(String user) {
		return keyed(user).as(Safe.class);
	}

	private ProcessReference keyed(String user) {
		SecurityContextHolder
			.setContext(new SecurityContextImpl(new TestingAuthenticationToken(user, "", "ROLE_" + user)));
		return this.hub.reference("safe").withIdempotencyKey("key");
	}

	interface Safe {

		@PreAuthorize("#p0 == authentication.name")
		String open(String owner);

		List<String> owners();

		Mono<Integer> count();

	}

	@HubProcess(value = "safe", onDemand = "safe*", durable = Durability.STORE)
	static class SafeProcess implements Safe {

		@ProcessState
		private int count;

		@Override
		public String open(String owner) {
			return "secret " + ++this.count;
		}

		@Override
		@PostFilter("filterObject == authentication.name")
		@PostAuthorize("!returnObject.empty or hasRole('ben')")
		public List<String> owners() {
			return new ArrayList<>(List.of("anna"));
		}

		@Override
		public Mono<Integer> count() {
			return Mono.just(++this.count);
		}

		@OnMessage
		@Secured("ROLE_anna")
		void turn(Integer steps, ProcessContext context) {
			this.count += steps;
			throw new IllegalStateException("Jammed " + this.count);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableMethodSecurity(securedEnabled = true, proxyTargetClass = true)
	@Import(SafeProcess.class)
	static class Application {

		volatile CompletableFuture<Boolean> decision = new CompletableFuture<>();

		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		static Advisor audit() {
			return new DefaultPointcutAdvisor(method("open"),
					(MethodInterceptor) (call) -> call.proceed() + ", audited");
		}

		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		static Advisor reactiveAuthorization(ObjectProvider<Application> application) {
			return new AuthorizationManagerBeforeReactiveMethodInterceptor(method("count"),
					(user, call) -> Mono.fromFuture(application.getObject().decision).map(AuthorizationDecision::new));
		}

		private static Pointcut method(String name) {
			NameMatchMethodPointcut pointcut = new NameMatchMethodPointcut().addMethodName(name);
			pointcut.setClassFilter(Safe.class::isAssignableFrom);
			return pointcut;
		}

	}

}
