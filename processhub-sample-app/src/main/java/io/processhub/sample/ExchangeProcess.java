/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

import org.springframework.context.annotation.Profile;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;

/**
 * Makes up prices while somebody watches. Its state is safe before anybody sees them, so
 * they go on where they were when its node is killed.
 */
@HubProcess(value = "exchange", onDemand = ExchangeProcess.ID, durable = Durability.CLUSTER)
@Profile("!memory")
class ExchangeProcess implements Exchange, ProcessLifecycle {

	static final String ID = "exchange";

	private static final Duration INTERVAL = Duration.ofMillis(200);

	private final Sinks.Many<Prices> changes = Sinks.many().multicast().directBestEffort();

	private final ProcessContext context;

	@ProcessState
	private final Map<String, Integer> cents = new TreeMap<>(Map.of("ACME", 4200, "INITECH", 1750, "UMBRELLA", 9900));

	@ProcessState
	private long round;

	ExchangeProcess(ProcessContext context) {
		this.context = context;
	}

	@Override
	public void started(ProcessContext context) {
		context.scheduleAtFixedRate(INTERVAL, INTERVAL, new Trade());
	}

	@OnMessage
	void trade(Trade timer) {
		if (this.changes.currentSubscriberCount() > 0) {
			this.round++;
			this.cents.replaceAll((symbol, price) -> Math.max(1, price + ThreadLocalRandom.current().nextInt(-9, 10)));
			this.changes.tryEmitNext(present());
		}
	}

	@Override
	@OnMessage(readOnly = true)
	public Flux<Prices> prices() {
		return this.changes.asFlux().startWith(present());
	}

	private Prices present() {
		return new Prices(this.round, new TreeMap<>(this.cents), this.context.node().name());
	}

	/**
	 * It is time for new prices.
	 */
	record Trade() {
	}

}
