/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.writer;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessUnavailableException;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.database.StoreAccess;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Nodes;
import io.processhub.engine.writer.RowConfirmer.Confirmation;
import io.processhub.registry.Registry;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.StateSave;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.persistence.Assignment;
import io.processhub.supervisor.persistence.StateTransaction;
import io.processhub.supervisor.persistence.StateWriter;

/**
 * Decorates the {@link StoreStateWriter} for {@code when-store-fails: cluster}. While the
 * store is unavailable, snapshots are also written to the directory as <em>outage
 * copies</em>, so that replies need not wait. The store receives the newest snapshot of
 * each process when it is available again. Until then, a new instance starts from the
 * outage copy.
 */
public final class FailoverStateWriter implements StateWriter {

	/**
	 * How long requests must have been waiting for the store before it is considered
	 * unavailable.
	 */
	private static final Duration FAILOVER_LAG = Duration.ofSeconds(1);

	private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

	/**
	 * The delay before falling back to the last acknowledged state, and writing that to
	 * the store, after the store has refused a newer one.
	 */
	private static final Duration REFUSAL_DELAY = Duration.ofSeconds(1);

	private final HubContext context;

	private final Registry registry;

	private final Nodes nodes;

	private final StoreAccess store;

	private final StoreStateWriter writer;

	private final DirectoryStateWriter checkpoints;

	/**
	 * The processes whose newest state is not in the store yet.
	 */
	private final Map<String, Pending> pending = new HashMap<>();

	/**
	 * The current assignments of instances whose epoch was raised while they kept
	 * running, by process id. Outage copies may be written under these epochs.
	 * <p>
	 * An entry is added only after the store has confirmed that this node still owns the
	 * database row of the process. This proves that no node on another side of a network
	 * partition had taken over the process by then.
	 */
	private final Map<String, Assignment> renewed = new HashMap<>();

	/**
	 * The pending ownership checks that have been sent to the store but not yet to the
	 * directory.
	 */
	private final Set<Confirmation> unconfirmed = new LinkedHashSet<>();

	private boolean checkScheduled;

	public FailoverStateWriter(HubContext context, Registry registry, Nodes nodes, StoreAccess store,
			StoreStateWriter writer, DirectoryStateWriter checkpoints) {
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.store = store;
		this.writer = writer;
		this.checkpoints = checkpoints;
	}

	@Override
	public CompletionStage<Void> write(String id, Supplier<@Nullable Assignment> assignment, Snapshot state) {
		Save save = new Save(state, this.writer.nextRevision(), new CompletableFuture<>());
		Pending process;
		boolean first;
		synchronized (this) {
			Pending current = this.pending.get(id);
			first = current == null || current.hasEnded();
			process = (current == null || first) ? new Pending(id, assignment, save) : current;
			this.pending.put(id, process);
			process.add(save);
		}
		if (first) {
			write(process);
		}
		if (shouldFailOver()) {
			copy(process);
		}
		scheduleCheck();
		return save.done();
	}

	/**
	 * Confirm that an instance still owns its process, by checking the epoch in the
	 * database row. While the store is unavailable, a confirmation from the directory is
	 * accepted instead, but only if the epoch there is unchanged.
	 * @param assignment returns the assignment with which the instance claimed the row,
	 * or {@code null} once the instance has ended
	 */
	@Override
	public CompletionStage<Void> confirm(String id, Supplier<@Nullable Assignment> assignment) {
		Confirmation confirmation = new Confirmation(id, assignment, new CompletableFuture<>());

		synchronized (this) {
			this.unconfirmed.add(confirmation);
		}
		Assignment renewal = renewal(id, assignment);
		confirmation.done().whenComplete((done, refusal) -> {
			synchronized (this) {
				boolean byRow = this.unconfirmed.remove(confirmation) && refusal == null;
				if (byRow && renewal != null) {
					this.renewed.put(id, renewal);
				}
			}
		});
		this.writer.confirm(confirmation);
		if (shouldFailOver()) {
			confirmInDirectory();
		}
		scheduleCheck();
		return confirmation.done();
	}

