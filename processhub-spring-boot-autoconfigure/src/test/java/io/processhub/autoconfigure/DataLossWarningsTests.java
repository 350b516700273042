/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnOverflow;
import io.processhub.annotation.Overflow;
import io.processhub.process.ConflictAware;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the warnings about process classes that would lose data unnoticed.
 */
@ExtendWith(OutputCaptureExtension.class)
@ProcessHubTest
class DataLossWarningsTests {

	@Test
	void conflictAwareTypeIsReportedOnlyWithTheDefaultDurability(CapturedOutput output) {
		assertThat(output).containsOnlyOnce("implements ConflictAware").contains("'implicit' implements ConflictAware");
	}

	@Test
	void directSinkWithoutAnOverflowStrategyIsReportedOnce(@Autowired ProcessHubOperations hub,
			@Autowired ProcessHubTester tester, CapturedOutput output) {
		Prices prices = hub.client(Prices.class, "prices");
		List<Disposable> subscriptions = List.of(prices.lossy().subscribe(), prices.lossy().subscribe(),
				prices.latest().subscribe(), prices.buffered().subscribe());
		tester.awaitQuiet();
		assertThat(tester.process("prices", PricesProcess.class).sink.currentSubscriberCount()).isEqualTo(4);
		subscriptions.forEach(Disposable::dispose);
		assertThat(output).containsOnlyOnce("silently drops items").contains("Prices.lossy returns a sink");
	}

	@Configuration(proxyBeanMethods = false)
	@Import({ ImplicitSum.class, ExplicitSum.class, PricesProcess.class })
	static class Processes {

	}

	@HubProcess("implicit")
	static class ImplicitSum implements ConflictAware<Long> {

		private long sum;

		@Override
		public Long handoverState() {
			return this.sum;
		}

		@Override
		public void restoreState(Long state) {
			this.sum = state;
		}

		@Override
		public void mergeState(Long other) {
			this.sum += other;
		}

	}

	@HubProcess(value = "explicit", durable = Durability.NONE)
	static class ExplicitSum extends ImplicitSum {

	}

	interface Prices {

		Flux<Integer> lossy();

		@OnOverflow(Overflow.LATEST)
		Flux<Integer> latest();

		Flux<Integer> buffered();

	}

	@HubProcess(value = "prices", id = "prices")
	static class PricesProcess implements Prices {

		private final Sinks.Many<Integer> sink = Sinks.many().multicast().directBestEffort();

		@Override
		public Flux<Integer> lossy() {
			return this.sink.asFlux();
		}

		@Override
		public Flux<Integer> latest() {
			return this.sink.asFlux();
		}

		@Override
		public Flux<Integer> buffered() {
			return this.sink.asFlux().onBackpressureBuffer();
		}

	}

}
