/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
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
 * Generates random prices, and keeps the recent rounds for viewers that reconnect. A
 * round is backed up before it is sent, so a failover never reuses its number.
 */
@HubProcess(value = "exchange", onDemand = ExchangeProcess.ID, durable = Durability.CLUSTER)
@Profile("!memory")
class ExchangeProcess implements Exchange, ProcessLifecycle {

	static final String ID = "exchange";

	private static final Duration INTERVAL = Duration.ofMillis(200);

	/**
	 * The number of rounds that can be replayed.
	 */
	private static final int HISTORY = 200;

	/**
	 * The number of rounds after which trading pauses if there is no subscriber.
	 */
	private static final int MAX_UNWATCHED = HISTORY / 2;

	private final Sinks.Many<Prices> changes = Sinks.many().multicast().directBestEffort();

	private final ProcessContext context;

	@ProcessState
	private final Map<String, Integer> cents = new TreeMap<>(Map.of("ACME", 4200, "INITECH", 1750, "UMBRELLA", 9900));

	@ProcessState
	private long round;

	@ProcessState
	private final List<Prices> history = new ArrayList<>();

	private transient long lastWatched;

	ExchangeProcess(ProcessContext context) {
		this.context = context;
	}

	@Override
	public void started(ProcessContext context) {
		this.lastWatched = this.round;
		context.scheduleAtFixedRate(INTERVAL, INTERVAL, new Trade());
	}

	@OnMessage
	void trade(Trade timer) {
		if (this.changes.currentSubscriberCount() > 0) {
			this.lastWatched = this.round;
		}
		if (this.round - this.lastWatched >= MAX_UNWATCHED) {
			return;
		}
		this.cents.replaceAll((symbol, price) -> Math.max(1, price + ThreadLocalRandom.current().nextInt(-9, 10)));
		Prices prices = new Prices(++this.round, new LinkedHashMap<>(this.cents), this.context.node().name());
		this.history.add(prices);
		if (this.history.size() > HISTORY) {
			this.history.remove(0);
		}
		this.changes.tryEmitNext(prices);
	}

	@Override
	@OnMessage(readOnly = true)
	public Flux<Prices> prices(long after) {
		long seen = this.context.lastItem(Prices.class).map(Prices::round).orElse(after);
		// A viewer is ahead if all nodes have restarted, which resets the rounds
		long first = (seen == 0 || seen > this.round) ? this.round : seen + 1;
		List<Prices> missed = this.history.stream().filter((prices) -> prices.round() >= first).toList();
		return this.changes.asFlux().startWith(missed);
	}

	/**
	 * Timer message that starts the next round.
	 */
	record Trade() {
	}

}
