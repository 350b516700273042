/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.concurrent.atomic.LongAdder;

/**
 * Writes every request and every fault to a file, with timestamps that match the logs of
 * the nodes. Thread-safe.
 */
final class Journal implements AutoCloseable {

	private final PrintWriter file;

	private final LongAdder requests = new LongAdder();

	private final LongAdder acknowledged = new LongAdder();

	private final LongAdder lost = new LongAdder();

	Journal(Path file) throws IOException {
		this.file = new PrintWriter(Files.newBufferedWriter(file), true);
	}

	static String now() {
		return "%1$tT.%1$tL".formatted(LocalTime.now());
	}

	void record(Operation operation) {
		this.requests.increment();
		this.acknowledged.add(operation.isAcknowledged() ? 1 : 0);
		this.lost.add((operation.isAcknowledged() && operation.fate() == Operation.Fate.LOST) ? 1 : 0);
		this.file.println(operation.description());
	}

	void record(Violation violation) {
		this.file.println(violation);
	}

	/**
	 * Record an event, and print it as the progress of the run.
	 */
	void event(String format, Object... arguments) {
		String line = now() + " " + format.formatted(arguments);
		this.file.println(line);
		System.out.println(line);
	}

	/**
	 * Return the number of replies from a database whose commits were then lost.
	 */
	long lostReplies() {
		return this.lost.sum();
	}

	String statistics() {
		return "%d of %d requests acknowledged".formatted(this.acknowledged.sum(), this.requests.sum());
	}

	@Override
	public void close() {
		this.file.close();
	}

}
