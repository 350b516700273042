/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.shop;

import io.micrometer.observation.tck.TestObservationRegistry;
import io.micrometer.observation.tck.TestObservationRegistryAssert;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.mockito.BDDMockito.given;

/**
 * The examples of docs/operate/observability.md.
 */
@ProcessHubTest(properties = "processhub.observations.enabled=true")
class TracedBasketTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private TestObservationRegistry registry;

	@MockitoBean
	private Prices prices;

	@BeforeEach
	void putTea() {
		given(this.prices.of("tea")).willReturn(3);
		this.hub.start(ProcessSpec.of("acme-anna", "basket")).join();
		this.hub.call("acme-anna", new Put("tea")).join();
		this.tester.awaitQuiet();
	}

	@Test
	void handlerIsObserved() {
		TestObservationRegistryAssert.assertThat(this.registry)
			.hasObservationWithNameEqualTo("processhub.message.handle")
			.that()
			.hasLowCardinalityKeyValue("type", "basket");
	}

	@Test
	void conventionNamesTheSpanAndAddsTheTenant() {
		TestObservationRegistryAssert.assertThat(this.registry)
			.hasObservationWithNameEqualTo("processhub.message.handle")
			.that()
			.hasContextualNameEqualTo("basket Put")
			.hasHighCardinalityKeyValue("tenant", "acme");
	}

	@TestConfiguration(proxyBeanMethods = false)
	@Import(TenantConvention.class)
	static class Observations {

		@Bean
		TestObservationRegistry observationRegistry() {
			return TestObservationRegistry.create();
		}

	}

}
