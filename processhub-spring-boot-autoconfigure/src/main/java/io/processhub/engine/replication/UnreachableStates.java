/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;

/**
 * Finds the processes that wait because their newest state may be on missing nodes. Every
 * node can do so, because every node knows the holder sets.
 */
public final class UnreachableStates {

	private final RegisterTable table;

	private final Roster roster;

	UnreachableStates(RegisterTable table, Roster roster) {
		this.table = table;
		this.roster = roster;
	}

	/**
	 * Return why a process waits for its state.
	 * @param id the process id
	 * @return the reason with the remedy, or {@code null} if the process does not wait
	 */
	public @Nullable String whyWaiting(String id) {
		List<HubNode> missing = this.roster.missingOnThisSide();
		RegisterTable.Register register = missing.isEmpty() ? null : this.table.find(id);
		if (register == null) {
			return null;
		}
		Set<String> present = this.roster.report().present();
		List<String> holders = (register.holders() != null) ? register.holders().holders() : List.of();
		if (this.roster.isBlocked()) {
			// Treat the process as waiting if a holder is absent or a higher term has
			// been promised, because a failed attempt to acquire the register leaves its
			// term on all nodes
			boolean running = present.containsAll(holders) && register.promised() == register.term();
			return running ? null : describe(missing);
		}
		List<HubNode> missingHolders = missing.stream().filter((node) -> holders.contains(node.id())).toList();
		boolean reachable = holders.stream().anyMatch(present::contains);
		return (reachable || missingHolders.isEmpty()) ? null : describe(missingHolders);
	}

	static String describe(List<HubNode> missing) {
		return ("its newest state may be on nodes that cannot be reached: %s. Reconnect or restart these nodes. If "
				+ "they are gone permanently, reset the quorum")
			.formatted(missing.stream().map(HubNode::name).distinct().collect(Collectors.joining(", ")));
	}

}
