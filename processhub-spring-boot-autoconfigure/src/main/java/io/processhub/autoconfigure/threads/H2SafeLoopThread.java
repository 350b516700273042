/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.threads;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;

/**
 * The thread of a background process in an application with an H2 file. The interrupt
 * cannot be withheld from such a thread, because it is the only signal on which its loop
 * stops. Instead, the interrupt is kept away from H2:
 * <ul>
 * <li>{@link #isInterrupted()} reports it at once, but not during a call to H2. A file
 * channel uses that method to decide whether it closes itself.</li>
 * <li>The real interrupt, which ends a wait and would close a channel that is in use, is
 * deferred until the thread waits outside H2, or has stayed outside H2 for a while.</li>
 * </ul>
 */
final class H2SafeLoopThread extends Thread {

	private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(10);

	/**
	 * The number of consecutive samples outside H2 after which a thread is interrupted
	 * even if it is runnable, as it is while it reads from a socket channel.
	 */
	private static final int SAMPLES_WHILE_RUNNABLE = 50;

	private volatile boolean deferred;

	H2SafeLoopThread(Runnable loop, @Nullable ClassLoader classLoader) {
		super(null, loop, "processhub-loop", 0, false);
		setDaemon(true);
		setContextClassLoader(classLoader);
	}

	@Override
	public void interrupt() {
		if (Thread.currentThread() == this) {
			super.interrupt();
			return;
		}
		this.deferred = true;
		Thread.ofVirtual().name("processhub-interrupt").start(this::interruptOutsideH2);
	}

	@Override
	public boolean isInterrupted() {
		return (this.deferred || super.isInterrupted()) && !(Thread.currentThread() == this && isInH2());
	}

	private void interruptOutsideH2() {
		int samplesOutside = 0;
		while (this.deferred && isAlive()) {
			boolean waited = isWaiting();
			samplesOutside = isInH2() ? 0 : samplesOutside + 1;
			if (samplesOutside >= SAMPLES_WHILE_RUNNABLE || (samplesOutside > 0 && waited && isWaiting())) {
				super.interrupt();
				this.deferred = false;
				return;
			}
			LockSupport.parkNanos(SAMPLE_INTERVAL.toNanos());
		}
	}

	private boolean isWaiting() {
		State state = getState();
		return state == State.WAITING || state == State.TIMED_WAITING;
	}

	private boolean isInH2() {
		return Arrays.stream(getStackTrace()).anyMatch((frame) -> frame.getClassName().startsWith("org.h2."));
	}

}
