/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.processhub.RestartPolicy;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MethodInvocation;
import io.processhub.supervisor.handler.OnMessageHandlers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for the default methods of {@link ProcessProxy proxies}.
 */
class ProcessProxyTests {

	private final ProcessType door = new ProcessType("door", RestartPolicy.PERMANENT, null, null, Door::new,
			OnMessageHandlers.of(Door.class, UnaryOperator.identity(), "default", "door"));

	@Test
	void defaultMethodAsksForWhatItNeeds() {
		assertThat(proxy(Lock.class, this.door).describe("is ")).isEqualTo("is asked for state");
		assertThat(proxy(Lock.class, null).colour()).isEqualTo("white");
	}

	@Test
	void processWithItsOwnFormIsAsked() {
		assertThat(proxy(Lock.class, this.door).colour()).isEqualTo("asked for colour");
	}

	@Test
	void interfaceThatTheProcessDoesNotImplementKeepsItsOwnForm() {
		assertThat(proxy(Paint.class, this.door).colour()).isEqualTo("asked for paint");
	}

	@Test
	void methodWhoseAnswerCannotBeSentIsNamed() {
		assertThatIllegalArgumentException().isThrownBy(() -> proxy(Prices.class, null))
			.withMessageContaining("prices")
			.withMessageContaining(Prices.class.getName())
			.withMessageContaining("Stream");
	}

	private static <T> T proxy(Class<T> type, @Nullable ProcessType processType) {
		return ProcessProxy.create(type, new Target(processType), ProcessProxy.Mode.CLIENT);
	}

	private record Target(@Nullable ProcessType type) implements ProcessProxy.Target {

		@Override
		public String id() {
			return "front";
		}

		@Override
		public String hub() {
			return "default";
		}

		@Override
		public CompletableFuture<@Nullable Object> call(Object message, @Nullable Class<?> answerType) {
			return CompletableFuture.completedFuture("asked for " + ((MethodInvocation) message).method());
		}

		@Override
		public void send(Object message) {
			throw new IllegalStateException("A client waits");
		}

	}

	interface Prices {

		Stream<String> prices();

	}

	interface Lock {

		String state();

		default String describe(String prefix) {
			return prefix + state();
		}

		default String colour() {
			return "white";
		}

	}

	interface Paint {

		String paint(String message);

		default String colour() {
			return paint("colour");
		}

	}

	static class Door implements Lock {

		@Override
		public String state() {
			return "closed";
		}

		@Override
		public String colour() {
			return "green";
		}

	}

}
