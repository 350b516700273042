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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessError;
import io.processhub.ProcessError.Reason;
import io.processhub.ProcessState;
import io.processhub.StopReason;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.events.HookEvents;
import io.processhub.engine.lifecycle.StartOutcome.Failed;
import io.processhub.engine.lifecycle.StartOutcome.Started;
import io.processhub.engine.placement.Replicas;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.rows.StoredProcesses;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ProcessAdmission;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.hook.StartCause;
import io.processhub.process.ProcessStart;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.supervisor.BatchListener;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Starts processes on this node: claims their ids in the directory, then runs them.
 */
public final class LocalStart {

	/**
	 * How long the reply to a start waits for the records of failed processes to be
	 * removed.
	 */
	private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(1);

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final BusyIds busy;

	private final ProcessSupervisor supervisor;

	private final Replicas replicas;

	private final HookEvents events;

	private final Activator activator;

	private final InstanceRemoval removal;

	private final Replicator replicator;

	private final StartErrors startErrors;

	private final StoredProcesses stored;

	private final DemandCheck demand;

	private final ProcessAdmission admission;

	private final WakeGates wakes;

	/**
	 * The start requests in progress, by request token. They are tracked because a retry
	 * of a request can arrive while the original is still in progress.
	 */
	private final Map<Long, Attempt> inProgress = new ConcurrentHashMap<>();

