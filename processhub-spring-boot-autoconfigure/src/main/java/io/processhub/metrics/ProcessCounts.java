/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.metrics;

import java.util.concurrent.atomic.LongAdder;

import io.processhub.StopReason;
import io.processhub.observation.ProcessMonitor;

/**
 * Counts the messages and lifecycle events of one process type. Uses {@link LongAdder}
 * fields, because a Micrometer timer would add significant overhead to a local call.
 */
final class ProcessCounts implements ProcessMonitor {

	final LongAdder handled = new LongAdder();

	final LongAdder handlingNanos = new LongAdder();

	final LongAdder waited = new LongAdder();

	final LongAdder waitingNanos = new LongAdder();

	final LongAdder failed = new LongAdder();

	final LongAdder expired = new LongAdder();

	final LongAdder crashed = new LongAdder();

	final LongAdder restarted = new LongAdder();

	final LongAdder givenUp = new LongAdder();

	final EnumTable<StopReason, LongAdder> stopped = new EnumTable<>(StopReason.class, (reason) -> new LongAdder());

	@Override
	public void waited(long nanos) {
		this.waited.increment();
		this.waitingNanos.add(nanos);
	}

	@Override
	public void handled(long nanos) {
		this.handled.increment();
		this.handlingNanos.add(nanos);
	}

	@Override
	public void failed() {
		this.failed.increment();
	}

	@Override
	public void expired() {
		this.expired.increment();
	}

	@Override
	public void crashed() {
		this.crashed.increment();
	}

	@Override
	public void restarted() {
		this.restarted.increment();
	}

	@Override
	public void givenUp() {
		this.givenUp.increment();
	}

	@Override
	public void stopped(StopReason reason) {
		this.stopped.get(reason).increment();
	}

}
