/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ObjLongConsumer;

import org.jspecify.annotations.Nullable;

import io.processhub.directory.ProcessRecord;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.registry.Registry;
import io.processhub.store.EntryVersion;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.Backoff;

/**
 * Stops <em>superseded</em> instances: those on this node whose row in the store now
 * belongs to another node or has been removed. A node on the other side of a network
 * partition can take a row, or stop its process. If that node ends before the partition
 * heals, this node is never notified.
 * <p>
 * A superseded instance would find out at its next save or ownership check, both of which
 * fail. Until then, it would serve {@code readOnly} calls from stale state and miss the
 * reminders that the other node has saved. The same check finds the rows that have
 * {@linkplain LostCommits lost commits}.
 */
public final class SupersededInstances {

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofSeconds(1));

	/**
	 * The time that a regular stop gets to reach this node after it has removed the row.
	 */
	private static final Duration STOP_GRACE_PERIOD = Duration.ofSeconds(2);

	private final HubContext context;

	private final Registry registry;

	private final ProcessSupervisor supervisor;

	private final BusyIds busy;

	private final StoreRequests store;

	private final ObjLongConsumer<String> fence;

	private final LostCommits lostCommits;

	private final CoalescingTask checks;

	private final Set<String> pending = ConcurrentHashMap.newKeySet();

	/**
	 * Create a new {@code SupersededInstances}.
	 * @param fence stops the instance with the given process id and epoch, so that the
	 * process restarts from its row, or ends if the row has a tombstone
	 */
	public SupersededInstances(HubContext context, Registry registry, ProcessSupervisor supervisor, BusyIds busy,
			StoreRequests store, LostCommits lostCommits, ObjLongConsumer<String> fence) {
		this.lostCommits = lostCommits;
		this.context = context;
		this.registry = registry;
		this.supervisor = supervisor;
		this.busy = busy;
		this.store = store;
		this.fence = fence;
		this.checks = new CoalescingTask(context.background(), "Check of the rows of hub '" + context.hubId() + "'",
				this::checkBatch);
	}

	/**
	 * Check all stored processes on this node.
	 */
	public void checkAll() {
		this.registry.onNode(this.context.node().id()).forEach(this::check);
	}

	/**
	 * Check the row of a process on this node if its epoch has risen while its assignment
	 * has stayed the same. That means that the other side of a network partition has also
	 * assigned the process, and may have taken the row.
	 * @param before the former record of the process
	 * @param after its present record
	 */
	public void registryChanged(@Nullable ProcessRecord before, @Nullable ProcessRecord after) {
		if (before != null && after != null && after.token() == before.token() && after.epoch() > before.epoch()
				&& after.node().equals(this.context.node().id())) {
			check(after);
		}
	}

	private void check(ProcessRecord record) {
		ProcessType type = this.context.types().get(record.spec().type());
		if (type != null && type.isStored() && record.replicaNumber() == 0 && this.store.isUsed()) {
			check(List.of(record.id()));
		}
	}

	private void check(Collection<String> ids) {
		this.pending.addAll(ids);
		this.checks.trigger();
	}

	private CompletionStage<?> checkBatch() {
		Map<String, Long> taken = new HashMap<>();
		Map<String, Long> assigned = new HashMap<>();
		Map<String, Long> bases = new HashMap<>();
		Iterator<String> ids = this.pending.iterator();
		while (ids.hasNext() && taken.size() < StoredProcesses.BATCH) {
			String id = ids.next();
			ids.remove();
			long epoch = this.supervisor.initialEpoch(id);
			if (epoch != 0) {
				taken.put(id, epoch);
				bases.put(id, this.lostCommits.base(id, epoch));
				ProcessRecord record = this.registry.on(this.context.node().id(), id);
				assigned.put(id, (record != null) ? record.epoch() : epoch);
			}
		}
		if (taken.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		return this.store.attempt((store) -> store.versions(this.context.hubId(), taken.keySet()))
			.thenAccept((rows) -> taken.forEach((id, epoch) -> {
				if (!this.lostCommits.stopIfBehind(id, epoch, Objects.requireNonNull(bases.get(id)), rows.get(id))) {
					compare(id, epoch, assigned.getOrDefault(id, epoch), rows.get(id));
				}
			}))
			.exceptionallyCompose((failure) -> {
				this.pending.addAll(taken.keySet());
				return this.context.retry(BACKOFF, () -> CompletableFuture.completedStage(null));
			})
			.thenRun(this.checks::trigger);
	}

	private void compare(String id, long takenEpoch, long assignedEpoch, @Nullable EntryVersion row) {
		if (row == null || row.status() == EntryVersion.Status.REMOVED) {
			this.context.later(STOP_GRACE_PERIOD, () -> {
				if (this.registry.on(this.context.node().id(), id) != null) {
					stop(id, takenEpoch);
				}
			});
		}
		else if (row.epoch() > takenEpoch) {
			stop(id, takenEpoch);
		}
		else {
			this.supervisor.rowConfirmed(id, row.epoch(), assignedEpoch);
		}
	}

	private void stop(String id, long takenEpoch) {
		if (this.supervisor.initialEpoch(id) != takenEpoch) {
			return;
		}
		if (this.busy.contains(id)) {
			// Do not stop the instance yet. During a migration, the target node becomes
			// the owner of the database row while the instance still runs here, so check
			// again later
			this.context.retryLater(BACKOFF, () -> check(List.of(id)));
		}
		else {
			this.fence.accept(id, this.supervisor.epoch(id));
		}
	}

}
