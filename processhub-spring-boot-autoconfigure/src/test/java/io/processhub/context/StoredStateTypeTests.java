/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.annotation.AnnotationConfigApplicationContext;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.process.ConflictAware;
import io.processhub.process.HandoverAware;
import io.processhub.store.jackson.JacksonStoreCodec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the types of states that are stored, which are found in the class of the
 * process.
 */
class StoredStateTypeTests {

	@ParameterizedTest
	@ValueSource(classes = { Direct.class, Merging.class, Inheriting.class })
	void classOfTheStateIsFound(Class<?> process) {
		assertThat(stateOf(process)).isEqualTo(Count.class);
	}

	@Test
	void genericStateKeepsItsElements() {
		Map<String, List<Count>> state = Map.of("a", List.of(new Count(1), new Count(2)));
		JacksonStoreCodec codec = new JacksonStoreCodec();
		Type type = stateOf(Nested.class);
		assertThat(codec.read(codec.write(state, type), type)).isEqualTo(state);
		type = stateOf(Array.class);
		assertThat(codec.read(codec.write(new Count[] { new Count(3) }, type), type))
			.isEqualTo(new Count[] { new Count(3) });
	}

	@Test
	void stateOfAnUnknownClassIsRefused() {
		assertThatExceptionOfType(HubConfigurationException.class).isThrownBy(() -> stateOf(Untyped.class))
			.withMessageContaining("no known class");
	}

	private static @Nullable Type stateOf(Class<?> process) {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext(process)) {
			return HubProcessScanner.scan(context.getBeanFactory(), Map.of("hub", Durability.CLUSTER), "hub")
				.get("hub")
				.states()
				.get("process");
		}
	}

	record Count(long value) {
	}

	@HubProcess(value = "process", durable = Durability.STORE)
	static class Direct extends Base<Count> implements HandoverAware<Count> {

	}

	@HubProcess(value = "process", durable = Durability.STORE)
	static class Merging extends Base<Count> implements ConflictAware<Count> {

		@Override
		public void mergeState(Count other) {
		}

	}

	@HubProcess(value = "process", durable = Durability.STORE)
	static class Inheriting extends Base<Count> {

	}

	@HubProcess(value = "process", durable = Durability.STORE)
	static class Nested extends Lists<Count> {

	}

	@HubProcess(value = "process", durable = Durability.STORE)
	static class Array extends Base<Count[]> {

	}

	@HubProcess(value = "process", durable = Durability.STORE)
	static class Untyped extends Base<Object> {

	}

	abstract static class Lists<E> extends Base<Map<String, List<E>>> {

	}

	abstract static class Base<S> implements HandoverAware<S> {

		private @Nullable S state;

		@Override
		public @Nullable S handoverState() {
			return this.state;
		}

		@Override
		public void restoreState(S state) {
			this.state = state;
		}

	}

}
