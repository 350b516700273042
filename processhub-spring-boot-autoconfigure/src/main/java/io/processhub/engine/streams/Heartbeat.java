/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.streams;

import java.util.Collection;
import java.util.concurrent.atomic.AtomicBoolean;

import io.processhub.engine.support.HubContext;

/**
 * Runs a task at the heartbeat interval, for as long as there are subscriptions.
 */
final class Heartbeat {

	private final HubContext context;

	private final Collection<?> subscriptions;

	private final Runnable task;

	private final AtomicBoolean running = new AtomicBoolean();

	Heartbeat(HubContext context, Collection<?> subscriptions, Runnable task) {
		this.context = context;
		this.subscriptions = subscriptions;
		this.task = task;
	}

	/**
	 * Schedule the next heartbeat, unless it is already scheduled or there are no
	 * subscriptions.
	 */
	void start() {
		if (!this.subscriptions.isEmpty() && this.running.compareAndSet(false, true)) {
			this.context.pollLater(StreamTransport.HEARTBEAT, this::beat);
		}
	}

	private void beat() {
		try {
			this.task.run();
		}
		finally {
			this.running.set(false);
			start();
		}
	}

}
