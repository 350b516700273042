/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.persistence;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessUnavailableException;
import io.processhub.StopReason;
import io.processhub.engine.persistence.RowConfirmer.Confirmation;
import io.processhub.engine.store.RequestKind;
import io.processhub.engine.store.StoreAccess;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.logging.RateLimitedLog;
import io.processhub.observation.HubMonitor;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.ProcessStore;
import io.processhub.store.StateCommit;
import io.processhub.store.StateSave;
import io.processhub.store.StoreRefusedException;
import io.processhub.store.StoreTransaction;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.persistence.Assignment;
import io.processhub.supervisor.persistence.StateTransaction;
import io.processhub.supervisor.persistence.StateWriter;
import io.processhub.time.Backoff;

/**
 * Writes the state of processes to the store, and lets the caller wait until the write is
 * committed. A limited number of writer tasks run concurrently, and each saves the queued
 * snapshots in one batch. After a failure they retry with smaller batches, so that one
 * snapshot that cannot be saved does not block the others. A snapshot that the store
 * refuses permanently is not retried.
 */
public final class StoreStateWriter implements StateWriter {

	private static final Log logger = LogFactory.getLog(StoreStateWriter.class);

	/**
	 * The number of low bits of a revision that count the writes within one millisecond.
	 */
	private static final int REVISION_BITS = 20;

