/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.processhub.directory.ProcessRecord;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;

/**
 * Frees the memory of registers (the replicated state of one process each) that no
 * process needs any more.
 */
final class RegisterCleaner {

	private static final int MAX_QUERIES_PER_RUN = 2000;

	private final HubContext context;

	private final Registry registry;

	private final Nodes nodes;

	private final RegisterTable table;

	private final RegisterChannels channels;

	private final RemovedIncarnations removed;

	/**
	 * The registers that looked unused in the previous run of {@link #clean()}: their
	 * highest promised term, by process id. A register is deleted only if it still looks
	 * unused in the next run and has the same term or a stopped process, so that
	 * operations in flight are not disturbed.
	 */
	private Map<String, Long> suspects = Map.of();

	RegisterCleaner(HubContext context, Registry registry, Nodes nodes, RegisterTable table, RegisterChannels channels,
			RemovedIncarnations removed) {
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.table = table;
		this.channels = channels;
		this.removed = removed;

	}

	/**
	 * Delete the register of a process that was stopped, unless another incarnation
	 * (start) of the same id has used it too.
	 */
	void stopped(String id, long incarnation) {
		RegisterTable.Register register = this.table.find(id);
		HolderSet set = (register != null) ? register.holders() : null;
		if (set != null) {
			this.removed.witness(id, incarnation);
		}
		if (register != null && set != null && set.incarnations().equals(List.of(incarnation))) {
			this.table.delete(id, register);
		}
	}

	/**
	 * Delete the registers of types that are no longer replicated. They would be stale
	 * when the replication resumes.
	 */
	void deleteUnreplicated() {
		this.table.forEach((id, register) -> {
			HolderSet set = register.holders();
			if (set != null && !this.nodes.cluster().replication().allows(set.type())) {
				this.table.delete(id, register);
			}
		});
	}

	/**
	 * Delete the unused registers that were not already deleted when their process
	 * stopped or their type ceased to be replicated.
	 */
	synchronized void clean() {
		Map<String, Long> found = new HashMap<>();
		List<Runnable> due = new ArrayList<>();
		this.table.forEach((id, register) -> {
			HolderSet set = register.holders();
			if (set == null || !isRegistered(id, set)) {
				found.put(id, register.promised());
				if (Long.valueOf(register.promised()).equals(this.suspects.get(id))) {
					due.add(() -> clean(id, register));
				}
				else if (set != null && this.suspects.containsKey(id)) {
					// Refused attempts to repair the register keep raising its term
					due.add(() -> deleteIfStopped(id, register, set));
				}
			}
		});
		this.suspects = found;
		due.stream().limit(MAX_QUERIES_PER_RUN).forEach(Runnable::run);
	}

	private boolean isRegistered(String id, HolderSet set) {
		ProcessRecord record = this.registry.get(id);
		return record != null && set.incarnations().contains(record.incarnation());
	}

	private void clean(String id, RegisterTable.Register register) {
		HolderSet set = register.holders();
		StateCopy copy = register.copy();
		if (set == null) {
			this.table.delete(id, register);
		}
		else if ((copy == null || copy.state() == null)
				&& this.context.node().id().equals(RegisterMaintenance.responsibleNode(this.nodes.cluster(), set))) {
			// The register has no state and its process is not in the registry, so the
			// start of the process has failed. Delete the register on this node before
			// asking the other nodes to, so that a late write with the same term fails
			// here
			if (this.table.delete(id, register)) {
				this.channels.broadcast(RegisterCommand.delete(id, set.term()));
			}
		}
		else {
			deleteIfStopped(id, register, set);
		}
	}

	private void deleteIfStopped(String id, RegisterTable.Register register, HolderSet set) {
		this.removed.among(id, List.of(set.lastIncarnation())).thenAccept((stopped) -> {
			if (!stopped.isEmpty()) {
				this.table.delete(id, register);
			}
		});
	}

}
