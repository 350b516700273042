/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import io.processhub.ProcessHubOperations;

/**
 * Runs inside a node, and increments the counters of devices through the hub so many
 * times a second, however long the answers take. The time of a call counts from when it
 * was due.
 */
@RestController
@ConditionalOnBooleanProperty("inner-load")
class InnerLoad implements AutoCloseable {

	static final String PREFIX = "inner";

	static final int DEVICES = 300;

	private static final int MAX_FAILURES = 10;

	private final ScheduledExecutorService pacer = Executors.newSingleThreadScheduledExecutor();

	private final AtomicLong acknowledged = new AtomicLong();

	private final AtomicLong underWay = new AtomicLong();

	private final AtomicLong slowestNanos = new AtomicLong();

	private final List<String> failures = new CopyOnWriteArrayList<>();

	private final ProcessHubOperations hub;

	private long intervalNanos;

	private long due;

	private int next;

	InnerLoad(ProcessHubOperations hub) {
		this.hub = hub;
		this.pacer.scheduleWithFixedDelay(this::callWhatIsDue, 0, 5, TimeUnit.MILLISECONDS);
	}

	@PostMapping("/inner-load")
	synchronized Tally setRate(@RequestParam int rate) {
		callWhatIsDue();
		this.intervalNanos = (rate > 0) ? TimeUnit.SECONDS.toNanos(1) / rate : 0;
		this.due = System.nanoTime();
		return new Tally(this.underWay.get(), this.acknowledged.get(),
				TimeUnit.NANOSECONDS.toMillis(this.slowestNanos.get()), List.copyOf(this.failures));
	}

	private synchronized void callWhatIsDue() {
		for (long now = System.nanoTime(); this.intervalNanos > 0 && this.due < now; this.due += this.intervalNanos) {
			call(PREFIX + "-" + (this.next++ % DEVICES), this.due);
		}
	}

	private void call(String id, long due) {
		this.underWay.incrementAndGet();
		this.hub.call(id, new Increment(1)).whenComplete((counter, failure) -> {
			this.slowestNanos.accumulateAndGet(System.nanoTime() - due, Math::max);
			if (failure == null) {
				this.acknowledged.incrementAndGet();
			}
			else if (this.failures.size() < MAX_FAILURES) {
				this.failures.add(failure.toString());
			}
			this.underWay.decrementAndGet();
		});
	}

	@Override
	public void close() {
		this.pacer.shutdownNow();
	}

	/**
	 * The calls of a node so far.
	 *
	 * @param underWay how many wait for their answers
	 * @param acknowledged how many have succeeded
	 * @param slowestMillis how long the slowest took
	 * @param failures the first failures
	 */
	record Tally(long underWay, long acknowledged, long slowestMillis, List<String> failures) {

	}

}
