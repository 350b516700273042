/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark.node;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.HandoverAware;

/**
 * A process whose state is a cart of ten lines (one kilobyte of JSON), which changes with
 * each message, at every level of durability.
 */
abstract class DurableCounter implements HandoverAware<DurableCounter.State> {

	private static final int LINES = 10;

	private State state = new State(0, "customer-4711", Instant.EPOCH,
			IntStream.range(0, LINES)
				.mapToObj(
						(i) -> new Line("article-" + i, "The name of article " + i, i + 1, 1999L * i, Status.RESERVED))
				.toList());

	@OnMessage
	long add(Add command) {
		this.state = new State(this.state.value() + command.amount(), this.state.customer(), this.state.created(),
				this.state.lines());
		return this.state.value();
	}

	@Override
	public @Nullable State handoverState() {
		return this.state;
	}

	@Override
	public void restoreState(State state) {
		this.state = state;
	}

	record State(long value, String customer, Instant created, List<Line> lines) {
	}

	record Line(String article, String name, int quantity, long cents, Status status) {
	}

	enum Status {

		OPEN, RESERVED

	}

	@HubProcess(value = "durable-none", durable = Durability.NONE, atomic = false)
	static class None extends DurableCounter {

	}

	@HubProcess(value = "durable-auto", durable = Durability.PERIODIC, atomic = false)
	static class Auto extends DurableCounter {

	}

	@HubProcess(value = "durable-cluster", durable = Durability.CLUSTER, atomic = false)
	static class InCluster extends DurableCounter {

	}

	@HubProcess(value = "durable-store", durable = Durability.STORE, atomic = false)
	@ConditionalOnProperty(name = "processhub.store.type", havingValue = "jdbc")
	static class InStore extends DurableCounter {

	}

}
