/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.pricing;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

import io.processhub.HubNotFoundException;
import io.processhub.HubPartitionedException;
import io.processhub.ProcessSpec;
import io.processhub.core.ProcessHubs;
import io.processhub.test.AutoConfigureTestProcessHub;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests of an application with two hubs of different strategies.
 */
@Tag("integration")
@SpringBootTest(properties = "spring.config.location=classpath:/io/processhub/examples/pricing/application.yml")
@AutoConfigureTestProcessHub
class ManyHubsExampleTests {

	@Autowired
	private ProcessHubs hubs;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private Checkout checkout;

	@Test
	void oneHubNeedsAQuorumAndTheOtherDoesNot() {
		this.hubs.get("caches").start(ProcessSpec.of("prices", "price-cache")).join().orThrow();
		assertThatExceptionOfType(HubPartitionedException.class)
			.isThrownBy(() -> this.hubs.primary().start(ProcessSpec.of("o-1", "order")).join());

		this.tester.startNode("orders", "second");
		this.hubs.primary().start(ProcessSpec.of("o-1", "order")).join().orThrow();
		assertThat(this.checkout.add("o-1", "tea")).isEqualTo(3);
		assertThat(this.checkout.add("o-1", "coffee")).isEqualTo(9);
		assertThat(this.hubs.get("caches").nodes()).hasSize(1);
	}

	@Test
	void beansOfEveryNodeAreTold(@Autowired ConfigurableApplicationContext context) {
		Set<String> told = ConcurrentHashMap.newKeySet();
		AtomicInteger events = new AtomicInteger();
		context.addApplicationListener(ApplicationListener.forPayload((payload) -> {
			if (payload instanceof Relay.PriceChanged change) {
				told.add(change.article());
				events.incrementAndGet();
			}
		}));
		this.tester.startNode("caches", "second");
		this.tester.startNode("caches", "third");
		this.hubs.get("caches").broadcast("relay", new Relay.PriceChanged("tea"));
		this.tester.awaitQuiet();
		assertThat(told).containsExactly("tea");
		assertThat(events).hasValue(3);
	}

	@Test
	void hubThatIsNotThereIsNamedWithThoseThatAre() {
		assertThatExceptionOfType(HubNotFoundException.class).isThrownBy(() -> this.hubs.get("orderz"))
			.withMessageContaining("'orderz'")
			.withMessageContaining("[orders, caches]");
	}

}
