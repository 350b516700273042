/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callcontext;

import java.time.Duration;

import io.micrometer.context.ContextRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.AuthenticationCredentialsNotFoundException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;

import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the examples of {@code guide/context.md}.
 */
@ProcessHubTest(properties = "spring.config.import=classpath:io/processhub/examples/callcontext/propagation.yml")
@Import(MethodSecurityConfiguration.class)
class ContextTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@AfterEach
	void clearThread() {
		SecurityContextHolder.clearContext();
		Tenants.CURRENT.remove();
		ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
	}

	@Test
	void handlerSeesTheMdcOfItsCaller() {
		MDC.put("tenant", "acme");
		try {
			String greeting = this.hub.call("greeter-1", "Anna", String.class).join();
			assertThat(greeting).isEqualTo("Hello Anna from acme");
		}
		finally {
			MDC.remove("tenant");
		}
	}

	@Test
	void handlerSeesARegisteredThreadLocal() {
		ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", Tenants.CURRENT);
		Tenants.CURRENT.set("acme");
		assertThat(this.hub.call("echo-1", "for ", String.class).join()).isEqualTo("for acme");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void onlyEditorsPublish(boolean remote) {
		Article article = this.hub.client(Article.class, "article-1");
		signIn("anna", "EDITOR");
		article.publish();
		if (remote) {
			this.tester.startNode("second");
			this.hub.move("article-1", "second").join();
		}
		signIn("ben", "READER");
		assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(article::publish);
		assertThat(article.publisher().block()).isEqualTo("anna");
		signIn("carl", "EDITOR");
		article.publish();
		assertThat(article.publisher().block()).isEqualTo("carl");
		SecurityContextHolder.clearContext();
		assertThatExceptionOfType(AuthenticationCredentialsNotFoundException.class).isThrownBy(article::publish);
	}

	@Test
	void durableMessageHasNoUser(@Autowired ManualTime time) {
		signIn("anna", "EDITOR");
		this.hub.sender(Article.class, "article-1", SendOptions.durable()).publish();
		time.advance(Duration.ofSeconds(1));
		assertThat(this.hub.contains("article-1")).isTrue();
		assertThat(this.hub.client(Article.class, "article-1").publisher().block()).isEmpty();
	}

	@Test
	void reactiveSecurityContextMustBeCopied() {
		Article article = this.hub.client(Article.class, "article-1");
		Context request = ReactiveSecurityContextHolder.withAuthentication(user("anna", "READER"));
		assertThatExceptionOfType(AuthenticationCredentialsNotFoundException.class)
			.isThrownBy(() -> article.publisher().contextWrite(request).block());
		assertThat(publisherOf(article).contextWrite(request).block()).isEmpty();
	}

	private Mono<String> publisherOf(Article article) {
		return ReactiveSecurityContextHolder.getContext()
			.flatMap((user) -> article.publisher().contextWrite(Context.of(SecurityContext.class.getName(), user)));
	}

	private static void signIn(String name, String role) {
		SecurityContext context = SecurityContextHolder.createEmptyContext();
		context.setAuthentication(user(name, role));
		SecurityContextHolder.setContext(context);
	}

	private static Authentication user(String name, String role) {
		return UsernamePasswordAuthenticationToken.authenticated(name, null,
				AuthorityUtils.createAuthorityList("ROLE_" + role));
	}

}
