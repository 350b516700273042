/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Halts {@link ManualTime} once the hubs have started, and lets it advance automatically
 * again when they stop.
 */
final class ManualTimeLifecycle implements SmartLifecycle, ApplicationListener<ContextClosedEvent>, Ordered {

	private final ManualTime time;

	private volatile boolean running;

	ManualTimeLifecycle(ManualTime time) {
		this.time = time;
	}

	@Override
	public void start() {
		this.time.stopAutoAdvance();
		this.running = true;
	}

	@Override
	public void stop() {
		this.running = false;
		this.time.startAutoAdvance();
	}

	/**
	 * Let time advance as soon as the context starts to close, because the hubs begin
	 * their shutdown before {@link #stop()} is called.
	 */
	@Override
	public void onApplicationEvent(ContextClosedEvent event) {
		this.time.startAutoAdvance();
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public boolean isPauseable() {
		return false;
	}

}
