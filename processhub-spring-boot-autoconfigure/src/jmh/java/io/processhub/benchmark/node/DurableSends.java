/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark.node;

import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.benchmark.cluster.NodeCluster;

/**
 * Sends durable messages to {@link Addressee}s.
 */
record DurableSends(ProcessHubOperations hub, int processes) {

	private static final int PAUSE_MILLIS = 10;

	double perSecond(int senders, Duration duration) {
		LongAdder sent = new LongAdder();
		long from = System.nanoTime();
		Meter.measure((index) -> {
			this.hub.send(Addressee.TYPE + index, new Add(1), SendOptions.durable()).join();
			sent.increment();
		}, this.processes, senders, duration);
		awaitHandled();
		return sent.sum() * 1e9 / (System.nanoTime() - from);
	}

	long[] untilHandled(int count) {
		return IntStream.range(0, count).mapToLong((index) -> {
			String id = Addressee.TYPE + index % this.processes;
			this.hub.send(id, new Add(1), SendOptions.durable()).join();
			long committed = System.nanoTime();
			awaitHandled();
			// The JVMs of a machine have one monotonic clock
			return this.hub.<Long>call(id, new Get(0)).join() - committed;
		}).sorted().toArray();
	}

	void delay() {
		this.hub.send(Addressee.TYPE + 0, new Add(1), SendOptions.durable().after(Duration.ofDays(1))).join();
	}

	private void awaitHandled() {
		do {
			NodeCluster.sleep(PAUSE_MILLIS);
		}
		while (!this.hub.messages(MessageQuery.of(MessageStatus.WAITING).withLimit(1)).join().items().isEmpty());
	}

}