	private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), 1.3, Duration.ofSeconds(2), 0.2);

	private final HubContext context;

	private final ProcessSupervisor supervisor;

	private final StoreAccess store;

	private final Fence fence;

	private final RowConfirmer confirmer;

	private final AtomicLong revisions = new AtomicLong();

	private final HubMonitor monitor;

	private final RateLimitedLog warnings;

	private final Deque<Save> waiting = new ArrayDeque<>();

	private int writers;

	private final int maxWriters;

	private final int maxBatch;

	private int batch;

	/**
	 * The number of consecutive failures.
	 */
	private int failures;

	public StoreStateWriter(HubContext context, ProcessSupervisor supervisor, StoreAccess store, Fence fence,
			HubMonitor monitor, int writers, int batchSize) {
		this.maxWriters = writers;
		this.maxBatch = batchSize;
		this.batch = batchSize;
		this.context = context;
		this.supervisor = supervisor;
		this.store = store;
		this.fence = fence;
		this.confirmer = new RowConfirmer(context, store, fence, writers);
		this.monitor = monitor;
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
	}

	/**
	 * Return the revision number for the next save, which is higher than all earlier ones
	 * of this node. It is derived from the wall clock, so it also exceeds the revisions
	 * that other nodes issued earlier, as far as the clocks agree.
	 */
	long nextRevision() {
		long current = this.context.scheduler().currentTimeMillis() << REVISION_BITS;
		return this.revisions.updateAndGet((last) -> Math.max(last + 1, current));
	}

	@Override
	public CompletionStage<Void> confirm(String id, Supplier<@Nullable Assignment> assignment) {
		Confirmation confirmation = new Confirmation(id, assignment, new CompletableFuture<>());
		confirm(confirmation);
		return confirmation.done();
	}

	void confirm(Confirmation confirmation) {
		this.confirmer.confirm(confirmation);
	}

	@Override
	public CompletionStage<Void> write(String id, Supplier<@Nullable Assignment> assignment, Snapshot snapshot) {
		return write(id, assignment, snapshot, nextRevision());
	}

	/**
	 * Write a snapshot with the given revision.
	 * @param assignment returns the assignment with which the instance claimed its
	 * database row, or {@code null} once the instance has ended
	 * @return completes when the store has the snapshot, or fails if the store refuses it
	 * permanently; never completes if the instance ends first
	 */
	CompletionStage<Void> write(String id, Supplier<@Nullable Assignment> assignment, Snapshot state, long revision) {
		Save save = new Save(id, assignment, revision, state, changes(state, revision), new CompletableFuture<>());
		synchronized (this) {
			this.waiting.add(save);
		}
		write();
		return save.done();
	}

	private void write() {
		synchronized (this) {
			if (this.writers >= this.maxWriters || this.waiting.isEmpty()) {
				return;
			}
			this.writers++;
		}
		this.store.executor().execute(this::writeNext);
	}

	private void writeNext() {
		List<Save> saves = new ArrayList<>();
		List<StateCommit> states = new ArrayList<>();
		synchronized (this) {
			while (!this.waiting.isEmpty() && saves.size() < this.batch) {
				Save save = this.waiting.remove();
				Assignment assignment = save.assignment().get();
				if (assignment != null) {
					saves.add(save);
					StateSave state = new StateSave(save.id(), assignment.epoch(), save.revision(),
							SnapshotFormat.toColumns(save.state()));
					states.add(new StateCommit(state, save.changes()));
					this.store.commits().begin(state);
				}
			}
		}
		Throwable failure = null;
		if (!saves.isEmpty()) {
			failure = write(saves, states);
		}
		boolean more;
		int retries;
		synchronized (this) {
			this.writers--;
			this.failures = (failure != null) ? this.failures + 1 : 0;
			retries = this.failures - 1;
			more = !this.waiting.isEmpty();
			this.batch = (failure != null) ? Math.max(1, saves.size() / 2) : Math.min(this.maxBatch, 2 * this.batch);
			if (failure != null) {
				// Requeue the failed writes at the end, so that they do not block the
				// others
				this.waiting.addAll(saves);
			}
		}
		if (failure != null) {
			this.context.later(this.context.delay(BACKOFF, retries), this::write);
		}
		else if (more) {
			write();
		}
	}

	private @Nullable Throwable write(List<Save> saves, List<StateCommit> states) {
		long began = this.context.now();
		Map<StateCommit, StoreRefusedException> refused = new IdentityHashMap<>();
		List<Boolean> saved;
		try {
			saved = this.store.execute(RequestKind.WRITE, states, this::commit, (state, refusal) -> {
				refused.put(state, refusal);
				return List.of(false);
			});

		}
		catch (RuntimeException | Error ex) {
			this.monitor.notSaved(saves.size(), Duration.ofNanos(this.context.now() - began));
			this.warnings.warn(() -> ("Hub '%s' could not save %d states, the first is that of process '%s', and tries "
					+ "again: %s")
				.formatted(this.context.hubId(), saves.size(), saves.get(0).id(), ErrorText.withRoot(ex)));
			return ex;
		}
		// Release the replies on this thread, which saves a hand-off, and lets the next
		// batch grow
		finish(saves, saved, states.stream().map(refused::get).toList());
		return null;
	}

	private List<Boolean> commit(ProcessStore store, List<StateCommit> commits) {
		String hub = this.context.hubId();
		List<StateSave> states = commits.stream().map(StateCommit::save).toList();
		List<Boolean> saved = commits.stream().allMatch((commit) -> commit.changes().isEmpty())
				? store.save(hub, states) : store.messages().save(hub, commits);
		states.forEach(this.store.commits()::end);
		return saved;
	}

	private static List<StateCommit.Change> changes(Snapshot state, long revision) {
		return state.messages().isEmpty() ? List.of()
				: state.messages()
					.stream()
					.filter((message) -> !message.isCancelled())
					.map((message) -> message.toChange(revision))
					.toList();
	}

	private void finish(List<Save> saves, List<Boolean> saved, List<@Nullable StoreRefusedException> refused) {
		for (int i = 0; i < saves.size(); i++) {
			Save save = saves.get(i);
			StoreRefusedException refusal = refused.get(i);
			if (saved.get(i)) {
				save.done().complete(null);
			}
			else if (refusal != null) {
				save.done().completeExceptionally(refusal);
			}
			else if (save.assignment().get() != null) {
				this.context.background().execute(() -> fence(save.id()));
			}
		}
	}

	/**
	 * Stop an instance that can no longer save its state, typically because another node
	 * has taken its row without this node noticing.
	 */
	private void fence(String id) {
		this.fence.stop(id, this.supervisor.epoch(id), StopReason.FENCED);
	}

	@Override
	public @Nullable StateTransaction transaction() {
		StoreTransaction open = this.store.transaction();
		return (open != null) ? new JoinedTransaction(open) : null;
	}

	/**
	 * Saves state in a transaction of the application.
	 */
	private final class JoinedTransaction implements StateTransaction {

		private final StoreTransaction transaction;

		private String id = "";

		private @Nullable StateSave written;

		JoinedTransaction(StoreTransaction transaction) {
			this.transaction = transaction;
		}

		@Override
		public void begin() {
			this.transaction.begin();
		}

		@Override
		public void write(String id, @Nullable Assignment assignment, Snapshot state) {
			this.id = id;
			String hub = StoreStateWriter.this.context.hubId();
			if (assignment == null || !save(hub,
					new StateSave(id, assignment.epoch(), nextRevision(), SnapshotFormat.toColumns(state)), state)) {
				StoreStateWriter.this.context.background().execute(() -> fence(id));
				throw new ProcessUnavailableException(hub, id,
						"The state of process '%s' of hub '%s' cannot be saved: the process has been stopped, or another node has taken it"
							.formatted(id, hub));
			}
		}

		private boolean save(String hub, StateSave save, Snapshot state) {
			this.written = save;

			StoreStateWriter.this.store.commits().begin(save);
			return state.messages().isEmpty() ? this.transaction.save(hub, save)
					: this.transaction.saveWithMessages(hub, new StateCommit(save, changes(state, save.revision())));
		}

		@Override
		public CompletionStage<Boolean> end() {
			return this.transaction.end().whenComplete((committed, failure) -> {
				if (failure == null && this.written != null) {
					StoreStateWriter.this.store.commits().end(this.written);
				}
				if (failure != null && !this.id.isEmpty()) {
					// Stop the instance, because the outcome of the commit is unknown.
					// The process then restarts from the state in the store
					fence(this.id);
				}
			});
		}

	}

	/**
	 * A queued write of a snapshot.
	 */
	private record Save(String id, Supplier<@Nullable Assignment> assignment, long revision, Snapshot state,
			List<StateCommit.Change> changes, CompletableFuture<Void> done) {

	}

}