	private void confirmInDirectory() {
		List<Confirmation> waiting;
		synchronized (this) {
			waiting = List.copyOf(this.unconfirmed);
			this.unconfirmed.clear();
		}
		for (Confirmation each : waiting) {
			this.checkpoints.confirmIfEpochUnchanged(each.id(), () -> confirmedAssignment(each.id(), each.assignment()))
				.thenRun(() -> each.done().complete(null));
		}
	}

	/**
	 * Return whether the newest state of a running process is in the directory but not in
	 * the store yet. Such a process should not move until the store has caught up.
	 */
	public synchronized boolean isStoreBehind(String id) {
		Pending process = this.pending.get(id);
		return process != null && process.lastCopied != null && !process.hasEnded();
	}

	/**
	 * Return whether the directory may hold an outage copy of the process: a state that
	 * was saved while the store was unavailable, and is newer than the database row.
	 */
	synchronized boolean isCopied(String id) {
		Pending process = this.pending.get(id);
		return process != null && process.lastCopied != null;
	}

	/**
	 * Return the state that a restarting process must continue with, if that state was
	 * acknowledged during an outage of the store and has not reached the store yet.
	 * <p>
	 * This applies only to a restart under the same assignment. The directory passes its
	 * outage copy to a new instance only when the assignment changes.
	 * @param next the activation of the next instance
	 * @return the state, or {@code null} if there is none
	 */
	public synchronized @Nullable StateSave unsavedState(Activation next) {
		Pending process = this.pending.get(next.spec().id());
		Save last = (process != null) ? process.lastAcknowledged : null;
		return (process != null && last != null && process.token == next.token())
				? new StateSave(process.id, process.epoch, last.revision(), SnapshotFormat.toColumns(last.state()),
						this.store.saves().base(process.id, process.epoch))
				: null;
	}

	private boolean isAssignedHere(Pending process) {
		ProcessRecord record = this.registry.on(this.context.node().id(), process.id);
		return process.lastCopied != null && record != null && record.token() == process.token;
	}

	@Override
	public @Nullable StateTransaction transaction() {
		StateTransaction transaction = this.writer.transaction();
		return (transaction != null) ? new GuardedTransaction(transaction) : null;
	}

	@Override
	public boolean isInTransaction() {
		return this.writer.isInTransaction();
	}

	private boolean shouldFailOver() {
		return this.store.lag().compareTo(FAILOVER_LAG) >= 0 && this.checkpoints.isAvailable()
				&& !this.nodes.cluster().others().isEmpty();
	}

	/**
	 * Schedule a periodic check for as long as writes or ownership confirmations are
	 * pending. If the check finds the store unavailable, it sends them to the directory
	 * too.
	 */
	private void scheduleCheck() {
		synchronized (this) {
			if (this.checkScheduled || (this.pending.isEmpty() && this.unconfirmed.isEmpty())) {
				return;
			}
			this.checkScheduled = true;
		}
		this.context.later(CHECK_INTERVAL, () -> {
			List<Pending> waiting;
			synchronized (this) {
				this.checkScheduled = false;
				this.pending.values().removeIf((process) -> process.hasEnded() && !isAssignedHere(process));
				this.renewed.keySet().removeIf((id) -> this.registry.on(this.context.node().id(), id) == null);
				this.unconfirmed.removeIf((each) -> each.assignment().get() == null);
				waiting = new ArrayList<>(this.pending.values());
			}
			try {
				if (shouldFailOver()) {
					waiting.forEach(this::copy);
					confirmInDirectory();
				}
			}
			finally {
				scheduleCheck();
			}
		});
	}

