/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.hazelcast.client.Client;
import tools.jackson.databind.json.JsonMapper;

import io.processhub.history.Violation.Kind;
import io.processhub.history.WorkflowHistory.Effect;
import io.processhub.history.WorkflowHistory.State;

/**
 * Begins one {@link WorkflowProcess} after another through every node.
 */
final class WorkflowWorkload implements Workload {

	private static final int WAREHOUSES = 4;

	private final List<Node> nodes;

	private final WorkflowTables tables;

	private final String prefix;

	private final Duration meanPause;

	private final List<String> warehouses;

	private final AtomicInteger count = new AtomicInteger();

	private final Map<String, Operation> begins = new ConcurrentHashMap<>();

	WorkflowWorkload(List<Node> nodes, WorkflowTables tables, String suffix, Duration meanPause) {
		this.nodes = nodes;
		this.tables = tables;
		this.meanPause = meanPause;
		this.prefix = "workflow" + suffix;
		this.warehouses = IntStream.range(0, WAREHOUSES).mapToObj((index) -> "warehouse" + suffix + index).toList();
	}

	@Override
	public List<Client> clients(Node node) {
		return List.of(new Client(this.meanPause, (random) -> begin(node, random.nextInt(1, 10))));
	}

	private void begin(Node node, int timeoutSeconds) {
		int number = this.count.getAndIncrement();
		String id = this.prefix + number;
		Operation operation = node.ask("begin", id, this.warehouses.get(number % WAREHOUSES), timeoutSeconds);
		this.begins.put(id, operation);
	}

	long acknowledged() {
		return this.begins.values().stream().filter(Operation::isAcknowledged).count();
	}

	@Override
	public List<Violation> check() {
		List<String> ids = List.copyOf(this.begins.keySet());
		List<Operation> states = Concurrently.map(ids, this::inspect);
		List<Operation> reservations = Concurrently.map(this.warehouses, this::inspect);
		List<Violation> violations = Stream.concat(states.stream(), reservations.stream())
			.filter((operation) -> !operation.isAcknowledged())
			.map((operation) -> new Violation(Kind.UNAVAILABLE, operation.toString()))
			.collect(Collectors.toList());
		if (violations.isEmpty()) {
			Map<String, List<Effect>> effects = Stream
				.concat(reservations.stream().flatMap(WorkflowWorkload::parseEffects),
						this.tables.effects(this.prefix).stream())
				.collect(Collectors.groupingBy(Effect::workflow));
			for (int i = 0; i < ids.size(); i++) {
				String id = ids.get(i);
				violations.addAll(new WorkflowHistory(this.begins.get(id), parseState(states.get(i)),
						effects.getOrDefault(id, List.of()))
					.check());
			}
		}
		return violations;
	}

	private Operation inspect(String id) {
		return this.nodes.get(Math.floorMod(id.hashCode(), this.nodes.size())).ask("inspect", id);
	}

	private static State parseState(Operation workflow) {
		return workflow.text().equals("{}") ? State.INITIAL
				: JsonMapper.shared().readValue(workflow.text(), State.class);
	}

	private static Stream<Effect> parseEffects(Operation warehouse) {
		JsonMapper mapper = JsonMapper.shared();
		return mapper.readTree(warehouse.text())
			.path("effects")
			.valueStream()
			.map((effect) -> mapper.treeToValue(effect, Effect.class));
	}

	@Override
	public Collection<String> ids() {
		return Stream.concat(this.begins.keySet().stream(), this.warehouses.stream()).toList();
	}

}
