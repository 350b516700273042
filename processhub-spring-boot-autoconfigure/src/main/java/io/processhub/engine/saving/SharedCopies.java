/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.saving;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.directory.ProcessRecord;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.supervisor.Assignment;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.ProcessType;
import io.processhub.supervisor.SharedStates;
import io.processhub.supervisor.state.Checkpoint;

/**
 * Keeps the states of stored processes in the directory, too, as long as there are nodes
 * that do not store them: one of these may run the next instance.
 *
 * @since 0.1.0
 */
public final class SharedCopies {

	private final HubContext context;

	private final Registry registry;

	private final Nodes nodes;

	private final ProcessSupervisor supervisor;

	private final Map<String, ProcessType> types;

	private final StoredProcesses stored;

	private final OutageCopies outages;

	private final CheckpointWriter checkpoints;

	private final SharedStates states;

	/**
	 * Receives each state that an instance hands over, with the process id.
	 */
	private final BiConsumer<String, byte[]> handedOver;

	public SharedCopies(HubContext context, Registry registry, Nodes nodes, ProcessSupervisor supervisor,
			Map<String, ProcessType> types, StoredProcesses stored, OutageCopies outages, CheckpointWriter checkpoints,
			SharedStates states, BiConsumer<String, byte[]> handedOver) {
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.supervisor = supervisor;
		this.types = types;
		this.stored = stored;
		this.outages = outages;
		this.checkpoints = checkpoints;
		this.states = states;
		this.handedOver = handedOver;
	}

	/**
	 * Return whether there are nodes that may run processes of a type, but are not known
	 * to store them, as this one does.
	 * @param cluster the cluster
	 * @param type the type
	 * @return whether there are
	 */
	public static boolean areNeeded(Cluster cluster, ProcessType type) {
		return type.form() != null && !cluster.stores(type.name());
	}

	/**
	 * Save the state of a process that is stored.
	 * @param id the process id
	 * @param type its type
	 * @param assignment returns what the process was taken under, or {@code null} once
	 * the instance has ended
	 * @param state the state
	 * @return completes when the next instance begins with it, wherever that is; never if
	 * this one is gone before
	 */
	public CompletionStage<Void> save(String id, ProcessType type, Supplier<@Nullable Assignment> assignment,
			Checkpoint state) {
		CompletionStage<Void> saved = this.outages.save(id, assignment, state);
		if (!areNeeded(this.nodes.cluster(), type) || !this.checkpoints.isReady()) {
			return saved;
		}
		byte[] copy = this.states.share(type, state.toBytes());
		// That of an outage counts for the nodes that store the process
		return saved.thenCompose((done) -> this.outages.isCopied(id) ? CompletableFuture.completedStage(null)
				: this.checkpoints.save(id, assignment, copy));
	}

	/**
	 * Confirm that an instance still owns a stored process. A successor on a node that
	 * does not store the process leaves the row alone, so the directory is asked as well
	 * while there are such nodes.
	 * @param id the process id
	 * @param type its type
	 * @param assignment returns the assignment that the process was taken under, or
	 * {@code null} once the instance has ended
	 * @return completes when the ownership is confirmed; never if the instance is gone
	 * before
	 */
	public CompletionStage<Void> confirm(String id, ProcessType type, Supplier<@Nullable Assignment> assignment) {
		CompletionStage<Void> confirmed = this.outages.confirm(id, assignment);
		return (areNeeded(this.nodes.cluster(), type) && this.checkpoints.isReady())
				? confirmed.thenCompose((done) -> this.checkpoints.confirm(id, assignment)) : confirmed;
	}

	/**
	 * Return the state that an instance hands over to the next one.
	 * @param id the process id
	 * @param state the state that it has left, or {@code null}
	 * @return the state, or {@code null} if the next instance finds it in the store or
	 * the directory
	 */
	public byte @Nullable [] handover(String id, byte @Nullable [] state) {
		if (state != null) {
			this.handedOver.accept(id, state);
		}
		ProcessRecord process = this.registry.get(id);
		ProcessType type = (process != null) ? this.types.get(process.spec().type()) : null;
		if (type != null && areNeeded(this.nodes.cluster(), type)) {
			return this.outages.isCopied(id) ? null : this.states.share(type, state);
		}
		return this.outages.keepStateOf(id) ? null : state;
	}

	/**
	 * Make copies when the first node comes that needs them, and remove them when the
	 * last one has gone: old ones must not be there when the next comes.
	 * @param before the cluster as it was
	 * @param after the cluster as it is
	 */
	public void clusterChanged(Cluster before, Cluster after) {
		if (before.agreement().equals(after.agreement())) {
			return;
		}
		List<String> missing = new ArrayList<>();
		List<String> outdated = new ArrayList<>();
		for (ProcessRecord record : this.registry.onNode(this.context.node().id())) {
			ProcessType type = this.types.get(record.spec().type());
			if (type != null && areNeeded(before, type) != areNeeded(after, type)) {
				(areNeeded(after, type) ? missing : outdated).add(record.id());
			}
		}
		this.supervisor.states().copyAgain(missing);
		remove(outdated);
	}

	/**
	 * Remove a process from the store that has ended, be it that a node has removed it
	 * from the directory which does not store it.
	 * @param before the record before the change, or {@code null}
	 * @param change the change of the registry
	 */
	public void registryChanged(@Nullable ProcessRecord before, RegistryChange change) {
		ProcessType type = (before != null) ? this.types.get(before.spec().type()) : null;
		if (before == null || type == null || change.record() != null || before.number() > 0
				|| change.incarnation() != before.incarnation() || !areNeeded(this.nodes.cluster(), type)) {
			return;
		}
		this.stored.endedElsewhere(before.withRevision(change.revision()));
	}

	private void remove(Collection<String> ids) {
		if (this.checkpoints.isReady()) {
			ids.stream()
				.filter((id) -> !this.outages.isCopied(id))
				.forEach((id) -> this.checkpoints.save(id, () -> this.supervisor.assignment(id), null));
		}
	}

}
