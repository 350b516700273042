/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.control;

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
import java.util.function.Consumer;
import java.util.stream.Collectors;

import org.apache.commons.logging.Log;

import io.processhub.StopReason;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.Slots;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.lifecycle.InstanceRemoval;
import io.processhub.engine.move.MoveRollback;
import io.processhub.engine.routing.Router;
import io.processhub.engine.rows.PassivatedProcesses;
import io.processhub.engine.rows.PassivationRule;
import io.processhub.engine.rows.StoredProcesses;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.CompletionGroups;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.PeriodicTask;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.engine.writer.FailoverStateWriter;
import io.processhub.logging.EscapingLog;
import io.processhub.registry.Registry;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.SleepRequest;
import io.processhub.supervisor.CapturedState;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.Backoff;

/**
 * Passivates the processes of this node that have been idle for too long. A passivated
 * process has no instance and no directory record; only a stored process keeps its row in
 * the store, if it has anything to remember. The next message finds the process missing
 * and starts it again.
 */
public final class IdlePassivator {

	private static final Log logger = EscapingLog.of(IdlePassivator.class);

	private static final Duration MIN_INTERVAL = Duration.ofMillis(100);

	private static final Duration MAX_INTERVAL = Duration.ofSeconds(10);

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(200));

	private final HubContext context;

	private final Registry registry;

	private final Nodes nodes;

	private final BusyIds busy;

	private final ProcessSupervisor supervisor;

	private final Router router;

	private final StoredProcesses stored;

	private final FailoverStateWriter copies;

	private final MoveRollback rollback;

	private final InstanceRemoval removal;

	private final NodeReadiness readiness;

	private final PassivatedProcesses sleeping;

	private final Duration interval;

	private final boolean enabled;

	private final Map<String, PassivationQueue> queues = new LinkedHashMap<>();

	public IdlePassivator(HubContext context, Registry registry, Nodes nodes, BusyIds busy,
			ProcessSupervisor supervisor, Router router, StoredProcesses stored, FailoverStateWriter copies,
			MoveRollback rollback, InstanceRemoval removal, NodeReadiness readiness, PassivatedProcesses sleeping) {
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.busy = busy;
		this.supervisor = supervisor;
		this.router = router;
		this.stored = stored;
		this.copies = copies;
		this.rollback = rollback;
		this.removal = removal;
		this.readiness = readiness;
		this.sleeping = sleeping;
		Duration shortest = context.types()
			.values()
			.stream()
			.map(ProcessType::onDemand)
			.filter(Objects::nonNull)
			.map(OnDemand::idle)
			.filter(Objects::nonNull)
			.min(Duration::compareTo)
			.orElse(null);
		context.types().keySet().stream().sorted().forEach((type) -> this.queues.put(type, new PassivationQueue()));
		this.enabled = shortest != null;
		this.interval = (shortest != null) ? clamp(MIN_INTERVAL, shortest.dividedBy(4), MAX_INTERVAL) : MAX_INTERVAL;
	}

	private static Duration clamp(Duration least, Duration duration, Duration most) {
		return (duration.compareTo(least) < 0) ? least : (duration.compareTo(most) > 0) ? most : duration;
	}

	/**
	 * Start checking periodically for idle processes, until the hub stops.
	 */
	public void start() {
		if (this.enabled) {
			new PeriodicTask(this.context, this.readiness, "passivate idle processes", this::findIdle)
				.start(this.interval);
		}
	}

	private CompletionStage<Void> findIdle() {
		Map<String, List<String>> byType = new HashMap<>();
		Set<String> staticIds = this.nodes.staticProcesses().keySet();
		for (String id : this.supervisor.idle()) {
			ProcessRecord record = this.registry.get(id);
			if (record != null && !staysActive(record.spec(), staticIds)) {
				byType.computeIfAbsent(record.spec().type(), (type) -> new ArrayList<>()).add(id);
			}
		}
		this.queues.forEach((type, queue) -> {
			queue.replace(byType.getOrDefault(type, List.of()));
			passivateNext(queue);
		});
		return CompletableFuture.completedStage(null);
	}

	/**
	 * Return whether the default idle time spares a process for a reason that its
	 * instance does not know: the process is static, or has received metadata since its
	 * start.
	 */
	private boolean staysActive(StoredSpec spec, Set<String> staticIds) {
		ProcessType type = this.context.types().get(spec.type());
		OnDemand onDemand = (type != null) ? type.onDemand() : null;
		return onDemand != null
				&& (onDemand.keepsActive(spec) || (onDemand.idleByDefault() && staticIds.contains(spec.id())));
	}

	/**
	 * Passivate batches until the queue is empty. If a batch is held up, the next round
	 * continues with the places that are free.
	 */
	private void passivateNext(PassivationQueue queue) {
		List<String> ids = isAbleToPassivate() ? queue.take() : List.of();
		if (!ids.isEmpty()) {
			passivateBatch(ids, (id) -> queue.release(), () -> passivateNext(queue));
		}
	}

	boolean isAbleToPassivate() {
		return this.readiness.mayAct() && this.stored.isStoreResponsive();
	}

	/**
	 * Passivate processes whose idle time has not elapsed, to free their memory.
	 * @param listener called once for each process, whether or not it was passivated
	 */
	void passivateEarly(List<String> ids, Consumer<String> listener) {
		Set<String> staticIds = this.nodes.staticProcesses().keySet();
		boolean able = isAbleToPassivate();
		List<String> batch = new ArrayList<>();
		for (String id : ids) {
			ProcessRecord record = this.registry.get(id);
			if (able && record != null && !staysActive(record.spec(), staticIds)) {
				batch.add(id);
			}
			else {
				listener.accept(id);
			}
		}
		if (!batch.isEmpty()) {
			passivateBatch(batch, listener, () -> {
			});
		}
	}

	private void passivateBatch(List<String> ids, Consumer<String> listener, Runnable whenDone) {
		BusyIds.Marks marks = this.busy.markEach(List.of());
		Set<String> unfinished = ConcurrentHashMap.newKeySet();
		unfinished.addAll(ids);
		Consumer<String> finished = (id) -> {
			marks.release(id);
			if (unfinished.remove(id)) {
				listener.accept(id);
			}
		};
		CompletableFuture.completedStage(ids)
			.thenCompose((batch) -> suspendAndPassivate(batch, marks, finished))
			.whenCompleteAsync((done, failure) -> {
				ids.forEach(finished);
				if (failure != null) {
					logger.warn("Hub '%s' could not passivate idle processes".formatted(this.context.hubId()), failure);
				}
				whenDone.run();
			}, this.context.background());
	}

	private CompletionStage<Void> suspendAndPassivate(List<String> ids, BusyIds.Marks marks,
			Consumer<String> finished) {
		String local = this.context.node().id();
		Cluster cluster = this.nodes.cluster();
		Map<String, ProcessRecord> records = new LinkedHashMap<>();
		for (String id : ids) {
			ProcessRecord record = this.registry.get(id);
			if (record != null && record.node().equals(local) && mayPassivate(cluster, record.spec().type())
					&& !this.copies.isStoreBehind(id) && marks.tryAdd(id)) {
				records.put(id, record);
			}
			else {
				finished.accept(id);
			}
		}
		return CompletionGroups.<CapturedState>run(this.context, records.keySet(),
				(listener) -> this.supervisor.suspend(records.keySet(), StopReason.MIGRATED, listener),
				(group) -> passivate(records, group.results(), finished)
					.whenComplete((done, failure) -> group.ids().forEach(finished)));
	}

	/**
	 * Return whether processes of this type may be passivated. Any node that has the type
	 * may have to reactivate them, so all those nodes must be configured to start them on
	 * demand. If this node persists the type in the store, all those nodes must do so
	 * too.
	 */
	private boolean mayPassivate(Cluster cluster, String type) {
		ProcessType known = this.context.types().get(type);
		return cluster.passivates(type) && (known == null || !cluster.isPartlyStored(known));
	}

	private CompletionStage<Void> passivate(Map<String, ProcessRecord> records, Map<String, CapturedState> suspended,
			Consumer<String> finished) {
		List<SleepRequest> stored = new ArrayList<>();
		List<ProcessRecord> stateless = new ArrayList<>();
		Map<String, CapturedState> active = new HashMap<>();
		suspended.forEach((id, process) -> {
			ProcessRecord record = records.get(id);
			if (record == null || this.supervisor.isSuspendedWithMessages(id, 0)) {
				// Resume the process instead of passivating it, because a message arrived
				// while it was being suspended
				active.put(id, process);
			}
			else if (this.stored.isStored(record.spec().type())) {
				stored.add(new SleepRequest(id, process.epoch(), process.wakeAt()));
			}
			else if (SnapshotFormat.read(process.state()).reminders().isEmpty()) {
				stateless.add(record);
			}
			else {
				// The process has set a reminder since it was found idle
				active.put(id, process);
			}
		});
		return this.sleeping.passivate(stored).exceptionally((failure) -> Set.of()).thenCompose((passivatedIds) -> {
			List<ProcessRecord> gone = new ArrayList<>(stateless);
			List<ProcessRecord> blank = new ArrayList<>();
			for (SleepRequest process : stored) {
				ProcessRecord record = records.get(process.id());
				CapturedState left = suspended.get(process.id());
				if (record != null && passivatedIds.contains(process.id())) {
					gone.add(record);
					if (left != null && PassivationRule.hasNothingToRemember(this.context, record.spec(),
							SnapshotFormat.read(left.state()))) {
						blank.add(record);
					}
				}
				else if (left != null) {
					active.put(process.id(), left);
				}
			}
			resumeHere(active);
			return removeRecords(gone, finished).thenRun(() -> this.sleeping.forget(blank));
		});
	}

	/**
	 * Remove passivated processes from the directory. Each slot (shard of the directory)
	 * is updated separately, so that a slot on an unresponsive node does not delay the
	 * others.
	 */
	private CompletionStage<Void> removeRecords(Collection<ProcessRecord> records, Consumer<String> finished) {
		return CompletableFuture.allOf(records.stream()
			.collect(Collectors.groupingBy((record) -> Slots.of(record.id())))
			.values()
			.stream()
			.map((slot) -> removeRecordsOfSlot(slot)
				.thenRun(() -> slot.forEach((record) -> finished.accept(record.id())))
				.toCompletableFuture())
			.toArray(CompletableFuture[]::new));
	}

	/**
	 * Remove the processes of one slot, retrying until it succeeds, and reroute the
	 * messages that have arrived in the meantime.
	 */
	private CompletionStage<Void> removeRecordsOfSlot(Collection<ProcessRecord> records) {
		return this.removal.abandon(records).handle((gone, failure) -> {
			if (failure != null) {
				return this.context.retry(BACKOFF, () -> removeRecordsOfSlot(records));
			}
			records.forEach((record) -> this.router.reroute(record.id()));
			return CompletableFuture.<Void>completedStage(null);
		}).thenCompose((stage) -> stage);
	}

	/**
	 * Resume processes in the background, because their rows may be locked.
	 */
	private void resumeHere(Map<String, CapturedState> active) {
		if (!active.isEmpty()) {
			this.busy.mark(active.keySet());
			this.rollback.resumeHere(active).whenComplete((done, failure) -> this.busy.unmark(active.keySet()));
		}
	}

}
