/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

import io.processhub.time.HubScheduler;

/**
 * Detects that the whole JVM was paused, for example by SIGSTOP, a suspended virtual
 * machine or a long garbage collection. Other nodes may have taken over its processes in
 * the meantime, so no message is handled until the assignments have been checked.
 * <p>
 * A timer records a heartbeat at short intervals. Every thread checks the age of the last
 * heartbeat before it handles a message, so that even the first thread to resume after a
 * pause detects it.
 */
final class PauseDetector implements Runnable {

	/**
	 * The longest gap between two heartbeats that does not count as a pause.
	 */
	static final Duration PAUSE_THRESHOLD = Duration.ofSeconds(1);

	private static final Duration INTERVAL = Duration.ofMillis(100);

	private final HubScheduler scheduler;

	private final Runnable onStall;

	private final AtomicBoolean stalled = new AtomicBoolean();

	private volatile boolean running;

	private volatile long lastHeartbeat;

	/**
	 * The offset of the wall clock from the monotonic clock at the last heartbeat, in
	 * milliseconds. The monotonic clock does not advance while a machine is suspended.
	 */
	private volatile long clockOffset;

	PauseDetector(HubScheduler scheduler, Runnable onStall) {
		this.scheduler = scheduler;
		this.onStall = onStall;
	}

	/**
	 * Start the heartbeat. No pause is detected before this call.
	 */
	void start() {
		recordHeartbeat(this.scheduler.nanoTime());
		this.running = true;
		this.scheduler.schedule(INTERVAL, this);
	}

	void stop() {
		this.running = false;
	}

	@Override
	public void run() {
		if (this.running) {
			long now = this.scheduler.nanoTime();
			mayHandleMessages(now);
			recordHeartbeat(now);
			this.scheduler.schedule(INTERVAL, this);
		}
	}

	/**
	 * Check for a pause, and notify the callback if a new one is detected.
	 * @param now the current value of the monotonic clock
	 * @return whether messages may be handled
	 */
	boolean mayHandleMessages(long now) {
		if (this.running && (now - this.lastHeartbeat > PAUSE_THRESHOLD.toNanos() || isSuspended(now))
				&& this.stalled.compareAndSet(false, true)) {
			this.onStall.run();
		}
		return !this.stalled.get();
	}

	/**
	 * Return whether the machine was suspended, which shows as a wall clock that has
	 * advanced while the monotonic clock has not. The check is made twice, because a
	 * thread that is descheduled between reading the two clocks sees the same effect.
	 */
	private boolean isSuspended(long now) {
		return clockOffset(now) - this.clockOffset > PAUSE_THRESHOLD.toMillis()
				&& clockOffset(this.scheduler.nanoTime()) - this.clockOffset > PAUSE_THRESHOLD.toMillis();
	}

	private long clockOffset(long now) {
		return this.scheduler.currentTimeMillis() - now / 1_000_000;
	}

	private void recordHeartbeat(long now) {
		this.clockOffset = clockOffset(now);
		this.lastHeartbeat = now;
	}

	boolean isStalled() {
		return this.stalled.get();
	}

	/**
	 * Resume message handling after a pause.
	 */
	void recover() {
		recordHeartbeat(this.scheduler.nanoTime());
		this.stalled.set(false);
	}

}
