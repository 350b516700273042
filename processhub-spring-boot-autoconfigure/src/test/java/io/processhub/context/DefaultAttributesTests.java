/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.BeanNameAware;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.core.env.Environment;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;
import io.processhub.process.HubRunnable;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessTimer;
import io.processhub.supervisor.definition.ProcessType;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for the settings that the defaults of {@link HubProcess} resolve to.
 */
class DefaultAttributesTests {

	@ParameterizedTest
	@EnumSource(names = { "CLUSTER", "STORE" })
	void typeWithStateHasTheSafestLevelAndIsAtomic(Durability safest) {
		ProcessType type = scan(Counter.class, safest);
		assertThat(type.durability()).isEqualTo(safest);
		assertThat(type.states().atomic()).isTrue();
		assertThat(type.reconfigurable()).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "STORE, STORE", "CLUSTER, NONE", "PERIODIC, NONE" })
	void typeWithoutStateIsStoredIfThereIsAStore(Durability safest, Durability expected) {
		assertThat(scan(Stateless.class, safest).durability()).isEqualTo(expected);
	}

	@Test
	void replicatedTypeWithStateMustNameItsLevel() {
		assertThatExceptionOfType(HubConfigurationException.class)
			.isThrownBy(() -> scan(Counter.class, Durability.PERIODIC))
			.withMessageContaining("several instances")
			.satisfies((ex) -> assertThat(ex.getAction()).contains("Durability.PERIODIC"));
		assertThat(scan(Periodic.class, Durability.PERIODIC).durability()).isEqualTo(Durability.PERIODIC);
	}

	@Test
	void onlyAStoredOnDemandTypeIsPassivatedByDefault() {
		assertThat(scan(Counter.class, Durability.STORE).idle("counter-1")).isEqualTo(Duration.ofMinutes(15));
		assertThat(scan(Counter.class, Durability.CLUSTER).idle("counter-1")).isNull();
		assertThat(scan(Periodic.class, Durability.STORE).idle("periodic-1")).isNull();
	}

	@ParameterizedTest
	@ValueSource(classes = { Resident.class, Background.class })
	void typeThatIsNeverIdleIsNotPassivated(Class<?> type) {
		assertThat(scan(type, Durability.STORE).idle("id-1")).isNull();
	}

	@Test
	void expiryNeedsNoIdleTime() {
		assertThat(scan(Expiring.class, Durability.STORE).onDemand().expireAfter()).isEqualTo(Duration.ofDays(90));
	}

	@Test
	void fieldsThatLookLikeStateAreRefusedTogether() {
		assertThatExceptionOfType(HubConfigurationException.class)
			.isThrownBy(() -> scan(Unmarked.class, Durability.CLUSTER))
			.withMessageContaining("[used, items, inherited]")
			.satisfies((ex) -> assertThat(ex.getAction()).contains("@ProcessState", "transient", "NONE"));
	}

	@ParameterizedTest
	@ValueSource(classes = { Explained.class, Volatile.class })
	void fieldsThatAreNotMistakenForStateAreAccepted(Class<?> type) {
		assertThatNoException().isThrownBy(() -> scan(type, Durability.STORE));
	}

	private static ProcessType scan(Class<?> type, Durability safest) {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		new AnnotatedBeanDefinitionReader(beans).register(type);
		return HubProcessScanner.scan(beans, Map.of("hub", safest), "hub").get("hub").types().get("type");
	}

	@HubProcess(value = "type", onDemand = "counter-*")
	static class Counter {

		@ProcessState
		long value;

	}

	@HubProcess(value = "type", onDemand = "periodic-*", durable = Durability.PERIODIC)
	static class Periodic extends Counter {

	}

	@HubProcess(value = "type", onDemand = "id-*", idle = " Never ")
	static class Resident extends Counter {

	}

	@HubProcess(value = "type", onDemand = "id-*", expireAfter = "90d")
	static class Expiring extends Counter {

	}

	@HubProcess(value = "type", onDemand = "id-*")
	static class Background extends Counter implements HubRunnable {

		@Override
		public void run(ProcessContext context) {
		}

	}

	@HubProcess("type")
	static class Stateless {

	}

	static class Base {

		String inherited = "";

	}

	@HubProcess("type")
	static class Unmarked extends Base {

		int limit;

		int used;

		List<String> items = new ArrayList<>();

		Unmarked(@Value("10") int limit) {
			this.limit = limit;
		}

	}

	@HubProcess(value = "type", durable = Durability.NONE)
	static class Volatile extends Base {

	}

	@HubProcess("type")
	static class Explained extends Counter implements BeanNameAware {

		static int instances;

		final List<String> fixed = List.of();

		transient int cached;

		@Nullable ProcessContext context;

		@Nullable ProcessTimer timer;

		@Value("${greeting:hello}")
		String greeting = "";

		Environment settings;

		Duration timeout = Duration.ZERO;

		String beanName = "";

		Explained(Environment environment) {
			this.settings = environment;
		}

		@Value("${timeout:1s}")
		void setTimeout(Duration value) {
			this.timeout = value;
		}

		@Override
		public void setBeanName(String name) {
			this.beanName = name;
		}

	}

}
