/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.processhub.history.Violation.Kind;

/**
 * Base class of the workloads that use a {@link DeliveryProcess}.
 */
abstract class DeliveryWorkload implements Workload {

	private final List<Node> nodes;

	private final DeliveryHistory history = new DeliveryHistory();

	private final Set<String> existing = ConcurrentHashMap.newKeySet();

	private final AtomicLong numbers = new AtomicLong();

	DeliveryWorkload(List<Node> nodes) {
		this.nodes = nodes;
	}

	/**
	 * Request a delivery with a new number.
	 */
	final void schedule(Node node, String request, String id, Object argument) {
		long number = this.numbers.incrementAndGet();
		Operation operation = node.ask(request, id, number, argument);
		this.history.request(number, operation);
		if (operation.isAcknowledged()) {
			this.existing.add(id);
		}
	}

	@Override
	public final List<Violation> check() {
		// Deliveries are read first, because a request that has timed out may still take
		// effect in between
		Queue<Violation> unavailable = new ConcurrentLinkedQueue<>();
		List<Long> delivered = readAll("delivered", unavailable);
		List<Long> scheduled = unavailable.isEmpty() ? readAll("scheduled", unavailable) : List.of();
		return unavailable.isEmpty() ? this.history.check(scheduled, delivered) : List.copyOf(unavailable);
	}

	private List<Long> readAll(String field, Queue<Violation> unavailable) {
		return Concurrently.map(ids(), (id) -> read(id, field, unavailable)).stream().flatMap(List::stream).toList();
	}

	private List<Long> read(String id, String field, Queue<Violation> unavailable) {
		Operation state = this.nodes.get(Math.floorMod(id.hashCode(), this.nodes.size())).ask("inspect", id);
		if (!state.isAcknowledged()
				|| (state.text().equals(HistoryApplication.NOT_REGISTERED) && this.existing.contains(id))) {
			unavailable.add(new Violation(Kind.UNAVAILABLE, state.toString()));
			return List.of();
		}
		return JsonMapper.shared().readTree(state.text()).path(field).valueStream().map(JsonNode::asLong).toList();
	}

}
