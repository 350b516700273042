/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.ProcessState;
import io.processhub.StopReason;
import io.processhub.UnknownProcessTypeException;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.events.HookEvents;
import io.processhub.engine.placement.Replicas;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.InstanceCheck;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.replication.ReplicatedStates;
import io.processhub.engine.rows.StoredProcesses;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.CompletionGroups;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ProcessAdmission;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.hook.StartCause;
import io.processhub.process.ProcessStart;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.state.UnreadableStateException;
import io.processhub.supervisor.BatchListener;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.StartFunction;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * Runs the instances of processes that the directory has assigned to this node.
 */
public final class Activator {

	/**
	 * The maximum delay before processes are announced to the other nodes, even if they
	 * are still starting.
	 */
	private static final Duration MAX_ANNOUNCEMENT_DELAY = Duration.ofSeconds(3);

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final BusyIds busy;

	private final ProcessSupervisor supervisor;

	private final Replicas replicas;

	private final HookEvents events;

	private final ReconcileTrigger trigger;

	private final ProcessRedirector redirector;

	private final DirectoryReports reports;

	private final StoredProcesses stored;

	private final ReplicatedStates replicated;

	private final ArrivalGate arrivals;

	public Activator(HubContext context, Registry registry, DirectoryClient directory, Synchronizer synchronizer,
			Nodes nodes, BusyIds busy, ProcessSupervisor supervisor, Replicas replicas, HookEvents events,
			ReconcileTrigger trigger, ProcessRedirector redirector, DirectoryReports reports, StoredProcesses stored,
			ReplicatedStates replicated, ProcessAdmission admission) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.busy = busy;
		this.supervisor = supervisor;
		this.replicas = replicas;
		this.events = events;
		this.trigger = trigger;
		this.redirector = redirector;
		this.reports = reports;
		this.stored = stored;
		this.replicated = replicated;
		this.arrivals = new ArrivalGate(context, registry, busy, admission);
	}

	/**
	 * Run processes that this node has taken over, and announce the running ones to the
	 * other nodes. A process that fails to start is restarted as if it had crashed.
	 * @param records the records, which assign the processes to this node
	 * @return the failures by process id
	 */
	public CompletionStage<Map<String, Throwable>> activate(Collection<ProcessRecord> records) {
		return activate(records, PreviousNodes.UNKNOWN);
	}

	/**
	 * Run processes like {@link #activate(Collection)}, and tell them where they come
	 * from.
	 */
	public CompletionStage<Map<String, Throwable>> activate(Collection<ProcessRecord> records, PreviousNodes from) {
		return activate(records, this::startWithRestarts,
				new Options(StartCause.TAKEN_OVER, ProcessStart.TAKEN_OVER, Duration.ZERO, from), BatchListener.none());
	}

	/**
	 * Run processes that have moved to this node, and announce the running ones to the
	 * other nodes. A process that fails to start is restarted as if it had crashed.
	 * @param records the records, which assign the processes to this node
	 * @return the failures by process id
	 */
	public CompletionStage<Map<String, Throwable>> activateMoved(Collection<ProcessRecord> records, PreviousNodes from,
			BatchListener<Throwable> listener) {
		return activate(records, this::startWithRestarts,
				new Options(StartCause.MOVED, ProcessStart.MOVED, Duration.ZERO, from), listener);
	}

	/**
	 * Run processes of this node that were restarted on request, and announce them to the
	 * other nodes. A process that fails to start is restarted as if it had crashed.
	 * @param records the records, which assign the processes to this node
	 * @return the failures of the processes that cannot run here, by process id
	 */
	public CompletionStage<Map<String, Throwable>> activateChanged(Collection<ProcessRecord> records,
			BatchListener<Throwable> listener) {
		this.events.starting(StartCause.REQUESTED, ids(List.copyOf(records)));
		return activate(records, this::startWithRestarts,
				new Options(StartCause.REQUESTED, ProcessStart.RESTARTED, Duration.ZERO, PreviousNodes.UNKNOWN),
				listener);
	}

	private CompletionStage<Map<String, Throwable>> startWithRestarts(List<Activation> activations,
			BatchListener<Throwable> listener) {
		return this.supervisor.start(activations, true, listener);
	}

	/**
	 * Run newly started processes on this node, and announce the running ones to the
	 * other nodes. A process that fails to start is not retried. The caller adds the
	 * replicas of the processes that did start.
	 * @param onStarted receives the id of each process as soon as it has started
	 * @param records the records, which assign the processes to this node
	 * @param why whether the processes are new or are activated after passivation
	 * @return the failures by process id
	 */
	CompletionStage<Map<String, Throwable>> activateNew(Collection<ProcessRecord> records, ProcessStart why,
			Consumer<String> onStarted, BatchListener<Throwable> listener) {
		StartFunction once = (activations, each) -> this.supervisor.start(activations, false, (id, failure) -> {
			if (failure == null) {
				onStarted.accept(id);
			}
			each.finished(id, failure);
		});
		return activate(records, once, new Options(StartCause.REQUESTED, why, Duration.ZERO, PreviousNodes.UNKNOWN),
				listener);
	}

	/**
	 * Run newly started processes like {@link #activateNew}, but restart a process that
	 * fails to start as if it had crashed.
	 * @param records the records, which assign the processes to this node
	 * @return the failures of the processes that cannot run here, by process id
	 */
	CompletionStage<Map<String, Throwable>> activateWithRetries(Collection<ProcessRecord> records) {
		return activate(records, this::startWithRestarts,
				new Options(StartCause.REQUESTED, ProcessStart.CREATED, Duration.ZERO, PreviousNodes.UNKNOWN),
				BatchListener.none());
	}

	/**
	 * Run processes that have moved to this node on trial: a process that fails to start
	 * is returned to its previous node, which still has the old instance.
	 * @param records the records, which assign the processes to this node
	 * @param trial the period in which a process can still be returned
	 * @param confirm whether a process that is still starting at the end of that period
	 * is returned too
	 * @param retention how long the directory keeps the handover state in case the new
	 * instance is lost
	 * @return the failures by process id
	 */
	public CompletionStage<Map<String, Throwable>> activateOnTrial(Collection<ProcessRecord> records,
			PreviousNodes from, Duration trial, boolean confirm, Duration retention,
			BatchListener<Throwable> listener) {
		return activate(records, (activations, each) -> this.supervisor.startOnTrial(activations, trial, confirm, each),
				new Options(StartCause.MOVED, ProcessStart.MOVED, retention, from), listener);
	}

	private CompletionStage<Map<String, Throwable>> activate(Collection<ProcessRecord> records, StartFunction start,
			Options options, BatchListener<Throwable> listener) {
		// Start the processes in groups by the source of their state, so that no process
		// waits for the store or for replicated state that it does not use
		Map<StateLocation, List<ProcessRecord>> parts = new EnumMap<>(StateLocation.class);
		records.forEach(
				(record) -> parts.computeIfAbsent(stateLocationOf(record), (home) -> new ArrayList<>()).add(record));
		if (parts.isEmpty()) {
			return run(records, start, options, listener);
		}
		return parts.entrySet()
			.stream()
			.map((part) -> run(part.getValue(), (activations, each) -> start(part.getKey(), activations, start, each),
					options, listener))
			.reduce((some, others) -> some.thenCombine(others, Activator::merge))
			.orElseThrow();
	}

	private StateLocation stateLocationOf(ProcessRecord record) {
		String type = record.spec().type();
		if (this.stored.isStored(type)) {
			return StateLocation.STORE;
		}
		return this.replicated.isReplicated(type) ? StateLocation.REGISTER : StateLocation.DIRECTORY;
	}

	private CompletionStage<Map<String, Throwable>> start(StateLocation home, List<Activation> activations,
			StartFunction start, BatchListener<Throwable> listener) {
		return switch (home) {
			case DIRECTORY -> this.arrivals.start(activations, start, listener);
			case REGISTER -> this.arrivals.start(activations,
					(portion, each) -> this.replicated.acquireAndStart(portion, start, each), listener);
			case STORE -> startStoredInBatches(activations, start, listener);
		};
	}

	private static Map<String, Throwable> merge(Map<String, Throwable> some, Map<String, Throwable> others) {
		Map<String, Throwable> failures = new HashMap<>(some);
		failures.putAll(others);
		return failures;
	}

	private CompletionStage<Map<String, Throwable>> run(Collection<ProcessRecord> records, StartFunction start,
			Options options, BatchListener<Throwable> listener) {
		int generation = this.directory.generation();
		Map<String, ProcessRecord> wanted = new LinkedHashMap<>();
		Map<String, Throwable> failures = new HashMap<>();
		List<Activation> activations = new ArrayList<>(records.size());
		Map<String, HubNode> previousNodes = new HashMap<>();
		for (ProcessRecord record : records) {
			ProcessType type = this.context.types().get(record.spec().type());
			if (type == null) {
				failures.put(record.process(), unknownType(record));
			}
			else if (isOutdated(record)) {
				// Do not start an outdated assignment, but add it to the registry.
				// isOutdated() also rejects a replica while this node hosts another
				// instance of the same process, and that replica can start once the other
				// instance has left
				this.registry.apply(RegistryChange.of(record));
				listener.finished(record.process(), null);
			}
			else {
				wanted.put(record.id(), record);
				activations.add(this.replicas.activation(record, type, record.handover())
					.withCause(options.why())
					.withPreviousNode(previousNode(record, options, previousNodes)));
			}
		}
		failures.forEach(listener::finished);
		return new Starts(wanted.values(), options, generation, failures, listener).run((each) -> activations.isEmpty()
				? CompletableFuture.completedStage(Map.of()) : start.start(activations, each));
	}

	private @Nullable HubNode previousNode(ProcessRecord record, Options options, Map<String, HubNode> cache) {
		String node = options.from().of(record);
		return (node != null && !node.equals(record.node())) ? cache.computeIfAbsent(node, this.events::findNode)
				: null;
	}

	/**
	 * Start stored processes in batches, each as soon as the store has returned its
	 * state.
	 */
	private CompletionStage<Map<String, Throwable>> startStoredInBatches(List<Activation> activations,
			StartFunction start, BatchListener<Throwable> listener) {

		Map<String, Throwable> failures = new ConcurrentHashMap<>();
		List<CompletableFuture<?>> batches = new ArrayList<>();
		for (int from = 0; from < activations.size(); from += StoredProcesses.BATCH) {
			List<Activation> batch = activations.subList(from,
					Math.min(from + StoredProcesses.BATCH, activations.size()));
			batches.add(startStored(batch, start, listener).thenAccept(failures::putAll).toCompletableFuture());
		}
		return CompletableFuture.allOf(batches.toArray(CompletableFuture[]::new)).thenApply((all) -> failures);
	}

	private CompletionStage<Map<String, Throwable>> startStored(List<Activation> activations, StartFunction start,
			BatchListener<Throwable> listener) {
		// Do not load the state from the store for an instance that is already running
		// and continues under the new assignment, because it keeps its current state
		Map<Boolean, List<Activation>> current = activations.stream()
			.collect(Collectors.partitioningBy(
					(each) -> InstanceCheck.isContinued(this.supervisor.assignment(each.spec().id()), each.token())
							&& !this.supervisor.isSuspended(each.spec().id(), each.replica().number())));
		Function<List<Activation>, CompletionStage<Map<String, Throwable>>> startAny = (ready) -> ready.isEmpty()
				? CompletableFuture.completedStage(Map.of()) : start.start(ready, listener);
		return this.stored.takeAndStart(current.getOrDefault(false, List.of()), (ready) -> {
			ready.failures().forEach(listener::finished);
			return startAny.apply(ready.activations()).thenApply((failed) -> merge(failed, ready.failures()));
		})
			.thenCombine(startAny.apply(current.getOrDefault(true, List.of())),
					(groups, failed) -> groups.stream().reduce(failed, Activator::merge));
	}

	/**
	 * Return the ids of the processes that have started without their previous state.
	 */
	private Set<String> withoutState(List<ProcessRecord> started) {
		return started.stream()
			.filter((record) -> record.replicaNumber() == 0 && this.supervisor.lacksState(record.id()))
			.map(ProcessRecord::id)
			.collect(Collectors.toSet());
	}

	private static Supplier<List<String>> ids(Collection<ProcessRecord> records) {
		return () -> records.stream().map(ProcessRecord::process).toList();
	}

	/**
	 * Return whether any of these processes has a missing or misplaced replica, which
	 * this node must reconcile now that it runs the first instance.
	 */
	private boolean isAnyUnsettled(List<ProcessRecord> assigned) {
		Cluster cluster = this.nodes.cluster();
		return assigned.stream().anyMatch((record) -> this.replicas.isUnsettled(cluster, record));
	}

	/**
	 * Return whether the existing instance on this node continues under the given
	 * assignment, instead of being replaced.
	 */
	private boolean isContinued(ProcessRecord record) {
		return InstanceCheck.isContinued(this.supervisor.assignment(record.process()), record);
	}

	private UnknownProcessTypeException unknownType(ProcessRecord record) {
		return new UnknownProcessTypeException(this.context.hubId(), record.process(),
				"Node %s has no process type '%s' in hub '%s', but process '%s' needs it".formatted(this.context.node(),
						record.spec().type(), this.context.hubId(), record.process()));
	}

	private boolean isOutdated(ProcessRecord record) {
		ProcessRecord here = this.registry.on(record.node(), record.process());
		if (here != null && here.replicaNumber() != record.replicaNumber() && record.replicaNumber() > 0
				&& (here.replicaNumber() == 0 || here.epoch() > record.epoch())) {
			// Treat this replica as outdated, because this node already has the first
			// instance or a newer replica. This happens when two nodes with different
			// views of the cluster each assign an instance to this node
			return true;
		}
		ProcessRecord known = this.registry.get(record.id());
		if (known != null) {
			boolean permanentlyFailed = known.state() == ProcessState.FAILED && known.revision() > record.revision();
			return known.epoch() > record.epoch() || permanentlyFailed;
		}
		return this.registry.isRemovedAfter(record.id(), record.epoch());
	}

	/**
	 * Return whether a process received a newer assignment to this node while it was
	 * starting, and does not run under that assignment yet. The reconciler must then run
	 * again, because it skips processes that are marked as busy.
	 */
	private boolean isReassigned(ProcessRecord record) {
		String local = this.context.node().id();
		ProcessRecord known = this.registry.on(local, record.process());
		return known != null && known.epoch() > record.epoch()
				&& InstanceCheck.of(this.supervisor.assignment(record.process()), known, local).isBehind();
	}

	private void stopOutdated(Collection<ProcessRecord> records) {
		Map<String, Long> outdated = new HashMap<>();
		for (ProcessRecord record : records) {
			if (isOutdated(record)) {
				outdated.put(record.process(), record.epoch());
			}
		}
		if (!outdated.isEmpty()) {
			this.supervisor.stop(outdated, StopReason.FENCED);
		}
	}

	/**
	 * Remove the handover state (the state that a new instance starts with) of processes
	 * from the directory, once their new instances have run for the retention period.
	 */
	private void discardHandoverAfter(Duration retention, Collection<ProcessRecord> records) {
		Map<String, Long> waiting = new HashMap<>();
		for (ProcessRecord record : records) {
			if (record.handover() != null) {
				waiting.put(record.process(), record.epoch());
			}
		}
		if (retention.isZero() || waiting.isEmpty()) {
			discardHandover(waiting);
		}
		else {
			this.context.later(retention, () -> discardHandover(waiting));
		}
	}

	private void discardHandover(Map<String, Long> waiting) {
		waiting.forEach((id, epoch) -> {
			if (this.supervisor.isUp(id, epoch)) {
				this.reports.settled(id, epoch);
			}
		});
	}

	/**
	 * The starts of one batch. Each group of processes is announced as soon as it has
	 * started, so a start that hangs delays no other process.
	 */
	private final class Starts {

		private final Map<String, List<ProcessRecord>> assigned = new LinkedHashMap<>();

		/**
		 * The records that get a new instance, by record id. The other instances were
		 * already running, and only get a new assignment.
		 */
		private final Map<String, ProcessRecord> fresh = new LinkedHashMap<>();

		private final Set<String> announced = ConcurrentHashMap.newKeySet();

		private final Options options;

		/**
		 * The value of {@code DirectoryClient.generation()} when the starts began.
		 * Nothing is announced if this node has rejoined after a network partition since
		 * then.
		 */
		private final int generation;

		private final Map<String, Throwable> failures;

		private final BatchListener<Throwable> listener;

		private final StartReport report;

		private final CompletableFuture<Map<String, Throwable>> result = new CompletableFuture<>();

		Starts(Collection<ProcessRecord> records, Options options, int generation, Map<String, Throwable> failures,
				BatchListener<Throwable> listener) {
			records.forEach((record) -> this.assigned.computeIfAbsent(record.process(), (id) -> new ArrayList<>(1))
				.add(record));
			this.options = options;
			this.generation = generation;
			this.failures = failures;
			this.listener = listener;
			this.report = new StartReport(Activator.this.events, options.cause());
			this.report.add(List.of(), failures);
		}

		CompletionStage<Map<String, Throwable>> run(
				Function<BatchListener<Throwable>, CompletionStage<Map<String, Throwable>>> start) {
			List<ProcessRecord> records = recordsOf(this.assigned.keySet());
			Activator.this.busy.mark(records.stream().map(ProcessRecord::id).toList());
			List<ProcessRecord> continued = new ArrayList<>();
			for (ProcessRecord record : records) {
				if (isContinued(record)) {
					continued.add(record);
				}
				else {
					this.fresh.put(record.id(), record);
					Activator.this.registry.apply(RegistryChange.of(record));
				}
			}
			if (this.options.cause() != StartCause.REQUESTED && !this.fresh.isEmpty()) {
				Activator.this.events.starting(this.options.cause(), ids(this.fresh.values()));
			}
			Cancellable late = Activator.this.context.later(MAX_ANNOUNCEMENT_DELAY, () -> {
				announce(records, Map.of(), Set.of());
				this.report.release();
			});
			this.result.thenRun(late::cancel);
			CompletionGroups.<Throwable>run(Activator.this.context, this.assigned.keySet(), (each) -> {
				CompletionStage<Map<String, Throwable>> started = start.apply(each);
				// Update these registry entries after the start, or a passive replica
				// that is being promoted would receive messages before it is active
				continued.forEach((record) -> Activator.this.registry.apply(RegistryChange.of(record)));
				return started;
			}, this::finish);
			return this.result;
		}

		private List<ProcessRecord> recordsOf(Set<String> processes) {
			return processes.stream().flatMap((id) -> this.assigned.getOrDefault(id, List.of()).stream()).toList();
		}

		private CompletionStage<Void> finish(CompletionGroups.Group<Throwable> group) {
			List<ProcessRecord> records = recordsOf(group.ids());
			List<ProcessRecord> created = records.stream()
				.filter((record) -> this.fresh.containsKey(record.id()))
				.toList();
			this.report.add(created, group.results());
			this.failures.putAll(group.results());
			Map<String, Throwable> unreadable = UnreadableStateException.filter(group.results());
			if (this.options.isNew()) {
				// Do not report a failed start if this node cannot deserialize the state,
				// which is typically that of a passivated process. The process is
				// redirected below to a node that may be able to read it
				this.failures.keySet().removeAll(unreadable.keySet());
			}
			// Notify the caller first, so that the caller does not wait for the
			// announcement and the cleanup below
			group.ids().forEach((id) -> this.listener.finished(id, this.failures.get(id)));
			if (group.last()) {
				this.report.release();
				this.result.complete(this.failures);
			}
			boolean takenOver = this.options.cause() == StartCause.TAKEN_OVER;
			announce(records, group.results(), takenOver ? withoutState(created) : Set.of());
			discardHandoverAfter(this.options.retention(), records);
			stopOutdated(records);
			if (takenOver || this.options.isNew()) {
				Activator.this.redirector.redirect(records, unreadable);
			}
			if (this.options.cause() != StartCause.REQUESTED && isAnyUnsettled(records)) {
				Activator.this.trigger.reconcileNow();
			}
			if (records.stream().anyMatch(Activator.this::isReassigned)) {
				Activator.this.trigger.sweep();
			}
			return CompletableFuture.completedStage(null);
		}

		/**
		 * Announce the new location of processes to the other nodes, and remove their
		 * busy marks. A process that was announced while it was still starting is
		 * announced again only if it has lost its state.
		 */
		private void announce(List<ProcessRecord> records, Map<String, Throwable> failed, Set<String> withoutState) {
			List<RegistryChange> changes = new ArrayList<>(records.size());
			for (ProcessRecord record : records) {
				boolean first = this.announced.add(record.id());
				if (first) {
					Activator.this.busy.unmark(List.of(record.id()));
				}
				if ((first || withoutState.contains(record.id())) && !failed.containsKey(record.process())) {
					changes.add(RegistryChange.of(record));
				}
			}
			if (Activator.this.directory.isCurrent(this.generation)) {
				Activator.this.synchronizer.publish(changes, withoutState);
			}
		}

	}

	/**
	 * The circumstances of an activation.
	 *
	 * @param cause the cause that is reported to hooks
	 * @param why the cause that is reported to the instances
	 * @param retention how long the directory keeps the handover state after a start
	 * @param from the nodes that the processes come from
	 */
	private record Options(StartCause cause, ProcessStart why, Duration retention, PreviousNodes from) {

		boolean isNew() {
			return this.why == ProcessStart.CREATED || this.why == ProcessStart.WOKEN;
		}

	}

	/**
	 * The source from which an instance loads its state.
	 */
	private enum StateLocation {

		DIRECTORY, REGISTER, STORE

	}

}
