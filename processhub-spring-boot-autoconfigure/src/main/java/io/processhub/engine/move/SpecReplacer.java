/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.lifecycle.Activator;
import io.processhub.engine.lifecycle.SuccessorActivator;
import io.processhub.engine.records.DirectoryCommit;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.CompletionGroups;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.engine.writer.MixedClusterCopies;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.supervisor.CapturedState;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.wire.WireReader;

/**
 * Restarts processes of this node, with new specs or with their current ones. The
 * processes keep their state and the messages that arrive during the restart.
 */
public final class SpecReplacer {

	/**
	 * The placeholder node id for processes whose required labels no node has.
	 */
	private static final String NOWHERE = "nowhere";

	private final HubContext context;

	private final Nodes nodes;

	private final SuccessorActivator successors;

	private final Registry registry;

	private final Synchronizer synchronizer;

	private final BusyIds busy;

	private final ProcessSupervisor supervisor;

	private final MixedClusterCopies copies;

	private final MoveRollback rollback;

	private final Activator activator;

	public SpecReplacer(HubContext context, Registry registry, Synchronizer synchronizer, BusyIds busy,
			ProcessSupervisor supervisor, MixedClusterCopies copies, MoveRollback rollback, Activator activator,
			Nodes nodes, SuccessorActivator successors) {
		this.context = context;
		this.nodes = nodes;
		this.successors = successors;
		this.registry = registry;
		this.synchronizer = synchronizer;
		this.busy = busy;
		this.supervisor = supervisor;
		this.copies = copies;
		this.rollback = rollback;
		this.activator = activator;
	}

	public CompletionStage<List<String>> requested(WireReader request) {
		return replace(request.readAll(StoredSpec::readFrom));
	}

	/**
	 * Replace the specs of processes.
	 * @return the ids of the processes whose spec was replaced; the others are moving,
	 * are no longer on this node, or would lose their state
	 */
	public CompletionStage<List<String>> replace(List<StoredSpec> specs) {
		Map<String, Reassignment> replacements = new LinkedHashMap<>();
		specs.forEach((spec) -> replacements.put(spec.id(),
				(epoch, token, state) -> new SlotOperation.Replace(spec, epoch, node(spec), token, state)));
		return restart(replacements, new ConcurrentHashMap<>());
	}

	/**
	 * Restart a process with its current spec.
	 * @param refusals receives the reason, by process id, if the process would lose its
	 * state. Must be thread-safe
	 * @return a stage that completes with {@code false} if the process is moving, is no
	 * longer on this node, or would lose its state
	 */
	public CompletionStage<Boolean> restart(String id, Map<String, String> refusals) {
		String local = this.context.node().id();
		Reassignment here = (epoch, token, state) -> new SlotOperation.Assign(id, epoch, local, token, state);
		return restart(Map.of(id, here), refusals).thenApply((restarted) -> !restarted.isEmpty());
	}

	/**
	 * Suspend processes, assign them anew, and run them.
	 * @param refusals receives the reasons of the processes that would lose their state
	 * @return the ids of the restarted processes
	 */
	private CompletionStage<List<String>> restart(Map<String, Reassignment> requested, Map<String, String> refusals) {
		String local = this.context.node().id();
		Map<String, Reassignment> accepted = new LinkedHashMap<>();
		Map<String, Long> epochs = new HashMap<>();
		BusyIds.Marks marks = this.busy.markEach(List.of());
		requested.forEach((id, reassignment) -> {
			ProcessRecord record = this.registry.get(id);
			String problem = this.supervisor.states().unserializable().get(id);
			if (problem != null) {
				refusals.put(id, problem);
			}
			else if (record != null && record.node().equals(local) && marks.tryAdd(id)) {
				accepted.put(id, reassignment);
				epochs.put(id, record.epoch());
			}
		});
		if (accepted.isEmpty()) {
			return CompletableFuture.completedStage(List.of());
		}
		List<String> done = Collections.synchronizedList(new ArrayList<>());
		return CompletionGroups.<CapturedState>run(this.context, accepted.keySet(),
				(listener) -> this.supervisor.suspendWithState(accepted.keySet(), refusals::put, listener), (group) -> {
					Map<String, Reassignment> restarting = new LinkedHashMap<>(accepted);
					restarting.keySet().removeIf((id) -> !group.ids().contains(id) || refusals.containsKey(id));
					return reassign(restarting, epochs, group.results(), marks).thenAccept(done::addAll)
						.whenComplete((nothing, failure) -> group.ids().forEach(marks::release));
				})
			.whenComplete((all, failure) -> marks.releaseAll())
			.thenApply((all) -> done);
	}

