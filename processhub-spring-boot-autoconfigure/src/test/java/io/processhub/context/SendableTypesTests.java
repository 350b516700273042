/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Type;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContextAware;

import io.processhub.RestartPolicy;
import io.processhub.annotation.OnMessage;
import io.processhub.cluster.PayloadCodec;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.OnMessageHandlers;
import io.processhub.value.ValueRefusedException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link SendableTypes}.
 */
@ExtendWith(OutputCaptureExtension.class)
class SendableTypesTests {

	private final PayloadCodec codec = mock(PayloadCodec.class);

	@Test
	void refusedTypesAreReportedWithTheirMethods(CapturedOutput output) {
		willAnswer((invocation) -> {
			String name = invocation.<Type>getArgument(0).getTypeName();
			if (name.contains("Thread") || name.contains("Context") || name.contains("Flux")
					|| name.contains("Future")) {
				throw new ValueRefusedException("", name, "it is local", "Send an id", null);
			}
			return null;
		}).given(this.codec).check(any());
		SendableTypes.check("orders",
				List.of(new ProcessType("pool", RestartPolicy.PERMANENT, null, null, Object::new,
						OnMessageHandlers.of(PoolProcess.class, UnaryOperator.identity(), "orders", "pool"))),
				this.codec);
		assertThat(
				output.getAll().lines().map((line) -> line.replaceAll(".*process type 'pool': | cannot be sent.*", "")))
			.containsExactlyInAnyOrder("parameter 2 of Pool.add", "the reply of Pool.all", "the items of Pool.changes",
					"parameter 1 of PoolProcess.adopt");
		assertThat(output).contains("(java.util.List<java.lang.Thread>) is refused because it is local. Send an id");
	}

	interface Pool<T> {

		void add(String name, T member);

		CompletableFuture<List<T>> all();

		CompletableFuture<Void> clear();

		Flux<T> changes();

		Flux<String> names();

		<E extends Enum<E>> E recursive(E value);

		default void runsAtTheCaller(Thread thread) {
		}

	}

	abstract static class PoolProcess implements Pool<Thread>, ApplicationContextAware, ProcessLifecycle {

		@OnMessage
		void adopt(Thread thread, ProcessContext context) {
		}

	}

}
