/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.processhub.memory.EvictionCandidate;
import io.processhub.memory.ProcessBudget;
import io.processhub.memory.ProcessShare;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.persistence.ProcessSize;
import io.processhub.supervisor.persistence.StatePersistence;

/**
 * The use that the processes of one supervisor make of the node's {@link ProcessBudget}.
 * Thread-safe.
 */
public final class ProcessMemory {

	private final ProcessBudget budget;

	private final Map<String, Cell> cells;

	private final Map<String, ProcessShare> shares = new ConcurrentHashMap<>();

	ProcessMemory(ProcessBudget budget, Map<String, Cell> cells) {
		this.budget = budget;
		this.cells = cells;
	}

	public ProcessBudget budget() {
		return this.budget;
	}

	public ProcessShare share(ProcessType type) {
		return this.shares.computeIfAbsent(type.currentName(),
				(name) -> this.budget.addShare(isEvictable(type), ProcessSize.guess(type.states())));
	}

	/**
	 * Return whether the processes of a type are passivated, and then load their state
	 * from the store.
	 */
	private static boolean isEvictable(ProcessType type) {
		OnDemand onDemand = type.onDemand();
		return onDemand != null && onDemand.idle() != null && !StatePersistence.acceptsHandover(type.states());
	}

	/**
	 * Return the name of the type whose processes take the most memory, or an empty
	 * string if the hub has no types.
	 */
	public String largestType() {
		return this.shares.entrySet()
			.stream()
			.max(Comparator.comparingLong((entry) -> entry.getValue().used()))
			.map(Map.Entry::getKey)
			.orElse("");
	}

	/**
	 * Return whether a process is on this node, and therefore counts against the budget.
	 */
	public boolean contains(String id) {
		return this.cells.containsKey(id);
	}

	/**
	 * Return the processes that could be passivated now. The cost is linear in the number
	 * of processes.
	 */
	public List<EvictionCandidate> findEvictionCandidates() {
		List<EvictionCandidate> candidates = new ArrayList<>();
		if (this.shares.values().stream().anyMatch(ProcessShare::isEvictable)) {
			for (Cell cell : this.cells.values()) {
				EvictionCandidate candidate = cell.load.share.isEvictable() ? cell.asEvictionCandidate() : null;
				if (candidate != null) {
					candidates.add(candidate);
				}
			}
		}
		return candidates;
	}

	/**
	 * Return whether a candidate has not been used since it was found.
	 */
	public boolean isStillUnused(EvictionCandidate candidate) {
		Cell cell = this.cells.get(candidate.id());
		EvictionCandidate current = (cell != null) ? cell.asEvictionCandidate() : null;
		return current != null && current.usedAt() == candidate.usedAt();
	}

	/**
	 * Return the shares of this hub to the budget, because the hub has stopped.
	 */
	public void close() {
		this.shares.values().forEach(this.budget::removeShare);
	}

}
