/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.propagation;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ThreadLocalAccessor;
import io.micrometer.context.integration.Slf4jThreadLocalAccessor;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;
import reactor.core.publisher.Flux;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;

import io.processhub.MessageSerializationException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestTime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the context of senders that handlers get.
 */
@ProcessHubTest(time = TestTime.SYSTEM,
		properties = { "processhub.messages.propagate=tenant,customer,cp.slf4j", "processhub.store.type=jdbc" })
@ContextConfiguration(classes = PropagationTests.Application.class)
class PropagationTests {

	private static final String SEEN = "acme Customer[name=anna, number=7] null ";

	private static final ThreadLocal<@Nullable Object> CUSTOMER = new ThreadLocal<>();

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@BeforeEach
	void bind() {
		ContextRegistry.getInstance().registerThreadLocalAccessor(new CustomerAccessor());
		MDC.put("tenant", "acme");
		MDC.put("other", "secret");
		CUSTOMER.set(new Customer("anna", 7));
	}

	@AfterEach
	void clear() {
		ContextRegistry.getInstance().removeThreadLocalAccessor("customer");
		ContextRegistry.getInstance().removeThreadLocalAccessor(Slf4jThreadLocalAccessor.KEY);
		MDC.clear();
		CUSTOMER.remove();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void handlerHasWhatTheApplicationHasNamed(boolean remote) {
		Desk desk = desk("desk", remote);
		assertThat(desk.seen()).isEqualTo("acme Customer[name=anna, number=7] null desk in default");
		MDC.remove("tenant");
		CUSTOMER.remove();
		assertThat(desk.seen()).isEqualTo("null null null desk in default");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void messagesTimersAndRemindersHaveIt(boolean remote) {
		Desk desk = desk("desk", remote);
		desk("friend", !remote);
		this.hub.send("desk", "ask friend");
		Awaitility.await().until(() -> desk.noted().size() == 1);
		this.hub.send("desk", "timer");
		Awaitility.await().until(() -> desk.noted().size() == 2);
		this.hub.send("desk", "reminder");
		Awaitility.await().until(() -> desk.noted().size() == 3);
		assertThat(desk.noted()).containsExactly("acme Customer[name=anna, number=7] null friend in default",
				"acme Customer[name=anna, number=7] null desk in default", "acme null null desk in default");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void valueThatCannotBeSentIsNamed(boolean remote) {
		Desk desk = desk("desk", remote);
		CUSTOMER.set(Thread.currentThread());
		if (remote) {
			assertThatExceptionOfType(MessageSerializationException.class).isThrownBy(desk::seen)
				.withMessageContaining("context")
				.withMessageContaining("java.lang.Thread");
		}
		else {
			assertThat(desk.seen()).startsWith("acme Thread[");
		}
	}

	@Test
	void valueThatCouldNotBeTakenAwayIsNotGiven() {
		Desk desk = desk("desk", false);
		ContextRegistry.getInstance().registerThreadLocalAccessor("customer", CUSTOMER::get, CUSTOMER::set, () -> {
			throw new IllegalStateException("There is no way back");
		});
		assertThatExceptionOfType(MessageSerializationException.class).isThrownBy(desk::seen)
			.withMessageContaining("'customer'")
			.withMessageContaining("There is no way back");
		CUSTOMER.remove();
		assertThat(desk.seen()).startsWith("acme null");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void callsFromCallbacksOfAHandlerHaveTheValues(boolean remote) {
		Desk desk = desk("desk", false);
		desk("friend", remote);
		assertThat(desk.askInCallback("friend").join()).isEqualTo(SEEN + "friend in default");
	}

	@Test
	void callbacksOfACallerHaveTheValuesAndLeaveNone() {
		Desk desk = desk("desk", false);
		assertThat(seenInCallback(desk)).isEqualTo("acme Customer[name=anna, number=7]");
		MDC.remove("tenant");
		CUSTOMER.remove();
		assertThat(seenInCallback(desk)).isEqualTo("null null");
	}

	private String seenInCallback(Desk desk) {
		CompletableFuture<Void> gate = new CompletableFuture<>();
		this.tester.process("desk", DeskProcess.class).gate = gate;
		CompletableFuture<String> seen = desk.afterGate().thenApply((none) -> values());
		gate.complete(null);
		return seen.join();
	}

	@Test
	void callbacksOfOtherOperationsHaveTheValues() {
		Desk desk = desk("desk", false);
		assertThat(List.of(this.hub.start(ProcessSpec.of("other", "desk")), this.hub.stop("other")))
			.allSatisfy((future) -> assertThat(
					future.toCompletionStage().thenApplyAsync((result) -> values()).toCompletableFuture().join())
				.startsWith("acme C"));
		assertThat(desk.seenAfterCheckpoint().join()).startsWith("acme C");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void sourceAndSubscriberOfALongStreamHaveTheValues(boolean remote) {
		Desk desk = desk("desk", remote);
		assertThat(desk.rows().take(1000, false).map((row) -> row + " to " + MDC.get("tenant")).collectList().block())
			.hasSize(1000)
			.containsOnly(SEEN + "desk in default to acme");
		Awaitility.await().untilAsserted(() -> assertThat(desk.noted()).containsExactly(SEEN + "desk in default"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void mdcAccessorDoesNotReplaceTheProcessId(boolean remote) {
		ContextRegistry.getInstance().registerThreadLocalAccessor(new Slf4jThreadLocalAccessor());
		Desk desk = desk("desk", false);
		Desk friend = desk("friend", remote);
		assertThat(friend.seen()).endsWith("secret friend in default");
		assertThat(desk.askInCallback("friend").join()).endsWith("secret friend in default");
	}

	@Test
	void accessorRestoresOnlyWhatItHasSet() {
		Desk desk = desk("desk", false);
		desk("friend", false);
		StackAccessor accessor = new StackAccessor();
		ContextRegistry.getInstance().registerThreadLocalAccessor(accessor);
		assertThat(desk.askInCallback("friend").join()).isEqualTo(SEEN + "friend in default");
		Propagation.Scope nested = new ThreadPropagation(List.of("customer")).open(Map.of("customer", "ben"));
		nested.close();
		assertThat(CUSTOMER.get()).isEqualTo(new Customer("anna", 7));
		this.tester.awaitQuiet();
		assertThat(accessor.depth).hasValue(0);
	}

	private static String values() {
		return MDC.get("tenant") + " " + CUSTOMER.get();
	}

	private Desk desk(String id, boolean remote) {
		Desk desk = this.hub.client(Desk.class, ProcessSpec.of(id, "desk"));
		desk.noted();
		if (remote) {
			this.tester.startNode("second");
			this.hub.move(id, "second").join();
		}
		return desk;
	}

	interface Desk {

		String seen();

		List<String> noted();

		CompletableFuture<Void> afterGate();

		CompletableFuture<String> seenAsync();

		CompletableFuture<String> askInCallback(String id);

		CompletableFuture<String> seenAfterCheckpoint();

		Flux<String> rows();

	}

	record Customer(String name, int number) {

	}

	@HubProcess(value = "desk", durable = Durability.STORE)
	static class DeskProcess implements Desk {

		@ProcessState
		private final List<String> noted = new ArrayList<>();

		private final ProcessHubOperations hub;

		private final ProcessContext context;

		private transient volatile CompletableFuture<Void> gate = new CompletableFuture<>();

		DeskProcess(ProcessHubOperations hub, ProcessContext context) {
			this.hub = hub;
			this.context = context;
		}

		@Override
		public String seen() {
			return "%s %s %s %s in %s".formatted(MDC.get("tenant"), CUSTOMER.get(), MDC.get("other"),
					MDC.get("processId"), MDC.get("hub"));
		}

		@Override
		public List<String> noted() {
			return List.copyOf(this.noted);
		}

		@Override
		public CompletableFuture<Void> afterGate() {
			return this.gate;
		}

		@Override
		public CompletableFuture<String> seenAsync() {
			return CompletableFuture.completedFuture(seen());
		}

		@Override
		public CompletableFuture<String> askInCallback(String id) {
			Desk other = this.hub.client(Desk.class, id);
			// The asynchronous variant changes the thread even if the reply is quick
			return other.seenAsync().thenComposeAsync((first) -> other.seenAsync());
		}

		@Override
		public CompletableFuture<String> seenAfterCheckpoint() {
			CompletableFuture<String> seen = new CompletableFuture<>();
			this.context.checkpoint().defaultExecutor().execute(() -> seen.complete(values()));
			return seen;
		}

		@Override
		public Flux<String> rows() {
			return Flux.range(0, 5000).map((row) -> seen()).doOnCancel(() -> this.noted.add(seen()));
		}

		@OnMessage
		void handle(String message) {
			switch (message) {
				case "timer" -> this.context.scheduleOnce(Duration.ofMillis(10), "note");
				case "reminder" -> this.context.remind("note", Duration.ofMillis(10), "note");
				case "note" -> this.noted.add(seen());
				default -> this.noted.add(this.hub.client(Desk.class, message.split(" ")[1]).seen());
			}
		}

	}

	/**
	 * Keeps a stack, as accessors of scopes do, and fails if a restore is unmatched.
	 */
	private static final class StackAccessor extends CustomerAccessor {

		private final ThreadLocal<Deque<Optional<Object>>> stack = ThreadLocal.withInitial(ArrayDeque::new);

		private final AtomicInteger depth = new AtomicInteger();

		@Override
		public void setValue(Object value) {
			setValue();
			CUSTOMER.set(value);
		}

		@Override
		public void setValue() {
			this.depth.incrementAndGet();
			this.stack.get().push(Optional.ofNullable(CUSTOMER.get()));
			CUSTOMER.remove();
		}

		@Override
		public void restore(Object previous) {
			restore();
		}

		@Override
		public void restore() {
			this.depth.decrementAndGet();
			CUSTOMER.set(this.stack.get().pop().orElse(null));
		}

	}

	private static class CustomerAccessor implements ThreadLocalAccessor<Object> {

		@Override
		public Object key() {
			return "customer";
		}

		@Override
		public @Nullable Object getValue() {
			return CUSTOMER.get();
		}

		@Override
		public void setValue(Object value) {
			CUSTOMER.set(value);
		}

		@Override
		public void setValue() {
			CUSTOMER.remove();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@AutoConfigurationPackage
	@Import(DeskProcess.class)
	static class Application {

	}

}
