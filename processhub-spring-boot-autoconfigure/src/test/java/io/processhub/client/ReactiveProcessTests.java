/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.client;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.micrometer.observation.Observation;
import io.micrometer.observation.tck.TestObservationRegistry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.MDC;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.util.ReflectionTestUtils;

import io.processhub.CallTimeoutException;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessHubHook;
import io.processhub.annotation.ProcessState;
import io.processhub.hook.HookKey;
import io.processhub.hook.ProcessRestarted;
import io.processhub.process.ProcessContext;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestHubNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for clients and handlers that return a {@link Mono}.
 */
@Tag("integration")
@ProcessHubTest(properties = { "processhub.messages.propagate=tenant", "processhub.observations.enabled=true" })
@ContextConfiguration(classes = ReactiveProcessTests.Application.class)
@ExtendWith(OutputCaptureExtension.class)
class ReactiveProcessTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private ManualTime time;

	@Autowired
	private Gateway gateway;

	@Autowired
	private TestObservationRegistry observations;

	private Account account;

	@BeforeEach
	void startAccounts() {
		this.gateway.requests.clear();
		this.gateway.events.clear();
		this.observations.clear();
		this.hub.start(ProcessSpec.of("anna", "account")).join().orThrow();
		this.hub.start(ProcessSpec.of("ben", "account")).join().orThrow();
		this.account = this.hub.client(Account.class, "anna");
	}

	@Test
	void eachSubscriptionSendsOneCall() {
		Mono<Integer> deposit = this.account.deposit(5);
		assertThat(this.account.balance()).isZero();
		assertThat(deposit.repeat(2).collectList().block(TIMEOUT)).containsExactly(5, 10, 15);
	}

	@Test
	void emptyMonoAndFailuresReachTheCallerOnAnotherNode() {
		TestHubNode second = this.tester.startNode("second");
		this.hub.move("anna", second.name()).join();
		assertThat(this.account.deposit(1).block(TIMEOUT)).isEqualTo(1);
		assertThat(this.account.nickname().blockOptional(TIMEOUT)).isEmpty();
		assertThatIllegalStateException().isThrownBy(() -> this.account.transferAndFail("ben").block(TIMEOUT))
			.withMessage("Declined");
		Mono<Integer> missing = this.hub.client(Account.class, "carl").deposit(1);
		assertThatExceptionOfType(ProcessNotFoundException.class).isThrownBy(() -> missing.block(TIMEOUT));
	}

	@Test
	void nextMessageWaitsAndLateChangesSurviveACrash() throws Exception {
		TestHubNode second = this.tester.startNode("second");
		this.hub.move("anna", second.name()).join();
		CompletableFuture<Integer> first = this.account.charge().toFuture();
		CompletableFuture<Integer> next = this.account.deposit(1).toFuture();
		this.gateway.next().tryEmitValue(10);
		assertThat(first.get(20, TimeUnit.SECONDS)).isEqualTo(10);
		assertThat(next.get(20, TimeUnit.SECONDS)).isEqualTo(11);
		CompletableFuture<Integer> last = this.account.charge().toFuture();
		this.gateway.next().tryEmitValue(100);
		assertThat(last.get(20, TimeUnit.SECONDS)).isEqualTo(111);
		second.kill();
		assertThat(this.account.balance()).isEqualTo(111);
	}

	@Test
	void durableMessageIsRedeliveredUntilItsMonoSucceeds() throws Exception {
		this.hub.reference("anna").durable().as(Account.class).chargeAndForward("ben").block(TIMEOUT);
		this.gateway.next().tryEmitValue(-1);
		this.tester.awaitQuiet();
		assertThat(this.hub.client(Account.class, "ben").balance()).isZero();
		for (int i = 0; i < 10 && this.gateway.requests.isEmpty(); i++) {
			this.time.advanceWithoutWaiting(Duration.ofSeconds(1));
			this.gateway.awaitRequest(Duration.ofMillis(200));
		}
		this.gateway.next().tryEmitValue(7);
		this.tester.awaitQuiet();
		this.time.advance(Duration.ofSeconds(2));
		assertThat(this.account.balance()).isEqualTo(7);
		assertThat(this.hub.client(Account.class, "ben").balance()).as("deposits of the committed attempt")
			.isEqualTo(1);
		for (MessageStatus status : MessageStatus.values()) {
			assertThat(this.hub.messages(MessageQuery.of(status)).join().items()).isEmpty();
		}
	}

	@Test
	void monoOfAReminderAndFluxOfADurableMessageAreSubscribed() {
		this.hub.send("anna", new Batch(List.of(1, 2)), SendOptions.durable()).join();
		this.time.advance(Duration.ofSeconds(5));
		assertThat(this.account.balance()).isEqualTo(103);
	}

	@Test
	void oneWayMonoCompletesBeforeTheHandler() throws Exception {
		this.hub.reference("anna").oneWay().as(Account.class).chargeAndForward("ben").block(TIMEOUT);
		this.gateway.next().tryEmitValue(3);
		assertThat(this.account.balance()).isEqualTo(3);
	}

	@Test
	void cancellationReachesAReadOnlyHandler() throws Exception {
		Disposable call = this.account.quote().subscribe();
		this.gateway.next();
		call.dispose();
		assertThat(this.gateway.nextEvent()).isEqualTo("cancelled");
		assertThat(this.account.deposit(1).block(TIMEOUT)).isEqualTo(1);
	}

	@Test
	void handlerThatChangesTheStateOutlivesItsCall() throws Exception {
		Disposable call = this.account.charge().subscribe();
		Sinks.One<Integer> request = this.gateway.next();
		call.dispose();
		assertThat(this.gateway.nextEvent()).isEqualTo("caller left");
		request.tryEmitValue(4);
		assertThat(this.account.balance()).isEqualTo(4);
	}

	@Test
	void timeoutFailsTheMonoAndCancelsAReadOnlyHandler() throws Exception {
		CompletableFuture<Integer> call = this.account.quote().toFuture();
		this.gateway.next();
		this.time.advanceWithoutWaiting(Duration.ofSeconds(31));
		assertThat(call).failsWithin(TIMEOUT).withThrowableThat().withCauseInstanceOf(CallTimeoutException.class);
		assertThat(this.gateway.nextEvent()).isEqualTo("cancelled");
	}

	@Test
	void abandonedHandlerIsCancelled() throws Exception {
		this.hub.reference("anna").oneWay().as(Account.class).chargeAndForward("ben").block(TIMEOUT);
		this.gateway.next();
		this.hub.stop("anna");
		for (int i = 0; i < 200 && this.gateway.events.isEmpty(); i++) {
			this.time.advanceWithoutWaiting(Duration.ofSeconds(1));
			this.hub.client(Account.class, "ben").balance();
		}
		assertThat(this.gateway.nextEvent()).isEqualTo("cancelled");
	}

	@Test
	void callToItselfFailsWithoutATimeout() {
		assertThatExceptionOfType(CallTimeoutException.class)
			.isThrownBy(() -> this.account.tenantOf("anna").block(TIMEOUT))
			.withMessageContaining("needs the process itself");
	}

	@Test
	void contextIsPropagatedAcrossThreadsAndProcesses() {
		Observation request = Observation.start("request", this.observations);
		String seen = this.account.tenantOf("ben")
			.contextWrite(Context.of("tenant", "acme", "secret", "x", "micrometer.observation", request))
			.block(TIMEOUT);
		assertThat(seen).isEqualTo("acme acme false, continued in anna for acme");
		assertThat(MDC.get("tenant")).isNull();
		assertThat(this.observations).hasHandledContextsThatSatisfy((contexts) -> assertThat(contexts)
			.filteredOn((context) -> context.getName().equals("processhub.message.send")
					&& context.getParentObservation() != null)
			.extracting((context) -> context.getParentObservation().getContextView().getName())
			.containsExactly("request", "processhub.message.handle"));
		request.stop();
	}

	@Test
	void streamIsOpenedWithTheContextOfItsSubscriber() {
		assertThat(this.account.tenants().contextWrite(Context.of("tenant", "acme")).blockFirst(TIMEOUT))
			.isEqualTo("acme");
	}

	@Test
	void monoOfAHookIsSubscribed() throws Exception {
		this.hub.reference("anna").oneWay().as(Account.class).transferAndFail("ben").block(TIMEOUT);
		this.time.advance(Duration.ofSeconds(10));
		assertThat(this.gateway.nextEvent()).isEqualTo("restarted");
	}

	@Test
	void blockingCallOnANonBlockingThreadIsLoggedOnce(CapturedOutput output) {
		// Forget the warning of an earlier run in this JVM
		((ClassValue<?>) ReflectionTestUtils.getField(ProcessProxy.class, "METHOD_METADATA")).remove(Blocking.class);
		Blocking blocking = this.hub.client(Blocking.class, "anna");
		onNonBlockingThread(() -> this.account.deposit(1).subscribe());
		blocking.handle(new Interest());
		assertThat(output).doesNotContain("non-blocking");
		onNonBlockingThread(() -> blocking.handle(new Interest()));
		onNonBlockingThread(() -> blocking.handle(new Interest()));
		assertThat(output.getAll()).containsOnlyOnce("Blocking.handle blocks the non-blocking thread 'parallel-")
			.contains("return a Mono");
	}

	private static void onNonBlockingThread(Supplier<?> action) {
		Mono.fromSupplier(action).subscribeOn(Schedulers.parallel()).block(TIMEOUT);
	}

	interface Account {

		int balance();

		Mono<Integer> deposit(int amount);

		Mono<Void> credit(int amount);

		Mono<String> nickname();

		Mono<Integer> charge();

		Mono<Integer> quote();

		Mono<Void> chargeAndForward(String other);

		Mono<Void> transferAndFail(String other);

		Mono<String> tenant();

		Mono<String> tenantOf(String other);

		Flux<String> tenants();

	}

	interface Blocking {

		Integer handle(Interest interest);

	}

	record Batch(List<Integer> amounts) {

	}

	record Interest() {

	}

	@HubProcess(value = "account", atomic = false)
	static class AccountProcess implements Account {

		private final ProcessHubOperations hub;

		private final ProcessContext context;

		private final Gateway gateway;

		@ProcessState
		private int balance;

		AccountProcess(ProcessHubOperations hub, ProcessContext context, Gateway gateway) {
			this.hub = hub;
			this.context = context;
			this.gateway = gateway;
		}

		@Override
		public int balance() {
			return this.balance;
		}

		@Override
		public Mono<Integer> deposit(int amount) {
			return Mono.fromSupplier(() -> this.balance += amount);
		}

		@Override
		public Mono<Void> credit(int amount) {
			return deposit(amount).then();
		}

		@Override
		public Mono<String> nickname() {
			return Mono.empty();
		}

		@Override
		public Mono<Integer> charge() {
			this.context.callCancelled().thenRun(() -> this.gateway.events.add("caller left"));
			return this.gateway.request().flatMap(this::deposit);
		}

		@Override
		@OnMessage(readOnly = true)
		public Mono<Integer> quote() {
			return this.gateway.request();
		}

		@Override
		public Mono<Void> chargeAndForward(String other) {
			Account recipient = this.hub.reference(other).durable().as(Account.class);
			return this.gateway.request()
				.flatMap((amount) -> recipient.credit(1).then(deposit(amount)))
				.flatMap((total) -> (total < 0) ? Mono.error(new IllegalStateException("Overdrawn")) : Mono.empty());
		}

		@Override
		public Mono<Void> transferAndFail(String other) {
			return this.hub.client(Account.class, other)
				.deposit(1)
				.then(Mono.error(new IllegalStateException("Declined")));
		}

		@Override
		public Mono<String> tenant() {
			return Mono.deferContextual((values) -> Mono
				.just(MDC.get("tenant") + " " + values.get("tenant") + " " + values.hasKey("secret")));
		}

		@Override
		public Mono<String> tenantOf(String other) {
			return this.hub.client(Account.class, other)
				.tenant()
				.subscribeOn(Schedulers.parallel())
				.map((seen) -> "%s, continued in %s for %s".formatted(seen, MDC.get("processId"), MDC.get("tenant")));
		}

		@Override
		public Flux<String> tenants() {
			return Flux.just(String.valueOf(MDC.get("tenant")));
		}

		@OnMessage
		Flux<Integer> on(Batch batch) {
			this.context.remind("interest", Duration.ofSeconds(1), new Interest());
			return Flux.fromIterable(batch.amounts()).concatMap(this::deposit);
		}

		@OnMessage
		Mono<Integer> on(Interest interest) {
			return deposit(100);
		}

	}

	/**
	 * A remote service whose replies the test provides.
	 */
	static class Gateway {

		final BlockingQueue<Sinks.One<Integer>> requests = new LinkedBlockingQueue<>();

		final BlockingQueue<String> events = new LinkedBlockingQueue<>();

		Mono<Integer> request() {
			Sinks.One<Integer> reply = Sinks.one();
			return reply.asMono()
				.publishOn(Schedulers.parallel())
				.doOnSubscribe((subscription) -> this.requests.add(reply))
				.doOnCancel(() -> this.events.add("cancelled"));
		}

		void awaitRequest(Duration timeout) throws InterruptedException {
			Sinks.One<Integer> request = this.requests.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
			if (request != null) {
				this.requests.add(request);
			}
		}

		Sinks.One<Integer> next() throws InterruptedException {
			Sinks.One<Integer> request = this.requests.poll(20, TimeUnit.SECONDS);
			assertThat(request).as("request").isNotNull();
			return request;
		}

		String nextEvent() throws InterruptedException {
			return this.events.poll(20, TimeUnit.SECONDS);
		}

		@ProcessHubHook(HookKey.PROCESS_RESTARTED)
		Mono<Void> restarted(ProcessRestarted event) {
			return Mono.fromRunnable(() -> this.events.add("restarted"));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@Import({ AccountProcess.class, Gateway.class })
	static class Application {

		@Bean
		TestObservationRegistry observationRegistry() {
			return TestObservationRegistry.create();
		}

	}

}
