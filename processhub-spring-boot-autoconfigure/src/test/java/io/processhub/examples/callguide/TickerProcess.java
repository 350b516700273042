/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callguide;

import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;

import io.processhub.annotation.HubProcess;

@HubProcess(value = "ticker", onDemand = "ticker-*")
class TickerProcess implements Ticker {

	private final SubmissionPublisher<String> headlines = new SubmissionPublisher<>();

	@Override
	public void publish(String headline) {
		this.headlines.submit(headline);
	}

	@Override
	public Flow.Publisher<String> headlines() {
		return this.headlines;
	}

}
