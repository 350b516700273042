/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessError;
import io.processhub.StopResult;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.database.BatchSender;
import io.processhub.engine.database.RequestKind;
import io.processhub.engine.support.HubContext;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.ProcessStore;
import io.processhub.store.RemoveRequest;
import io.processhub.store.SleepRequest;
import io.processhub.store.StoredProcess;
import io.processhub.store.StoredState;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.Backoff;

/**
 * Manages passivated processes, which have been idle for a while and exist only in the
 * store. An on-demand type without an idle timeout can have such processes too, because
 * an earlier version of the application may have passivated them. Any stored type can
 * have {@linkplain UnlistedRows unlisted} processes.
 */
public final class PassivatedProcesses {

	/**
	 * The delay before the next attempt to activate a process that failed to start for a
	 * due reminder.
	 */
	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofSeconds(10));

	/**
	 * The delay before the next attempt to activate a process whose node had no room.
	 */
	private static final Duration NO_ROOM_DELAY = Duration.ofSeconds(1);

	/**
	 * The total size of specs from which the store may return fewer due processes than it
	 * was asked for.
	 */
	private static final int LARGE_SPECS = 1 << 20;

	private final HubContext context;

	private final Map<String, ProcessType> types;

	private final StoreRequests store;

	private final StoredSpecSerializer specs;

	private final BatchSender<String, StoredProcess> lookups;

	private final boolean used;

	/**
	 * The processes that are being activated and have not started yet.
	 */
	private final Map<String, PendingActivation> activating = new ConcurrentHashMap<>();

	public PassivatedProcesses(HubContext context, Map<String, ProcessType> types, StoreRequests store) {
		this.context = context;
		this.types = types;
		this.store = store;
		this.specs = new StoredSpecSerializer(types);
		this.lookups = store.combiningSender(RequestKind.READ, (id) -> id, StoredProcess::id);
		this.used = store.isUsed() && types.values().stream().anyMatch(PassivatedProcesses::isStoredOnDemand);
	}

	private static boolean isStoredOnDemand(ProcessType type) {
		return type.isStored() && type.onDemand() != null;
	}

	/**
	 * Return whether any process type can have passivated processes in the store.
	 */
	public boolean isEnabled() {
		return this.store.isUsed();
	}

	/**
	 * Return whether any passivated process can be activated by its reminders.
	 */
	public boolean hasOnDemandTypes() {
		return this.used;
	}

	/**
	 * Return the names of the types that make this node eligible to poll for due rows. A
	 * node with on-demand types cannot leave their reminders to a node without them.
	 */
	public List<String> types() {
		return this.types.values()
			.stream()
			.filter((type) -> this.used ? isStoredOnDemand(type) : type.isStored())
			.map(ProcessType::name)
			.toList();
	}

	private boolean mayPassivate(String id) {
		return this.types.values().stream().anyMatch((type) -> type.isStored() && type.idle(id) != null);
	}

	private boolean mayBePassivated(String id) {
		ProcessType type = this.used ? OnDemand.find(this.types.values(), id) : null;
		return (type != null && type.isStored()) || (this.used && mayPassivate(id));
	}

	/**
	 * Passivate processes whose final state has been saved, except those whose rows are
	 * locked.
	 * @return completes with the ids of the passivated processes; fails if the store does
	 * not respond, in which case some of them may have been passivated
	 */
	public CompletionStage<Set<String>> passivate(List<SleepRequest> requests) {
		return this.store.skippingLocked(requests, this::passivate).thenApply(HashSet::new);
	}

	private List<String> passivate(ProcessStore store, List<SleepRequest> requests) {
		List<Boolean> passivated = store.sleep(this.context.hubId(),
				requests.stream()
					.map((each) -> new SleepRequest(each.id(), each.epoch(), each.wakeAt(),
							this.store.saves().base(each.id(), each.epoch())))
					.toList());
		return IntStream.range(0, requests.size())
			.filter(passivated::get)
			.mapToObj((i) -> requests.get(i).id())
			.toList();
	}

	/**
	 * Delete the rows of passivated processes that have nothing to remember, unless they
	 * have requests or have been activated since. No tombstone remains, because the
	 * processes have not been stopped. A row that cannot be deleted does no harm, so
	 * there is no retry.
	 */
	public CompletionStage<?> forget(List<ProcessRecord> records) {
		return this.store.skippingLocked(records, (store, some) -> {
			Set<String> kept = store.messages()
				.findWithRequests(this.context.hubId(), some.stream().map(ProcessRecord::id).toList());
			store.remove(this.context.hubId(),
					some.stream()
						.filter((record) -> !kept.contains(record.id()))
						.map((record) -> new RemoveRequest(record.id(), record.incarnation(), record.epoch(), 0))
						.toList());
			return List.of();
		}).exceptionally((failure) -> List.of());
	}

	/**
	 * Return the specs of those of the given on-demand processes that are passivated, but
	 * not unlisted.
	 */
	public CompletionStage<List<StoredSpec>> find(Collection<String> ids) {
		return lookUp(ids.stream().filter(this::mayBePassivated).toList())
			.thenApply((rows) -> read(rows.stream().filter((row) -> !UnlistedRows.isUnlisted(row)).toList()));
	}

	/**
	 * Return the specs with which a message starts the given on-demand processes, for
	 * those that are passivated or unlisted.
	 */
	public CompletionStage<List<StoredSpec>> findForMessages(Collection<String> ids) {
		return lookUp(ids.stream().filter(this::mayBePassivated).toList()).thenApply(this::read);
	}

	/**
	 * Return the ids of those of the given processes that have a row. A process is
	 * included even if this node would not passivate it, because another version of the
	 * application may have done so, or its directory record may have been lost.
	 */
	public CompletionStage<List<String>> findIds(List<StoredSpec> specs) {
		List<String> wanted = specs.stream().filter(this::mayHaveRow).map(StoredSpec::id).toList();
		String hub = this.context.hubId();
		return this.store.retryForCaller(RequestKind.READ, wanted, (store, some) -> {
			Set<String> found = new HashSet<>(store.runningEpochs(hub, some).keySet());
			store.asleep(hub, some).forEach((process) -> found.add(process.id()));
			return List.copyOf(found);
		});
	}

	private boolean mayHaveRow(StoredSpec spec) {
		ProcessType type = this.types.get(spec.type());
		return this.store.isUsed() && ((type != null && type.isStored()) || mayBePassivated(spec.id()));
	}

	CompletionStage<List<StoredProcess>> lookUp(List<String> ids) {
		return this.store.retryForCaller(this.lookups, ids, (store, some) -> store.asleep(this.context.hubId(), some),
				(part) -> CompletableFuture.completedStage(part.results()));
	}

	/**
	 * Return whether a process has a row in the store, whether it is currently active or
	 * passivated.
	 * @param id the process id
	 * @return completes with the result; with {@code false}, without a query, if the
	 * process can never be passivated
	 */
	public CompletionStage<Boolean> isStored(String id) {
		List<String> wanted = mayBePassivated(id) ? List.of(id) : List.of();
		return this.store
			.retryForCaller(RequestKind.READ, wanted,
					(store, some) -> List.of(store.contains(this.context.hubId(), id)))
			.thenApply((found) -> found.contains(true));
	}

	/**
	 * Return up to {@code limit} passivated processes whose reminders are due. A process
	 * whose spec cannot be read is postponed. An unlisted process is removed instead,
	 * because it is due at the end of its retention.
	 * @return completes with the processes; fails if the store does not respond
	 */
	public CompletionStage<Slice<Due>> due(int limit) {
		Instant now = now();
		return this.store.attempt((store) -> store.due(this.context.hubId(), now, limit)).thenApply((processes) -> {
			List<Due> due = new ArrayList<>();
			List<SleepRequest> postponed = new ArrayList<>();
			processes.forEach((process) -> {
				if (UnlistedRows.isUnlisted(process)) {
					// A removal that fails must not block the other due processes
					postponed.add(new SleepRequest(process.id(), process.epoch(), retryTime()));
					return;
				}
				try {
					due.add(new Due(this.specs.read(process.id(), process.spec()), process.epoch()));
				}
				catch (RuntimeException ex) {
					this.store.projected().warnSkipped(process.id(), "spec", ex);
					postponed.add(new SleepRequest(process.id(), process.epoch(), retryTime()));
				}
			});
			passivate(postponed).whenComplete(
					(done, failure) -> removeUnlisted(processes.stream().filter(UnlistedRows::isUnlisted).toList()));
			long bytes = processes.stream().mapToLong((process) -> process.spec().length).sum();
			return new Slice<>(due, processes.size() == limit || bytes >= LARGE_SPECS);
		});
	}

	/**
	 * Remove the rows of unlisted processes. A process that has been started again has
	 * another incarnation, and is not affected.
	 */
	CompletionStage<List<ProcessError>> removeUnlisted(List<StoredProcess> rows) {
		return rows.isEmpty() ? CompletableFuture.completedStage(List.of()) : this.store.remover()
			.remove(rows.stream().map((row) -> new RemoveRequest(row.id(), row.incarnation(), 0, 0)).toList());
	}

	/**
	 * Postpone the activation of processes that could not be activated, so that they do
	 * not block other due processes. Their reminders keep their due times.
	 * @param withoutRoom the ids of those that were refused only for lack of room
	 */
	public CompletionStage<?> postpone(List<Due> processes, Set<String> withoutRoom) {
		Instant soon = now().plus(NO_ROOM_DELAY);
		Instant later = retryTime();
		List<SleepRequest> requests = processes.stream()
			.map((process) -> new SleepRequest(process.spec().id(), process.epoch(),
					withoutRoom.contains(process.spec().id()) ? soon : later))
			.toList();
		return passivate(requests);
	}

	/**
	 * Mark the row of a process as passivated again after an aborted activation. Called
	 * if the process was stopped or reassigned while this node was claiming the row.
	 */
	void passivateUnwanted(Activation activation, StoredState state) {
		if (activation.type().idle(activation.spec().id()) != null) {
			SleepRequest request = new SleepRequest(activation.spec().id(), activation.epoch(),
					SnapshotFormat.fromColumns(state).wakeAt());
			this.store.retryUntilDone(List.of(request), this::passivate);
		}
	}

	private List<StoredSpec> read(List<StoredProcess> processes) {
		return processes.stream().map((process) -> this.specs.read(process.id(), process.spec())).toList();
	}

	/**
	 * Remove those of the given processes that are passivated or unlisted.
	 * @return completes with the removed processes, and an error for each failed
	 * projection
	 */
	public CompletionStage<StopResult> remove(List<String> wanted) {
		if (this.store.projected().isUsed()) {
			return this.store.remover().removeIf(wanted, (process, passivated) -> passivated);
		}
		return this.store
			.retryForCaller(RequestKind.CONDITIONAL_WRITE, wanted,
					(store, some) -> store.removeAsleep(this.context.hubId(), some))
			.whenComplete((removed,
					failure) -> this.store.projected().listener().afterRemoval((failure == null) ? removed : wanted))
			.thenApply((removed) -> new StopResult(this.context.hubId(), Set.copyOf(removed), List.of()));
	}

	/**
	 * Record that a process is being activated, so that it can be passivated again if it
	 * fails to start.
	 * @return {@code false} if the process is never passivated
	 */
	boolean activationBegan(Activation activation, StoredState state) {
		String id = activation.spec().id();
		boolean asleep = activation.type().idle(id) != null;
		if (asleep) {
			this.activating.put(id,
					new PendingActivation(activation.epoch(), SnapshotFormat.fromColumns(state).wakeAt()));
		}
		return asleep;
	}

	/**
	 * Record that processes have started, so that {@link #passivateAgain} no longer
	 * applies to them.
	 */
	void started(Collection<String> ids) {
		if (!this.activating.isEmpty()) {
			this.activating.keySet().removeAll(Set.copyOf(ids));
		}
	}

	/**
	 * Mark processes as passivated again after their activation has failed. A due
	 * reminder is postponed by {@link #BACKOFF}. Processes that were not being activated
	 * are ignored.
	 * @param timedOut whether the start of a process has timed out. Such a process may
	 * have run and set a reminder, so it is activated once more
	 */
	CompletionStage<?> passivateAgain(Collection<ProcessRecord> records, Predicate<String> timedOut) {
		List<SleepRequest> requests = new ArrayList<>();
		Instant later = retryTime();
		records.forEach((record) -> {
			PendingActivation before = this.activating.remove(record.id());
			if (before != null && before.epoch() == record.epoch()) {
				Instant due = before.wakeAt();
				requests.add(new SleepRequest(record.id(), record.epoch(),
						(timedOut.test(record.id()) || (due != null && due.isBefore(later))) ? later : due));
			}
		});
		return this.store.retryUntilDone(requests, this::passivate);
	}

	/**
	 * Passivate processes whose start has timed out, and find those that have saved a
	 * state nevertheless. The rows are passivated first, so that no save can follow the
	 * check.
	 * @return the processes that may have a state
	 */
	CompletionStage<List<ProcessRecord>> passivateSaved(List<ProcessRecord> records) {
		String hub = this.context.hubId();
		return this.store.retryUntilDone(records, (store, some) -> {
			// Activate them once more, because their state may have reminders
			store.sleep(hub,
					some.stream()
						.map((record) -> new SleepRequest(record.id(), record.epoch(),
								mayPassivate(record.id()) ? now().plus(BACKOFF.maxDelay()) : null))
						.toList());
			return some.stream().filter((record) -> TombstonedRows.mayHaveState(store, hub, record)).toList();
		});
	}

	private Instant now() {
		return Instant.ofEpochMilli(this.context.scheduler().sharedTimeMillis());
	}

	private Instant retryTime() {
		return now().plus(this.context.delay(BACKOFF));
	}

	/**
	 * A passivated process whose reminder is due.
	 *
	 * @param spec the spec of the process
	 * @param epoch the epoch of its row
	 */
	public record Due(StoredSpec spec, long epoch) {
	}

	/**
	 * An activation in progress, with the time at which the next reminder of the process
	 * is due.
	 */
	private record PendingActivation(long epoch, @Nullable Instant wakeAt) {
	}

}