	private CompletionStage<List<String>> reassign(Map<String, Reassignment> reassignments, Map<String, Long> epochs,
			Map<String, CapturedState> suspended, BusyIds.Marks marks) {
		long token = this.context.token();
		List<SlotOperation> operations = new ArrayList<>();
		reassignments.forEach((id, reassignment) -> {
			CapturedState process = suspended.get(id);
			long epoch = (process != null) ? process.epoch() : epochs.getOrDefault(id, 0L);
			byte[] state = (process != null) ? process.state() : null;
			if (process != null && state == null) {
				// The stopped instance has no state. Clear any state that an earlier move
				// left in the directory, so that the new instance does not start from it
				operations.add(new SlotOperation.ClearHandover(id, epoch));
				operations.addAll(ReminderCheckpoints.operations(id, process, this.context.now()));
			}
			operations.add(reassignment.operation(epoch, token, this.copies.handover(id, state)));
		});
		MoveRollback.Suspension suspension = this.rollback.new Suspension(this.context.node(), token, (id) -> id);
		return this.synchronizer.commit(operations, (commit) -> replaced(commit, operations))
			.handle((replaced, failure) -> (failure == null) ? continueHere(suspended, replaced, suspension, marks)
					: suspension.settle(suspended).<List<String>>thenApply((settled) -> List.of()))
			.thenCompose((stage) -> stage);
	}

	/**
	 * Return the node for a process with its new spec, which is this node unless the spec
	 * requires labels that this node lacks.
	 */
	private String node(StoredSpec spec) {
		Cluster cluster = this.nodes.cluster();
		HubNode node = cluster.fitsHere(spec) ? this.context.node() : cluster.target(spec);
		return (node != null) ? node.id() : NOWHERE;
	}

	private List<ProcessRecord> replaced(DirectoryCommit commit, List<SlotOperation> operations) {
		Set<String> withNewSpec = operations.stream()
			.filter(SlotOperation.Replace.class::isInstance)
			.map(SlotOperation::id)
			.collect(Collectors.toSet());
		List<ProcessRecord> replaced = new ArrayList<>();
		for (String id : commit.replies().keySet()) {
			ProcessRecord current = commit.accepted(id);
			if (current != null) {
				replaced.add(current);
			}
			if (current != null && withNewSpec.contains(id)) {
				// The directory has dropped the replicas, which have the old spec
				this.registry.replicas(id)
					.forEach((replica) -> commit.publish(RegistryChange.removal(replica.id(), current.revision())));
			}
		}
		return replaced;
	}

	/**
	 * Run the processes that the directory has assigned anew, and roll back the
	 * suspension of the others.
	 */
	private CompletionStage<List<String>> continueHere(Map<String, CapturedState> suspended,
			List<ProcessRecord> replaced, MoveRollback.Suspension suspension, BusyIds.Marks marks) {
		Map<String, CapturedState> others = new LinkedHashMap<>(suspended);
		Map<String, List<ProcessRecord>> byNode = replaced.stream()
			.collect(Collectors.groupingBy(ProcessRecord::node, LinkedHashMap::new, Collectors.toList()));
		List<ProcessRecord> here = Objects.requireNonNullElse(byNode.remove(this.context.node().id()), List.of());
		here.forEach((record) -> others.remove(record.id()));
		CompletableFuture<?>[] elsewhere = byNode.entrySet()
			.stream()
			.map((each) -> this.successors.runOn(each.getKey(), each.getValue()).toCompletableFuture())
			.toArray(CompletableFuture[]::new);
		return this.activator.activateChanged(here, (id, failure) -> marks.release(id))
			.thenCombine(
					suspension.settle(others)
						.thenCombine(CompletableFuture.allOf(elsewhere), (settled, running) -> null),
					(failures, settled) -> replaced.stream().map(ProcessRecord::id).toList());
	}

	/**
	 * Creates the directory operation that gives a suspended process its next assignment.
	 */
	@FunctionalInterface
	private interface Reassignment {

		SlotOperation operation(long epoch, long token, byte @Nullable [] state);

	}

}