	public LocalStart(HubContext context, Registry registry, DirectoryClient directory, Synchronizer synchronizer,
			Nodes nodes, BusyIds busy, ProcessSupervisor supervisor, Replicas replicas, HookEvents events,
			Activator activator, InstanceRemoval removal, Replicator replicator, StartErrors startErrors,
			StoredProcesses stored, DemandCheck demand, ProcessAdmission admission) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.busy = busy;
		this.supervisor = supervisor;
		this.replicas = replicas;
		this.events = events;
		this.activator = activator;
		this.removal = removal;
		this.replicator = replicator;
		this.startErrors = startErrors;
		this.stored = stored;
		this.demand = demand;
		this.admission = admission;
		this.wakes = new WakeGates(context, supervisor, startErrors, demand);
	}

	/**
	 * Start processes on this node.
	 * @param deadline the deadline on the monotonic clock
	 * @return the outcomes by process id
	 */
	CompletionStage<Map<String, StartOutcome>> start(ProcessStartRequest request, long deadline) {
		if (!this.nodes.cluster().quorum()) {
			return CompletableFuture.completedStage(this.startErrors.fail(request.specs(), Reason.PARTITIONED,
					String.valueOf(this.context.noQuorumException(null).getMessage())));
		}
		Attempt attempt = new Attempt(request, new CompletableFuture<>());
		Attempt before = this.inProgress.putIfAbsent(request.token(), attempt);
		if (before != null && before.includes(request)) {
			// Wait for the attempt in progress instead of starting a second one. If both
			// ran concurrently, the first could fail and remove the processes that the
			// second has started
			return TimeLimit.withTimeout(this.context, before.outcomesOf(request),
					TimeLimit.remaining(this.context, deadline), () -> this.startErrors.timedOut(request.specs()));
		}
		return this.events
			.afterHooks(this.events.starting(StartCause.REQUESTED, ids(request.specs())),
					() -> this.wakes.pace(request, (portion) -> admit(portion, deadline)))
			.whenComplete((outcomes, failure) -> {
				this.inProgress.remove(request.token(), attempt);
				if (outcomes != null) {
					attempt.outcomes().complete(outcomes);
				}
				else {
					attempt.outcomes().completeExceptionally(failure);
				}
			});
	}

	/**
	 * Claim and run the processes as the node has room for them. A refused process leaves
	 * no trace in the directory or the store.
	 */
	private CompletionStage<Map<String, StartOutcome>> admit(ProcessStartRequest request, long deadline) {
		ProcessAdmission.Batch<StoredSpec, Map<String, StartOutcome>> batch = new ProcessAdmission.Batch<>(
				(spec) -> spec, this::isMissing, (specs) -> claim(request.withSpecs(specs), deadline),
				(specs) -> CompletableFuture.completedStage(this.startErrors.overloaded(specs)), request.isWake());
		return this.admission.admitOrRefuse(request.specs(), batch, deadline).thenApply((portions) -> {
			Map<String, StartOutcome> outcomes = portions.getFirst();
			portions.stream().skip(1).forEach(outcomes::putAll);
			return outcomes;
		});
	}

	private boolean isMissing(StoredSpec spec) {
		ProcessRecord known = this.registry.get(spec.id());
		return known == null || known.state() == ProcessState.FAILED;
	}

	private CompletionStage<Map<String, StartOutcome>> claim(ProcessStartRequest request, long deadline) {
		String local = this.context.node().id();
		Cluster cluster = this.nodes.cluster();
		Map<String, StartOutcome> refused = new HashMap<>();
		List<SlotOperation> claims = new ArrayList<>(request.size());
		for (StoredSpec spec : request.specs()) {
			Failed stopped = findStop(spec, request);
			if (stopped != null) {
				refused.put(spec.id(), stopped);
			}
			else if (!cluster.fitsHere(spec)) {
				// Reject the process, because it requires a label that this node lacks.
				// The requesting node chose this node without knowing its labels, or the
				// labels that the process type requires
				refused.put(spec.id(), new Failed(this.startErrors.missingLabels(spec, cluster)));
			}
			else if (this.context.types().get(spec.type()) != null) {
				claims.add(new SlotOperation.Claim(spec, local, request.token()));
			}
			else {
				refused.put(spec.id(),
						new Failed(new ProcessError(spec.id(), this.context.node().name(), Reason.UNKNOWN_TYPE,
								"Node %s has no process type '%s'".formatted(this.context.node(), spec.type()))));
			}
		}
		List<String> ids = request.specs().stream().map(StoredSpec::id).toList();
		List<String> conditional = this.demand.candidates(request);
		BusyIds.Marks marks = this.busy.markEach(ids);
		CompletionStage<Map<String, DirectoryClient.RecordReply>> claimed = this.synchronizer
			.restorations(claims.stream().map(SlotOperation::id).toList())
			.thenCompose((restorations) -> this.directory.change(withKnownRecords(claims, restorations)));
		CompletionStage<Map<String, StartOutcome>> ended = claimed
			.thenCompose((replies) -> run(request, conditional, replies, marks, deadline))
			.whenComplete((result, failure) -> marks.releaseAll());
		return TimeLimit
			.withTimeout(this.context, claimed.thenApply((replies) -> true),
					TimeLimit.remaining(this.context, deadline), () -> false)
			.thenCompose((replied) -> replied ? ended
					: CompletableFuture.completedStage(this.startErrors.timedOut(request.specs())))
			.exceptionally((failure) -> this.startErrors.fail(request.specs(), Reason.UNAVAILABLE,
					"The directory did not answer: " + FailureCode.unwrap(failure).getMessage()))
			.thenApply((outcomes) -> {
				outcomes.putAll(refused);
				return outcomes;
			});
	}

	/**
	 * Check whether an earlier attempt of a request has started a process that has been
	 * stopped since. A retry must not bring that process back. The directory refuses such
	 * a claim too, but not if the slot has lost or evicted the tombstone.
	 * @return the outcome of the retry, or {@code null} if this node knows of no such
	 * stop
	 */
	@Nullable Failed findStop(StoredSpec spec, ProcessStartRequest request) {
		if (!this.registry.hasTombstone(spec.id(), request.token())) {
			return null;
		}
		// If the id has been started again, the claim reports the existing process
		ProcessRecord current = this.registry.get(spec.id());
		boolean replaced = current != null && current.incarnation() != request.token()
				&& current.state() != ProcessState.FAILED;
		return replaced ? null : new Failed(this.startErrors.stopped(spec));
	}

	/**
	 * Prepend operations to the claims that restore what the directory may have lost: the
	 * tombstones and records that this node's registry has for the claimed ids. Without
	 * its tombstone, a removed process could be confused with the new one. Without its
	 * record, an existing process could be started twice.
	 */
	private List<SlotOperation> withKnownRecords(List<SlotOperation> claims, List<SlotOperation> restorations) {
		List<SlotOperation> operations = new ArrayList<>(claims.size());
		for (SlotOperation claim : claims) {
			long removed = this.registry.removed(claim.id());
			if (removed != 0) {
				operations.add(new SlotOperation.MarkRemoved(claim.id(), removed));
			}
		}
		operations.addAll(restorations);
		operations.addAll(claims);
		return operations;
	}

	private CompletionStage<Map<String, StartOutcome>> run(ProcessStartRequest request, List<String> conditional,
			Map<String, DirectoryClient.RecordReply> replies, BusyIds.Marks marks, long deadline) {
		String local = this.context.node().id();
		Map<String, StartOutcome> outcomes = new HashMap<>(request.size() * 2);
		Map<String, ProcessRecord> claimed = new LinkedHashMap<>();
		List<ProcessRecord> repeated = new ArrayList<>();
		for (StoredSpec spec : request.specs()) {
			DirectoryClient.RecordReply reply = replies.get(spec.id());
			if (reply == null) {
				continue;
			}
			ProcessRecord current = reply.outcome().present();
			if (reply.done()) {
				claimed.put(spec.id(),
						new ProcessRecord(spec, local, request.token(), reply.outcome().epoch(),
								reply.outcome().revision(), ProcessState.RUNNING, 0, request.token(),
								reply.outcome().handover()));
			}
			else if (current == null || current.state() == ProcessState.FAILED) {
				// Only a tombstone prevents the claim of an id that has no live process
				outcomes.put(spec.id(), new Failed(this.startErrors.stopped(spec)));
			}
			else if (current.incarnation() != request.token() && mayBeAbandoned(current)) {
				outcomes.putAll(this.startErrors.fail(List.of(spec), Reason.UNAVAILABLE,
						"A durable message is starting this process; retry the start"));
			}
			else {
				this.registry.apply(RegistryChange.of(current));
				if (!request.activating() && isBeingActivated(current)) {
					outcomes.putAll(this.startErrors.fail(List.of(spec), Reason.UNAVAILABLE,
							"A reminder is reactivating this process; retry the start"));
					continue;
				}
				// Check whether an earlier attempt of this request created the process.
				// Compare the incarnation (the token of the creating request) and not the
				// node, because another node may have taken the process over since
				boolean own = current.incarnation() == request.token();
				if (own) {
					repeated.add(current);
				}
				outcomes.put(spec.id(), request.checkExisting() && !own ? new Failed(this.startErrors.exists(current))
						: Started.existing(current));
			}
		}
		if (TimeLimit.remaining(this.context, deadline).isNegative()) {
			// The deadline has passed and the caller has already received a timeout, so
			// remove the records that were just created. Start a process anyway if its
			// record holds handover state, which the removal would lose
			outcomes.putAll(this.startErrors.timedOut(claimed.values().stream().map(ProcessRecord::spec).toList()));
			startWithRetries(claimed.values().stream().filter((record) -> record.handover() != null).toList());
			return abandon(claimed.values().stream().filter((record) -> record.handover() == null).toList(), Map.of())
				.thenApply((removed) -> outcomes);
		}
		// 'repeated' holds the processes that an earlier attempt of this request created
		// in the directory. Add them to the store, because the node that ran that attempt
		// may have died before doing so
		return this.stored.add(repeated)
			.thenCompose((added) -> confirm(repeated, outcomes))
			.thenCompose((confirmed) -> this.demand.findUnneeded(conditional, claimed, deadline))
			.thenCompose((unneeded) -> {
				unneeded.forEach((record) -> claimed.remove(record.id()));
				outcomes.putAll(this.startErrors.fail(unneeded.stream().map(ProcessRecord::spec).toList(),
						Reason.NOT_FOUND, "No durable message is waiting"));
				return abandon(unneeded, Map.of()).exceptionally((failure) -> null)
					.thenCombine(activate(request, claimed, marks, deadline), (removed, failures) -> failures);
			})
			.thenCompose((failures) -> {
				failures.forEach((id, failure) -> outcomes.put(id, this.startErrors.failed(id, failure)));
				this.stored.started(claimed.keySet().stream().filter((id) -> !failures.containsKey(id)).toList());
				return abandon(failures.keySet().stream().map(claimed::get).toList(), failures)
					.thenCompose((removed) -> replicate(claimed, failures.keySet(), deadline))
					.thenApply((started) -> {
						outcomes.putAll(started);
						return outcomes;
					});
			});
	}

	/**
	 * Return whether a record is a claim of this node that has not passed the
	 * {@link DemandCheck}, or has been removed since the directory replied.
	 */
	private boolean mayBeAbandoned(ProcessRecord current) {
		Attempt creator = this.inProgress.get(current.incarnation());
		return current.node().equals(this.context.node().id()) && !this.supervisor.contains(current.id())
				&& ((creator != null && creator.request().forMessages())
						|| this.registry.isRemovedAfter(current.id(), current.revision()));
	}

	/**
	 * Return whether this node is activating a passivated process but has not loaded it
	 * from the store yet. Until then, its directory record does not prove that the
	 * process exists, because the process may have been stopped and deleted from the
	 * store.
	 */
	private boolean isBeingActivated(ProcessRecord current) {
		return HubContext.isActivationToken(current.incarnation()) && current.node().equals(this.context.node().id())
				&& !this.supervisor.contains(current.id());
	}

	/**
	 * Verify that the processes claimed by an earlier attempt of this request still
	 * exist. That attempt may have failed in the meantime and removed them.
	 */
	private CompletionStage<Void> confirm(List<ProcessRecord> repeated, Map<String, StartOutcome> outcomes) {
		if (repeated.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		return this.directory.read(repeated.stream().map(ProcessRecord::id).toList())
			.thenAccept((replies) -> repeated.stream()
				.filter((record) -> !Objects.requireNonNull(replies.get(record.id())).done())
				.forEach((record) -> outcomes.putAll(gone(record.spec()))));
	}

	private Map<String, StartOutcome> gone(StoredSpec spec) {
		ProcessType type = this.context.types().get(spec.type());
		return (type != null && type.isStored() && type.idle(spec.id()) != null)
				? this.startErrors.fail(List.of(spec), Reason.UNAVAILABLE,
						"A failover may have passivated this process; retry the start")
				: Map.of(spec.id(),
						this.startErrors.failed(spec.id(), new TimeoutException("The process did not start in time")));
	}

	/**
	 * Run the claimed processes on this node. Normally, a process that fails to start or
	 * misses the deadline is reported as failed. There are two exceptions: the request
	 * asks for retries, or the process still has the state from before a permanent
	 * failure. Such a process is not stopped at the deadline, and a failed start is
	 * retried as if it had crashed.
	 * @return the failures, excluding processes whose start is being retried
	 */
	private CompletionStage<Map<String, Throwable>> activate(ProcessStartRequest request,
			Map<String, ProcessRecord> claimed, BusyIds.Marks marks, long deadline) {
		// A process that runs may move while others of the request are still starting,
		// unless this request has yet to add its replicas
		request.specs().stream().map(StoredSpec::id).filter((id) -> !claimed.containsKey(id)).forEach(marks::release);
		Set<String> started = ConcurrentHashMap.newKeySet();
		BatchListener<Throwable> listener = (id, failure) -> {
			if (started.contains(id) && this.replicas.isSingleInstance(this.nodes.cluster())) {
				marks.release(id);
			}
		};
		Consumer<String> onStarted = (id) -> {
			if (request.isWake()) {
				this.wakes.onStarted(Objects.requireNonNull(claimed.get(id)).spec());
			}
			started.add(id);
		};
		CompletionStage<Map<String, Throwable>> activated = this.activator.activateNew(claimed.values(),
				request.activating() ? ProcessStart.WOKEN : ProcessStart.CREATED, onStarted, listener);
		if (request.forMessages()) {
			this.demand.deliverIfSlow(List.copyOf(claimed.keySet()), activated);
		}
		List<ProcessRecord> others = claimed.values()
			.stream()
			.filter((record) -> !request.retrying() && record.handover() == null)
			.toList();
		return awaitStarted(activated, others, started, deadline).thenApply((failures) -> {
			Map<String, Throwable> left = new HashMap<>(failures);
			List<ProcessRecord> again = claimed.values().stream().filter((record) -> {
				Throwable failure = failures.get(record.id());
				return failure != null && (record.handover() != null
						|| (request.retrying() && StartErrors.reason(failure) == Reason.START_FAILED));
			}).toList();
			again.forEach((record) -> left.remove(record.id()));
			startWithRetries(again);
			return left;
		});
	}

	private void startWithRetries(List<ProcessRecord> records) {
		if (!records.isEmpty()) {
			this.activator.activateWithRetries(records);
		}
	}

	/**
	 * Start the remaining replicas of the processes whose first instance is running.
	 * Replicas that miss the deadline keep starting in the background.
	 */
	private CompletionStage<Map<String, StartOutcome>> replicate(Map<String, ProcessRecord> claimed, Set<String> failed,
			long deadline) {
		Map<String, ProcessRecord> up = new LinkedHashMap<>(claimed);
		up.keySet().removeAll(failed);
		CompletionStage<Void> replicated = this.replicas.isSingleInstance(this.nodes.cluster())
				? CompletableFuture.completedStage(null) : this.replicator.addMissing(up.keySet());
		return TimeLimit
			.withTimeout(this.context, replicated.exceptionally((failure) -> null),
					TimeLimit.remaining(this.context, deadline), () -> null)
			.thenApply((done) -> {
				Map<String, StartOutcome> started = new HashMap<>(up.size() * 2);
				up.forEach((id, record) -> started.put(id, Started.of(record, this.registry.replicas(id))));
				return started;
			});
	}

	/**
	 * Remove processes whose start failed, first from the directory and then from the
	 * store. A process is deleted from the store only if its directory record is gone. A
	 * record that remains may belong to a retry of the same request that succeeded on
	 * another side of a network partition.
	 * @return a stage that completes when the removal has ended, or after a short
	 * timeout; the ids stay marked as busy until the removal has ended
	 */
	private CompletionStage<Void> abandon(Collection<ProcessRecord> records, Map<String, Throwable> failures) {
		List<String> ids = records.stream().map(ProcessRecord::id).toList();
		this.busy.mark(ids);
		CompletionStage<Void> abandoned = this.removal.abandon(records).thenCompose((gone) -> {
			List<ProcessRecord> removed = records.stream().filter((record) -> gone.contains(record.id())).toList();
			// An instance may have started since the deadline, while its record still
			// existed
			this.supervisor.stop(removed.stream().collect(Collectors.toMap(ProcessRecord::id, ProcessRecord::epoch)),
					StopReason.FENCED);
			return this.stored.removeFailed(removed, (id) -> failures.get(id) instanceof TimeoutException);
		}).whenComplete((removed, failure) -> this.busy.unmark(ids));
		return TimeLimit.withTimeout(this.context, abandoned, REMOVAL_TIMEOUT, () -> null);
	}

	/**
	 * Return the failures once every process has started or failed, or the deadline has
	 * passed. A process that has not started by the deadline is stopped and reported as
	 * failed.
	 * @param started the processes that have started so far. They may have handled
	 * messages, so they count as started even if they are no longer up
	 */
	private CompletionStage<Map<String, Throwable>> awaitStarted(CompletionStage<Map<String, Throwable>> activation,
			Collection<ProcessRecord> records, Set<String> started, long deadline) {
		return TimeLimit.withTimeout(this.context, activation, TimeLimit.remaining(this.context, deadline), () -> {
			Map<String, Throwable> late = new HashMap<>();
			Map<String, Long> epochs = new HashMap<>();
			for (ProcessRecord record : records) {
				if (!started.contains(record.id()) && !this.supervisor.isUp(record.id(), record.epoch())) {
					late.put(record.id(), new TimeoutException("The process did not start in time"));
					epochs.put(record.id(), record.epoch());
				}
			}
			if (!epochs.isEmpty()) {
				// The row of such a process is kept. An instance that counted as stopped
				// would
				// commit its transaction and release its replies without saving its state
				this.supervisor.stop(epochs, StopReason.FENCED);
			}
			return late;
		});
	}

	private static Supplier<List<String>> ids(List<StoredSpec> specs) {
		return () -> specs.stream().map(StoredSpec::id).toList();
	}

	/**
	 * A start request in progress, with the future of its outcomes by process id.
	 */
	private record Attempt(ProcessStartRequest request, CompletableFuture<Map<String, StartOutcome>> outcomes) {

		boolean includes(ProcessStartRequest other) {
			return Set.copyOf(ids(this.request.specs()).get()).containsAll(ids(other.specs()).get());
		}

		CompletionStage<Map<String, StartOutcome>> outcomesOf(ProcessStartRequest some) {
			return this.outcomes.thenApply((all) -> {
				Map<String, StartOutcome> wanted = new HashMap<>(all);
				wanted.keySet().retainAll(Set.copyOf(ids(some.specs()).get()));
				return wanted;
			});
		}

	}

}
