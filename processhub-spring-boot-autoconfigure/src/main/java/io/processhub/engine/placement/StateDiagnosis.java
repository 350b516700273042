/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.placement;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.processhub.StateProblems;
import io.processhub.engine.view.Nodes;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * Finds the processes of this node whose state cannot be handed over to another node,
 * because it cannot be serialized or read.
 */
public final class StateDiagnosis {

	private final Nodes nodes;

	private final ProcessSupervisor supervisor;

	private final UnreadableStates unreadable;

	public StateDiagnosis(Nodes nodes, ProcessSupervisor supervisor, UnreadableStates unreadable) {
		this.nodes = nodes;
		this.supervisor = supervisor;
		this.unreadable = unreadable;
	}

	public StateProblems problems() {
		Map<String, String> unserializable = this.supervisor.states().unserializable();
		Map<String, String> unreadable = unreadableElsewhere();
		unreadable.putAll(this.unreadable.waiting());
		unreadable.putAll(this.supervisor.states().unreadable());
		unreadable.keySet().removeIf(unserializable::containsKey);
		Map<String, String> reasons = new HashMap<>();
		Stream.of(unserializable, unreadable)
			.forEach((kind) -> kind.entrySet()
				.stream()
				.limit(StateProblems.MAX_REASONS - reasons.size())
				.forEach((entry) -> reasons.put(entry.getKey(), entry.getValue())));
		return new StateProblems(unserializable.size(), unreadable.size(), reasons);
	}

	/**
	 * Return the ids of the processes that are not running because no node can read their
	 * state.
	 */
	public Set<String> waiting() {
		return Set.copyOf(this.unreadable.waiting().keySet());
	}

	/**
	 * Return the processes that run here and whose state one of the other present nodes
	 * has failed to read.
	 * @return a modifiable map of the reasons by process id
	 */
	public Map<String, String> unreadableElsewhere() {
		Map<String, String> reasons = new HashMap<>();
		if (!this.unreadable.hasNoRefusals()) {
			this.nodes.cluster()
				.others()
				.forEach((node) -> this.unreadable.refusedBy(node)
					.forEach((id, reason) -> reasons.put(id, "Node %s: %s".formatted(node.name(), reason))));
			reasons.keySet().removeIf((id) -> !this.supervisor.contains(id));
		}
		return reasons;
	}

}
