/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.market;

import java.time.Duration;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;

/**
 * Reads the prices of one endpoint every ten seconds, and less often while it is away.
 */
@HubProcess("feed")
class Feed implements ProcessLifecycle {

	private final FeedClient client;

	private transient String prices = "";

	private transient int seconds = 10;

	Feed(FeedClient client) {
		this.client = client;
	}

	@Override
	public void started(ProcessContext context) {
		context.scheduleOnce(Duration.ZERO, new Poll());
	}

	@OnMessage
	void poll(Poll tick, ProcessContext context) {
		try {
			this.prices = this.client.read(context.argument(String.class));
			this.seconds = 10;
		}
		catch (RuntimeException ex) {
			this.seconds = Math.min(2 * this.seconds, 600);
		}
		context.scheduleOnce(Duration.ofSeconds(this.seconds), tick);
	}

	@OnMessage
	String prices(GetPrices query) {
		return this.prices;
	}

	record Poll() {

	}

	record GetPrices() {

	}

}
