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
import io.processhub.engine.view.ListedMembers;

/**
 * Finds the processes that cannot start because their newest state may be on nodes that
 * have disappeared. This works on any node, because every node knows which nodes hold the
 * state of each process.
 */
public final class UnreachableStates {

	private final RegisterTable table;

	private final Roster roster;

	UnreachableStates(RegisterTable table, Roster roster) {
		this.table = table;
		this.roster = roster;
	}

	/**
	 * Explain why a process cannot start until missing nodes return.
	 * @param id the process id
	 * @return a message that names the missing nodes and the remedy, or {@code null} if
	 * the process is not waiting for its state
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
			// No register can be acquired now, so only an undisturbed process still runs.
			// Assume that it waits if one of its holders is absent, or if the promised
			// term is ahead of the register's term, which is the trace that a failed
			// acquisition leaves on all nodes
			boolean running = present.containsAll(holders) && register.promised() == register.term();
			return running ? null : describe(missing, present, this.roster.listed());
		}
		List<HubNode> missingHolders = missing.stream().filter((node) -> holders.contains(node.id())).toList();
		boolean reachable = holders.stream().anyMatch(present::contains);
		return (reachable || missingHolders.isEmpty()) ? null : describe(missingHolders, present, this.roster.listed());
	}

	static String describe(List<HubNode> missing, Set<String> present, ListedMembers listed) {
		List<HubNode> returned = listed.awaited().stream().filter((node) -> present.contains(node.id())).toList();
		if (!returned.isEmpty()) {
			return ("its newest state is on nodes that have returned, but are not in the member list yet: %s. "
					+ "Check that the nodes can reach the database")
				.formatted(names(returned));
		}
		return ("its newest state may be on nodes that cannot be reached: %s. %s these nodes. If "
				+ "they are gone permanently, reset the quorum")
			.formatted(names(missing), listed.isInEffect() ? "Reconnect" : "Reconnect or restart");
	}

	private static String names(List<HubNode> nodes) {
		return nodes.stream().map(HubNode::name).distinct().collect(Collectors.joining(", "));
	}

}
