/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.logging;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Logs a limited number of warnings in each ten-second window. Further warnings are
 * counted, and their number is appended to the next one that is logged. Thread-safe.
 */
public final class RateLimitedLog {

	private static final int DEFAULT_BURST = 5;

	private static final long WINDOW_NANOS = Duration.ofSeconds(10).toNanos();

	private final Log log;

	private final LongSupplier nanoTime;

	private final int burst;

	private long windowStart;

	private int written;

	private long suppressed;

	/**
	 * Create a log that writes at most five warnings in ten seconds.
	 */
	public RateLimitedLog(Log log, LongSupplier nanoTime) {
		this(log, nanoTime, DEFAULT_BURST);
	}

	/**
	 * Create a log that writes at most {@code burst} warnings in ten seconds.
	 */
	public RateLimitedLog(Log log, LongSupplier nanoTime, int burst) {
		this.log = log;
		this.nanoTime = nanoTime;
		this.burst = burst;
		this.windowStart = nanoTime.getAsLong();
	}

	/**
	 * Log a warning unless the limit has been reached, in which case the supplier is not
	 * called.
	 */
	public void warn(Supplier<String> text) {
		warn(text, null);
	}

	/**
	 * Log a warning with an optional exception unless the limit has been reached, in
	 * which case the supplier is not called.
	 */
	public void warn(Supplier<String> text, @Nullable Throwable error) {
		long notWritten = admit();
		if (notWritten >= 0) {
			String more = (notWritten > 0) ? " (and %d more like this were not logged)".formatted(notWritten) : "";
			SafeLog.warn(this.log, text.get() + more, error);
		}
	}

	private synchronized long admit() {
		long now = this.nanoTime.getAsLong();
		if (now - this.windowStart > WINDOW_NANOS) {
			this.windowStart = now;
			this.written = 0;
		}
		if (this.written >= this.burst) {
			this.suppressed++;
			return -1;
		}
		this.written++;
		long notWritten = this.suppressed;
		this.suppressed = 0;
		return notWritten;
	}

}
