/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessError;
import io.processhub.ProcessError.Reason;
import io.processhub.StopReason;
import io.processhub.StopResult;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.StoredSpec;
import io.processhub.directory.WireFields;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.records.AbsenceCheck;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.routing.DeliveryErrors;
import io.processhub.engine.rows.PassivatedProcesses;
import io.processhub.engine.rows.StoredProcesses;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.StopResults;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Stops processes: removes their records from the directory, then stops the instances.
 */
public final class Stopper {

	private static final long MIN_CHECK_NANOS = Duration.ofMillis(500).toNanos();

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final ProcessSupervisor supervisor;

	private final Requests requests;

	private final DeliveryErrors errors;

	private final StoredProcesses stored;

	private final PassivatedProcesses sleeping;

	private final AbsenceCheck absence;

	private final QuorumCheck quorum;

	private final Map<String, CompletableFuture<?>> unsentRemovals = new ConcurrentHashMap<>();

	public Stopper(HubContext context, Registry registry, DirectoryClient directory, Synchronizer synchronizer,
			Nodes nodes, ProcessSupervisor supervisor, Requests requests, DeliveryErrors errors, StoredProcesses stored,
			PassivatedProcesses sleeping, AbsenceCheck absence) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.supervisor = supervisor;
		this.requests = requests;
		this.errors = errors;
		this.stored = stored;
		this.sleeping = sleeping;
		this.absence = absence;
		this.quorum = new QuorumCheck(context, nodes, requests);
	}

	/**
	 * Stop processes on whichever node they run.
	 * @param deadline the deadline on the monotonic clock
	 */
	CompletionStage<StopResult> stop(Collection<String> ids, long deadline) {
		return this.nodes.cluster().quorum()
				? stopActive(ids, deadline).thenCompose((result) -> stopPassivated(result, deadline))
					.thenCompose((result) -> stopUnrecorded(result, deadline))
				: CompletableFuture.failedStage(this.context.noQuorumException(null));
	}

	private CompletionStage<StopResult> stopActive(Collection<String> ids, long deadline) {
		return stopWithQuorum(ids, (id) -> new SlotOperation.Remove(id, 0), (record) -> true,
				this.stored::removeStopped, deadline);
	}

	/**
	 * Stop processes, after confirming the quorum if one of them has replicated state. A
	 * removal on an isolated node would take effect only when the partition heals, and
	 * delete the changes that the other side has acknowledged until then.
	 */
	private CompletionStage<StopResult> stopWithQuorum(Collection<String> ids, Function<String, SlotOperation> removal,
			Predicate<ProcessRecord> applies, RowUpdate rows, long deadline) {
		if (ids.stream().noneMatch(this::isReplicated)) {
			return stop(ids, removal, applies, rows, deadline);
		}
		CompletableFuture<CompletionStage<StopResult>> sent = this.quorum.confirm(deadline)
			.thenApply((confirmed) -> stop(ids, removal, applies, rows, deadline))
			.toCompletableFuture();
		ids.forEach((id) -> this.unsentRemovals.put(id, sent));
		return sent.whenComplete((result, failure) -> ids.forEach((id) -> this.unsentRemovals.remove(id, sent)))
			.thenCompose(Function.identity());
	}

	/**
	 * Wait for the stops of the given processes that are still confirming the quorum, so
	 * that a later start from this node does not overtake them.
	 * @param deadline the deadline on the monotonic clock
	 */
	CompletionStage<?> awaitRemovalsSent(List<StoredSpec> specs, long deadline) {
		CompletableFuture<?> sent = CompletableFuture.allOf(specs.stream()
			.map((spec) -> this.unsentRemovals.get(spec.id()))
			.filter(Objects::nonNull)
			.toArray(CompletableFuture[]::new));
		return TimeLimit.withDirectoryDeadline(this.context, sent.handle((all, failure) -> true), deadline);
	}

	private boolean isReplicated(String id) {
		ProcessRecord record = this.registry.get(id);
		return record != null && this.nodes.cluster().replication().isReplicated(record.spec().type());
	}

	/**
	 * Stop the processes that were not found in the directory because they are
	 * passivated.
	 */
	private CompletionStage<StopResult> stopPassivated(StopResult result, long deadline) {
		List<String> missing = StopResults.notFound(result);
		if (missing.isEmpty() || !this.sleeping.isEnabled()) {
			return CompletableFuture.completedStage(result);
		}
		return TimeLimit.withDirectoryDeadline(this.context, this.sleeping.remove(missing), deadline)
			.thenCompose((removed) -> {
				List<String> left = missing.stream()
					.filter((id) -> !removed.stopped().contains(id)
							&& removed.errors().stream().noneMatch((error) -> error.id().equals(id)))
					.toList();
				// Try the directory again for the processes that were not found in the
				// store, because they may have been activated in the meantime
				CompletionStage<StopResult> activated = left.isEmpty()
						? CompletableFuture.completedStage(new StopResult(result.hub(), Set.of(), List.of()))
						: stopActive(left, deadline);
				return activated.thenApply((again) -> StopResults
					.replaceErrors(StopResults.replaceErrors(result, missing, removed), left, again));
			});
	}

	/**
	 * Retry the stop of the processes that were not found in the directory, unless
	 * {@link AbsenceCheck} confirms that they do not exist. The directory may have lost
	 * the record of a process that another node or the store still knows.
	 */
	private CompletionStage<StopResult> stopUnrecorded(StopResult result, long deadline) {
		List<String> missing = StopResults.notFound(result);
		if (missing.isEmpty()) {
			return CompletableFuture.completedStage(result);
		}
		// Allow the absence check a minimum time even after the deadline, because waiting
		// for other instances to stop may have used up the timeout
		long until = this.context.now() + Math.max(deadline - this.context.now(), MIN_CHECK_NANOS);
		return this.absence.awaitAbsent(missing, until).thenCompose((absent) -> {
			List<String> found = missing.stream().filter((id) -> !absent.contains(id)).toList();
			return found.isEmpty() ? CompletableFuture.completedStage(result)
					: stopActive(found, until).thenApply((again) -> StopResults.replaceErrors(result, found, again));
		}).exceptionally((failure) -> {
			String text = String.valueOf(FailureCode.unwrap(failure).getMessage());
			return StopResults.markUnavailable(result, missing, text);
		});
	}

	/**
	 * Stop processes, but only those that the given start request has created.
	 * @param token the token of the start request
	 * @param deadline the deadline on the monotonic clock
	 */
	CompletionStage<StopResult> withdraw(Collection<String> ids, long token, long deadline) {
		return stop(ids, (id) -> new SlotOperation.RemoveIncarnation(id, token),
				(record) -> record.incarnation() == token, this.stored::removeStopped, deadline);
	}

	/**
	 * Stop specific incarnations of processes. An incarnation is one lifetime of a
	 * process id, identified by the token of its start request. A process that was
	 * started later under the same id is therefore not affected.
	 * @param incarnations the incarnations by process id
	 * @param deadline the deadline on the monotonic clock
	 */
	public CompletionStage<StopResult> withdraw(Map<String, Long> incarnations, long deadline) {
		return withdraw(incarnations, this.stored::removeStopped, deadline);
	}

	/**
	 * Stop processes that are missing from their declared set, but keep their stored
	 * state for a later start. The state is protected first, in case this node ends
	 * before it has updated the rows.
	 * @param deadline the deadline on the monotonic clock
	 */
	public CompletionStage<StopResult> unlist(List<ProcessRecord> records, long deadline) {
		Map<String, Long> incarnations = new HashMap<>();
		records.forEach((record) -> incarnations.put(record.id(), record.incarnation()));
		return TimeLimit.withDirectoryDeadline(this.context, this.stored.protectState(records), deadline)
			.thenCompose((marked) -> withdraw(incarnations, this.stored::keepUnlisted, deadline));
	}

	/**
	 * Delete the state that was kept for unlisted processes, if they are about to start
	 * with another type.
	 * @param deadline the deadline on the monotonic clock
	 * @return the errors of the processes that must not start
	 */
	public CompletionStage<List<ProcessError>> prepareListing(List<StoredSpec> specs, long deadline) {
		return TimeLimit.withDirectoryDeadline(this.context, this.stored.removeUnlistedOfOtherTypes(specs), deadline);
	}

	private CompletionStage<StopResult> withdraw(Map<String, Long> incarnations, RowUpdate rows, long deadline) {
		return stopWithQuorum(incarnations.keySet(),
				(id) -> new SlotOperation.RemoveIncarnation(id, incarnations.getOrDefault(id, 0L)),
				(record) -> incarnations.getOrDefault(record.id(), 0L) == record.incarnation(), rows, deadline);
	}

	/**
	 * Remove the processes that a start request may have created, without waiting for
	 * their instances to stop.
	 * @param token the token of the start request
	 * @param deadline the deadline for stopping the instances, on the monotonic clock
	 * @return a stage that completes when the directory has responded and the registry is
	 * updated
	 */
	CompletionStage<Void> undoStart(Collection<String> ids, long token, long deadline) {
		return remove(ids, (id) -> new SlotOperation.RemoveIncarnation(id, token),
				(record) -> record.incarnation() == token)
			.thenAccept((removed) -> {
				this.stored.protectState(removed.records());
				stopInstances(removed, deadline);
			});
	}

	private CompletionStage<StopResult> stop(Collection<String> ids, Function<String, SlotOperation> removal,
			Predicate<ProcessRecord> applies, RowUpdate rows, long deadline) {
		return TimeLimit.withDirectoryDeadline(this.context, remove(ids, removal, applies), deadline)
			.thenCompose((removed) -> {
				CompletionStage<List<ProcessError>> unstored = TimeLimit.withDirectoryDeadline(this.context,
						rows.apply(removed.records(), TimeLimit.remaining(this.context, deadline)), deadline);
				return stopInstances(removed, deadline).thenCombine(unstored, Stopper::withErrors);
			});
	}

	private static StopResult withErrors(StopResult result, List<ProcessError> errors) {
		Set<String> stopped = new LinkedHashSet<>(result.stopped());
		errors.forEach((error) -> stopped.remove(error.id()));
		return new StopResult(result.hub(), stopped, Stream.concat(result.errors().stream(), errors.stream()).toList());
	}

	/**
	 * Remove the records of processes from the directory and the registry.
	 * @param removal creates the directory operation for a process id
	 * @param applies tests whether that operation applies to a record
	 */
	private CompletionStage<Removed> remove(Collection<String> ids, Function<String, SlotOperation> removal,
			Predicate<ProcessRecord> applies) {
		Map<String, ProcessRecord> known = new HashMap<>();
		for (String id : ids) {
			ProcessRecord record = this.registry.get(id);
			if (record != null && applies.test(record)) {
				known.put(id, record);
			}
		}
		return removeEntries(ids, removal).thenCompose((replies) -> ensureTombstones(replies, known))
			.thenApply((replies) -> {
				Removed removed = new Removed(new LinkedHashMap<>(), new LinkedHashSet<>(), new ArrayList<>(),
						new ArrayList<>());
				List<RegistryChange> removals = new ArrayList<>();
				for (String id : ids) {
					DirectoryClient.RecordReply reply = replies.get(id);
					ProcessRecord record = (reply != null) ? removed(reply, known.get(id)) : null;
					if (reply == null || record == null) {
						removed.errors()
							.add(new ProcessError(id, null, Reason.NOT_FOUND,
									"There is no process '%s' in hub '%s'".formatted(id, this.context.hubId())));
						if (reply != null) {
							this.synchronizer.learn(id, reply);
						}
						continue;
					}
					RegistryChange change = RegistryChange.removal(id,
							reply.done() ? reply.outcome().revision() : reply.slotRevision(), record.incarnation());
					removals.add(change);
					removed.ids().add(id);
					removed.records().add(record.withRevision(change.revision()));
					removed.add(change, record);
					this.registry.replicas(id).forEach((replica) -> removed.add(change, replica));
				}
				this.synchronizer.applyAndPublish(removals);
				return removed;
			});
	}

	/**
	 * Add tombstones for the processes that count as removed although the directory had
	 * no record of them. The slot may have lost such a record, and the node of the
	 * instance would then restore it.
	 * @return the given replies, updated for records that were restored in the meantime
	 */
	private CompletionStage<Map<String, DirectoryClient.RecordReply>> ensureTombstones(
			Map<String, DirectoryClient.RecordReply> replies, Map<String, ProcessRecord> known) {
		List<SlotOperation> tombstones = new ArrayList<>();
		replies.forEach((id, reply) -> {
			ProcessRecord record = reply.done() ? null : removed(reply, known.get(id));
			if (record != null) {
				tombstones.add(new SlotOperation.MarkRemoved(id, record.incarnation()));
			}
		});
		if (tombstones.isEmpty()) {
			return CompletableFuture.completedStage(replies);
		}
		return this.directory.change(tombstones).thenApply((marked) -> {
			marked.values().removeIf((reply) -> reply.outcome().present() == null);
			replies.putAll(marked);
			return replies;
		});
	}

	/**
	 * Return the record that a directory operation has removed, or {@code null} if there
	 * was none.
	 * <p>
	 * If a member dies, the operation may be executed twice, and the second execution
	 * finds no record. If no record was found, this method therefore returns the one from
	 * the registry, unless the directory has lost that record rather than removed it.
	 * @param known the record that the registry had before the operation
	 */
	private static @Nullable ProcessRecord removed(DirectoryClient.RecordReply reply, @Nullable ProcessRecord known) {
		ProcessRecord current = reply.outcome().present();
		if (reply.done()) {
			return current;
		}
		return (current == null && known != null && !reply.hasLost(known)) ? known : null;
	}

	/**
	 * Stop the instances of processes whose records have been removed.
	 */
	private CompletionStage<StopResult> stopInstances(Removed removed, long deadline) {
		List<CompletableFuture<?>> parts = new ArrayList<>();
		removed.byNode()
			.forEach((node,
					instances) -> parts.add(stopOn(node, instances, deadline)
						.exceptionally((failure) -> addTimeoutErrors(instances, removed.errors(), failure))
						.toCompletableFuture()));
		return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
			.thenApply((all) -> new StopResult(this.context.hubId(), removed.ids(), removed.errors()));
	}

	/**
	 * Remove records from the directory. If the directory has lost a record that is in
	 * this node's registry, the record is restored first and the removal is retried.
	 */
	private CompletionStage<Map<String, DirectoryClient.RecordReply>> removeEntries(Collection<String> ids,
			Function<String, SlotOperation> removal) {
		return this.directory.change(ids.stream().map(removal).toList()).thenCompose((replies) -> {
			List<String> doubtful = new ArrayList<>();
			replies.forEach((id, reply) -> {
				ProcessRecord known = this.registry.get(id);
				if (!reply.done() && known != null && reply.hasLost(known)) {
					doubtful.add(id);
				}
			});
			if (doubtful.isEmpty()) {
				return CompletableFuture.completedStage(replies);
			}
			return this.synchronizer.resolve(doubtful)
				.thenCompose((resolved) -> this.directory.change(doubtful.stream().map(removal).toList()))
				.thenApply((again) -> {
					replies.putAll(again);
					return replies;
				});
		});
	}

	private Void addTimeoutErrors(List<Instance> instances, List<ProcessError> errors, Throwable failure) {
		synchronized (errors) {
			instances.forEach((instance) -> errors.add(new ProcessError(instance.id(), null, Reason.TIMEOUT,
					"The process is removed, but its instance has not stopped yet: "
							+ FailureCode.unwrap(failure).getMessage())));
		}
		return null;
	}

	private CompletionStage<Void> stopOn(String node, List<Instance> instances, long deadline) {
		Duration left = Duration.ofNanos(Math.max(1, deadline - this.context.now()));
		if (node.equals(this.context.node().id())) {
			Map<String, Long> here = new HashMap<>();
			instances.forEach((instance) -> here.put(instance.id(), instance.epoch()));
			return TimeLimit.withTimeout(this.context, this.supervisor.stop(here, StopReason.STOPPED), left, () -> {
				throw this.errors.timedOut(instances.get(0).id());
			});
		}
		String member = this.nodes.cluster().member(node);
		if (member == null) {
			return CompletableFuture.completedStage(null);
		}
		if (this.nodes.cluster().isForeign(node)) {
			// Fail instead of sending a request, because the node uses another protocol
			// version. Its reconciler will notice the removal and stop the instances
			return CompletableFuture.failedStage(this.errors.incompatibleProtocol(instances.get(0).id(), node));
		}
		return this.requests
			.ask(member, MessageKind.STOP, instances.size() * 24, left,
					(writer) -> writer.writeAll(instances, (to, instance) -> instance.writeTo(to)))
			.thenApply((reply) -> null);
	}

	/**
	 * Handle a request from another node to stop local instances whose directory records
	 * have been removed.
	 * @return a stage that completes when the instances have stopped
	 */
	public CompletionStage<Void> requested(WireReader request) {
		Map<String, Long> epochs = new HashMap<>();
		List<RegistryChange> removals = request.readAll((reader) -> {
			RegistryChange removal = RegistryChange.removal(WireFields.readProcess(reader),
					WireFields.readRevision(reader), reader.readLong());
			epochs.put(removal.id(), WireFields.readEpoch(reader));
			return removal;
		});
		// Apply the removals only after the whole request has been read, so that a
		// malformed request has no effect
		removals.forEach(this.registry::apply);
		return this.supervisor.stop(epochs, StopReason.STOPPED);
	}

	/**
	 * Updates the store for processes whose records have been removed.
	 */
	@FunctionalInterface
	private interface RowUpdate {

		CompletionStage<List<ProcessError>> apply(Collection<ProcessRecord> records, Duration timeout);

	}

	/**
	 * An instance of a process whose record has been removed.
	 *
	 * @param removal the removal of the process
	 * @param epoch the epoch of the instance
	 */
	private record Instance(RegistryChange removal, long epoch) {

		String id() {
			return this.removal.id();
		}

		void writeTo(WireWriter writer) {
			writer.writeString(id()).writeLong(this.removal.revision()).writeLong(this.removal.incarnation());
			writer.writeLong(this.epoch);
		}

	}

	/**
	 * The result of removing directory records.
	 *
	 * @param byNode the instances to stop, by node id
	 * @param ids the ids of the removed processes, in the order of the request
	 * @param errors the errors of the other processes
	 * @param records the removed records
	 */
	private record Removed(Map<String, List<Instance>> byNode, Set<String> ids, List<ProcessError> errors,
			List<ProcessRecord> records) {

		void add(RegistryChange removal, ProcessRecord record) {
			this.byNode.computeIfAbsent(record.node(), (node) -> new ArrayList<>())
				.add(new Instance(removal, record.epoch()));
		}

	}

}