	/**
	 * Write the newest state of a process to the directory as an outage copy.
	 */
	private void copy(Pending process) {
		Save save;
		long epoch;
		synchronized (this) {
			save = process.newest;
			// Skip a state that is already in the directory. Also skip a state that the
			// store has accepted in the meantime, because nothing would remove its outage
			// copy from the directory later
			if (save == process.lastCopied || this.pending.get(process.id) != process) {
				return;
			}
			// Skip a snapshot with durable messages. An outage copy cannot hold them, so
			// the save would be acknowledged although they are not persisted
			if (!save.state().messages().isEmpty()) {
				return;
			}
			process.lastCopied = save;
			Assignment assignment = process.assignment.get();
			process.token = (assignment != null) ? assignment.token() : process.token;
			process.epoch = (assignment != null) ? assignment.epoch() : process.epoch;
			epoch = process.epoch;
		}
		this.checkpoints
			.saveIfEpochUnchanged(process.id, () -> confirmedAssignment(process.id, process.assignment),
					SnapshotFormat.writeOutageCopy(save.state(), epoch, save.revision(),
							this.store.saves().base(process.id, epoch)))
			.thenRun(() -> acknowledge(process, save));
	}

	/**
	 * Return the assignment whose epoch the directory must still have in order to accept
	 * an outage copy. This is the assignment with which the instance claimed its database
	 * row, or its later epoch from {@link #renewed}. If the directory accepts that epoch,
	 * no other node can have taken over the process.
	 */
	private synchronized @Nullable Assignment confirmedAssignment(String id,
			Supplier<@Nullable Assignment> assignment) {
		Assignment taken = assignment.get();
		Assignment known = this.renewed.get(id);
		return (taken != null && known != null && known.token() == taken.token() && known.epoch() > taken.epoch())
				? known : taken;
	}

	/**
	 * Return the current assignment of an instance if its epoch has changed since the
	 * instance claimed its database row, and otherwise {@code null}.
	 */
	private @Nullable Assignment renewal(String id, Supplier<@Nullable Assignment> assignment) {
		Assignment taken = assignment.get();
		ProcessRecord record = this.registry.on(this.context.node().id(), id);
		return (taken != null && record != null && record.token() == taken.token() && record.epoch() != taken.epoch())
				? new Assignment(record.epoch(), record.token(), record.replicaNumber()) : null;
	}

	/**
	 * Write the newest state of a process to the store.
	 */
	private void write(Pending process) {
		Save save;
		synchronized (this) {
			save = process.newest;
		}
		Assignment renewal = renewal(process.id, process.assignment);
		this.writer.write(process.id, process.assignment, save.state(), save.revision())
			.whenComplete((done, refusal) -> {
				if (refusal != null) {
					refuse(process, save, refusal);
					return;
				}
				synchronized (this) {
					process.lastStored = save.revision();
					if (renewal != null) {
						this.renewed.put(process.id, renewal);
					}
				}
				written(process, save);
			});
	}

	/**
	 * Handle a state that the store has refused permanently. Fail its write and all
	 * earlier pending writes of the process.
	 * <p>
	 * If the refused state was also written to the directory as an outage copy, that copy
	 * would prevent the next instance from starting. Replace it with the last
	 * acknowledged state if the store does not have that yet, and otherwise remove it.
	 */
	private void refuse(Pending process, Save save, Throwable refusal) {
		List<Save> lost;
		Save acknowledged;
		synchronized (this) {
			lost = process.takeUntil(save);
			acknowledged = process.acknowledgedButUnstored();
			if (acknowledged != null && process.newest == save) {
				process.newest = acknowledged;
			}
		}
		lost.forEach((each) -> each.done().completeExceptionally(refusal));
		if (acknowledged == null) {
			written(process, save);
			return;
		}
		copy(process);
		this.context.later(REFUSAL_DELAY, () -> write(process));
	}

