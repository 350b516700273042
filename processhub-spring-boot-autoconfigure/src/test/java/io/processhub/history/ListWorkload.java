/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

import tools.jackson.databind.json.JsonMapper;

import io.processhub.history.Violation.Kind;

/**
 * Appends to lists and reads them through every node.
 */
final class ListWorkload implements Workload {

	private final List<Node> nodes;

	private final Map<String, ListHistory> histories = new LinkedHashMap<>();

	private final AtomicLong values = new AtomicLong();

	private final Duration meanPause;

	ListWorkload(List<Node> nodes, String prefix, int lists, Duration meanPause) {
		this.nodes = nodes;
		this.meanPause = meanPause;
		for (int i = 0; i < lists; i++) {
			this.histories.put(prefix + i, new ListHistory(prefix + i));
		}
	}

	/**
	 * Every second list is written through one node only. A stale owner of such a list
	 * often has no pending write that would hold back its replies.
	 */
	@Override
	public List<Client> clients(Node node) {
		List<Client> clients = new ArrayList<>();
		for (String id : ids()) {
			int index = clients.size();
			boolean writes = index % 2 == 0 || node == this.nodes.get(index / 2 % this.nodes.size());
			clients.add(new Client(this.meanPause, (random) -> {
				if (writes && random.nextBoolean()) {
					append(node, id);
				}
				else {
					boolean readOnly = random.nextInt(3) == 0;
					this.histories.get(id).read(node.ask(readOnly ? "peek" : "read", id), readOnly);
				}
			}));
		}
		return clients;
	}

	private Operation append(Node node, String id) {
		long value = this.values.incrementAndGet();
		Operation operation = node.ask("append", id, value);
		this.histories.get(id).append(value, operation);
		return operation;
	}

	@Override
	public List<Violation> check() {
		return Concurrently.map(ids(), this::check).stream().flatMap(List::stream).toList();
	}

	private List<Violation> check(String id) {
		for (Node node : this.nodes) {
			Operation append = append(node, id);
			if (!append.isAcknowledged()) {
				return List.of(new Violation(Kind.UNAVAILABLE, append + " " + node.ask("lookup", id)));
			}
		}
		Operation content = this.nodes.get(0).ask("content", id);
		if (!content.isAcknowledged()) {
			return List.of(new Violation(Kind.UNAVAILABLE, content.toString()));
		}
		return this.histories.get(id).check(List.of(JsonMapper.shared().readValue(content.text(), Long[].class)));
	}

	@Override
	public Collection<String> ids() {
		return this.histories.keySet();
	}

}
