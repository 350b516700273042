/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

import org.apache.commons.logging.Log;

import io.processhub.logging.RateLimitedLog;

/**
 * Logs handler exceptions that no caller receives and that do not crash the process. For
 * each process type and exception class, at most one is logged every ten seconds,
 * together with the number of suppressed ones.
 */
final class HandlerErrorLog {

	private final Log log;

	private final LongSupplier nanoTime;

	/**
	 * One rate-limited log per process type and exception class.
	 */
	private final Map<Cause, RateLimitedLog> logs = new ConcurrentHashMap<>();

	HandlerErrorLog(Log log, LongSupplier nanoTime) {
		this.log = log;
		this.nanoTime = nanoTime;
	}

	void log(Cell cell, Throwable error) {
		this.logs
			.computeIfAbsent(new Cause(cell.type().name(), error.getClass()),
					(cause) -> new RateLimitedLog(this.log, this.nanoTime, 1))
			.warn(() -> cell.context.describe(cell.id, "a handler threw an exception, and the process continues"),
					error);
	}

	private record Cause(String type, Class<?> error) {

	}

}
