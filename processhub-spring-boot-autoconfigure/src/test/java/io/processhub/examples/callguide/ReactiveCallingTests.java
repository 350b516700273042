/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callguide;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscription;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.Disposable;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.processhub.ProcessHubOperations;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.when;

/**
 * Tests for the examples of {@code guide/streams.md} and {@code guide/reactive.md}.
 */
@ProcessHubTest(verifySerialization = true)
@MockitoBean(types = { Renderer.class, Exchange.class })
class ReactiveCallingTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private Exchange exchange;

	@Test
	void slowSubscriberSkipsLiveItemsButNoHistory() {
		Sensor sensor = this.hub.client(Sensor.class, "sensor-1");
		List<Integer> seen = new CopyOnWriteArrayList<>();
		AtomicReference<Subscription> subscription = new AtomicReference<>();
		sensor.temperature().doOnNext(seen::add).subscribe(new BaseSubscriber<>() {

			@Override
			protected void hookOnSubscribe(Subscription opened) {
				subscription.set(opened);
				request(1);
			}

		});
		this.tester.awaitQuiet();
		IntStream.rangeClosed(1, 20).forEach(sensor::measure);
		this.tester.awaitQuiet();
		subscription.get().request(100);
		this.tester.awaitQuiet();
		subscription.get().cancel();
		assertThat(seen).hasSizeLessThan(5).endsWith(20);
		assertThat(sensor.history().limitRate(1).collectList().block()).hasSize(20);
	}

	@Test
	void submissionPublisherStreams() {
		Ticker ticker = this.hub.client(Ticker.class, "ticker-1");
		CompletableFuture<String> first = JdkFlowAdapter.flowPublisherToFlux(ticker.headlines()).next().toFuture();
		this.tester.awaitQuiet();
		ticker.publish("Sold out");
		assertThat(first).succeedsWithin(Duration.ofSeconds(10)).isEqualTo("Sold out");
	}

	@Test
	void eachSubscriptionIsACall() {
		when(this.exchange.convert(10, "USD", "EUR")).thenReturn(Mono.just(9));
		Mono<Integer> topUp = new GiftCardController(this.hub).topUp("1", 10, "USD");
		assertThat(topUp.block()).isEqualTo(9);
		assertThat(topUp.block()).isEqualTo(18);
	}

	@Test
	void readOnlyHandlerIsCancelledWithItsCaller() {
		Sinks.One<Integer> conversion = Sinks.one();
		when(this.exchange.convert(0, "EUR", "USD")).thenReturn(conversion.asMono());
		Disposable call = this.hub.client(GiftCard.class, "card-1").balanceIn("USD").subscribe();
		await().until(() -> conversion.currentSubscriberCount() == 1);
		call.dispose();
		await().until(() -> conversion.currentSubscriberCount() == 0);
	}

}