	/**
	 * Finish a write that the store has accepted or refused. Remove the outage copy from
	 * the directory unless it is newer than the given state. Then write the next state of
	 * the process to the store, if there is one.
	 */
	private void written(Pending process, Save save) {
		boolean newest;
		boolean outdated;
		synchronized (this) {
			newest = process.newest == save;
			Save copy = process.lastCopied;
			outdated = copy != null && copy.revision() <= save.revision();
			if (outdated) {
				process.lastCopied = null;
			}
			else if (newest) {
				this.pending.remove(process.id, process);
			}
		}
		acknowledge(process, save);
		if (outdated) {
			// Remove the outage copy by writing null. This cannot overwrite a later copy,
			// because writes to the directory are ordered
			this.checkpoints.save(process.id, process.assignment, null).thenRun(() -> written(process, save));
		}
		else if (!newest) {
			write(process);
		}
	}

	/**
	 * Complete the writes up to the given state, which releases the replies that depend
	 * on them.
	 */
	private void acknowledge(Pending process, Save save) {
		List<Save> safe;
		synchronized (this) {
			safe = process.takeUntil(save);
			process.lastAcknowledged = safe.isEmpty() ? process.lastAcknowledged : save;
		}
		safe.forEach((each) -> each.done().complete(null));
	}

	/**
	 * A transaction that rejects writes while the directory has a newer snapshot of the
	 * process than the store.
	 */
	private final class GuardedTransaction implements StateTransaction {

		private final StateTransaction transaction;

		GuardedTransaction(StateTransaction transaction) {
			this.transaction = transaction;
		}

		@Override
		public void begin() {
			this.transaction.begin();
		}

		@Override
		public void beforeLastWrite() {
			this.transaction.beforeLastWrite();
		}

		@Override
		public void write(String id, @Nullable Assignment assignment, Snapshot state) {
			if (isStoreBehind(id)) {
				String hub = FailoverStateWriter.this.context.hubId();
				throw new ProcessUnavailableException(hub, id,
						"The store has just been unavailable and does not have the last state of process '%s' of hub '%s' yet"
							.formatted(id, hub));
			}
			this.transaction.write(id, assignment, state);
		}

		@Override
		public CompletionStage<Boolean> end() {
			return this.transaction.end();
		}

	}

	/**
	 * A process whose newest state is not in the store yet. Guarded by the lock of the
	 * enclosing writer.
	 */
	private static final class Pending {

		private final String id;

		private final Supplier<@Nullable Assignment> assignment;

		/**
		 * The writes that have not been acknowledged yet, oldest first.
		 */
		private final Deque<Save> waiting = new ArrayDeque<>();

		private Save newest;

		/**
		 * The last state that was sent to the directory as an outage copy, or
		 * {@code null} if none was sent or it has been superseded in the store.
		 */
		private @Nullable Save lastCopied;

		private @Nullable Save lastAcknowledged;

		/**
		 * The revision of the last state that the store has accepted.
		 */
		private long lastStored;

		/**
		 * The token that identifies the assignment of the instance.
		 */
		private long token;

		/**
		 * The epoch under which the last outage copy was written.
		 */
		private long epoch;

		Pending(String id, Supplier<@Nullable Assignment> assignment, Save save) {
			this.id = id;
			this.assignment = assignment;
			this.newest = save;
		}

		void add(Save save) {
			this.newest = save;
			this.waiting.add(save);
		}

		boolean hasEnded() {
			return this.assignment.get() == null;
		}

		/**
		 * Return the last acknowledged state, if the store does not have it yet.
		 */
		@Nullable Save acknowledgedButUnstored() {
			Save last = this.lastAcknowledged;
			return (last != null && last.revision() > this.lastStored) ? last : null;
		}

		List<Save> takeUntil(Save save) {
			List<Save> taken = new ArrayList<>();
			if (this.waiting.contains(save)) {
				Save next;
				do {
					next = this.waiting.remove();
					taken.add(next);
				}
				while (next != save);
			}
			return taken;
		}

	}

	/**
	 * A requested write of a state.
	 */
	private record Save(Snapshot state, long revision, CompletableFuture<Void> done) {

	}

}
