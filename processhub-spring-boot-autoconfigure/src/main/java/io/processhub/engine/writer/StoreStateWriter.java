/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.writer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessUnavailableException;
import io.processhub.StopReason;
import io.processhub.engine.database.BatchPart;
import io.processhub.engine.database.RequestKind;
import io.processhub.engine.database.StoreAccess;
import io.processhub.engine.rows.LostCommits;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.WriteQueue;
import io.processhub.engine.writer.RowConfirmer.Confirmation;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.observation.HubMonitor;
import io.processhub.state.EncodedState;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.HandledMessage;
import io.processhub.store.MessageStore;
import io.processhub.store.MissingMessageException;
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
 * refuses permanently is not retried. A snapshot that meets a lock is retried by
 * {@link StoreAccess}, without occupying a writer task.
 */
public final class StoreStateWriter implements StateWriter {

	private static final Log logger = EscapingLog.of(StoreStateWriter.class);

	/**
	 * The number of low bits of a revision that count the writes within one millisecond.
	 */
	private static final int REVISION_BITS = 20;

	private static final int MAX_BATCH_BYTES = 4 << 20;

	private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), 1.3, Duration.ofSeconds(2), 0.2);

	/**
	 * The number of retries during which a save waits for the announcement that a message
	 * which it has handled was deleted on purpose.
	 */
	private static final int MISSING_MESSAGE_RETRIES = 5;

	private final HubContext context;

	private final ProcessSupervisor supervisor;

	private final StoreAccess store;

	private final BiFunction<MessageStore, List<StateCommit>, List<Boolean>> saveWithMessages;

	private final Fence fence;

	private final LostCommits lostCommits;

	/**
	 * Tests whether a node has announced the deletion of a message.
	 */
	private final LongPredicate deleted;

	private final RowConfirmer confirmer;

	private final AtomicLong revisions = new AtomicLong();

	private final HubMonitor monitor;

	private final RateLimitedLog warnings;

	private final WriteQueue<Save> waiting = new WriteQueue<>();

	private int writers;

	private final int maxWriters;

	private final int maxBatch;

	private int batch;

	/**
	 * The number of consecutive failures.
	 */
	private int failures;

	public StoreStateWriter(HubContext context, ProcessSupervisor supervisor, StoreAccess store, Fence fence,
			LostCommits lostCommits, LongPredicate deleted,
			BiFunction<MessageStore, List<StateCommit>, List<Boolean>> saveWithMessages, HubMonitor monitor,
			int writers, int batchSize) {
		this.saveWithMessages = saveWithMessages;
		this.maxWriters = writers;
		this.maxBatch = batchSize;
		this.batch = batchSize;
		this.context = context;
		this.supervisor = supervisor;
		this.store = store;
		this.fence = fence;
		this.lostCommits = lostCommits;
		this.deleted = deleted;
		this.confirmer = new RowConfirmer(context, store, fence, lostCommits, writers);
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
		Save save = new Save(id, assignment, revision, state, changes(state, revision), new CompletableFuture<>(),
				new AtomicInteger());
		enqueue(save);
		write();
		return save.done();
	}

	private synchronized void enqueue(Save save) {
		EncodedState state = save.state().state();
		this.waiting.add(save.id(), (state != null) ? state.bytes().length : 0, save);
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
		synchronized (this) {
			while (saves.isEmpty() && !this.waiting.isEmpty()) {
				saves.addAll(this.waiting.nextBatch(this.batch, MAX_BATCH_BYTES));
				saves.removeIf((save) -> save.assignment().get() == null);
			}
		}
		long began = this.context.now();
		AtomicBoolean failed = new AtomicBoolean();
		AtomicBoolean returned = new AtomicBoolean();
		if (!saves.isEmpty()) {
			this.store.execute(RequestKind.WRITE, saves, this::commit, (part) -> {
				Throwable failure = part.failure();
				if (failure == null || failure instanceof StoreRefusedException) {
					// Release the replies on this thread, which saves a hand-off, and
					// lets the next batch grow
					finish(part);
				}
				else {
					requeue(part.entries(), failure, began);
					failed.set(true);
					if (returned.get()) {
						// The part had met a lock, and its writer task has ended since
						writeLater();
					}
				}
			});
		}
		returned.set(true);
		synchronized (this) {
			this.writers--;
			if (!failed.get()) {
				this.failures = 0;
				this.batch = Math.min(this.maxBatch, 2 * this.batch);
			}
		}
		if (failed.get()) {
			writeLater();
		}
		else {
			write();
		}
	}

	private synchronized void writeLater() {
		this.context.later(this.context.delay(BACKOFF, this.failures++), this::write);
	}

	private void requeue(List<Save> saves, Throwable failure, long began) {
		synchronized (this) {
			this.batch = Math.max(1, saves.size() / 2);
			// Requeue the failed writes at the end, so that they do not block the others
			saves.forEach(this::enqueue);
		}
		this.monitor.notSaved(saves.size(), Duration.ofNanos(this.context.now() - began));
		this.warnings.warn(
				() -> ("Hub '%s' could not save %d states, the first is that of process '%s', and tries " + "again: %s")
					.formatted(this.context.hubId(), saves.size(), saves.get(0).id(), ErrorText.withRoot(failure)));
	}

	/**
	 * Commit the snapshots of the instances that have not ended.
	 */
	private List<Outcome> commit(ProcessStore store, List<Save> saves) {
		List<Save> sent = new ArrayList<>();
		List<StateCommit> commits = new ArrayList<>();
		for (Save save : saves) {
			Assignment assignment = save.assignment().get();
			if (assignment != null) {
				StateSave state = toSave(save.id(), assignment, save.revision(), save.state());
				this.store.commits().begin(state);
				sent.add(save);
				commits.add(toCommit(state, save.changes()));
			}
		}
		if (commits.isEmpty()) {
			return List.of();
		}
		String hub = this.context.hubId();
		List<StateSave> states = commits.stream().map(StateCommit::save).toList();
		List<Boolean> saved = commits.stream().allMatch((commit) -> commit.changes().isEmpty())
				? store.save(hub, states) : this.saveWithMessages.apply(store.messages(), commits);
		states.forEach(this.store.commits()::end);
		IntStream.range(0, states.size()).filter(saved::get).mapToObj(states::get).forEach(this.lostCommits::onSaved);
		return IntStream.range(0, sent.size()).mapToObj((i) -> new Outcome(sent.get(i), saved.get(i))).toList();
	}

	private StateSave toSave(String id, Assignment assignment, long revision, Snapshot state) {
		return new StateSave(id, assignment.epoch(), revision, SnapshotFormat.toColumns(state),
				this.lostCommits.base(id, assignment.epoch()));
	}

	/**
	 * Create a commit that requires its handled messages, unless they are known to have
	 * been deleted. If the database has lost a message, it has also lost the commit of
	 * the sender, which may send the message again.
	 */
	private StateCommit toCommit(StateSave save, List<StateCommit.Change> changes) {
		return new StateCommit(save, changes.isEmpty() ? changes : changes.stream().map(this::require).toList());
	}

	private StateCommit.Change require(StateCommit.Change change) {
		return (change.change() instanceof HandledMessage handled && handled.stamp() != 0
				&& !this.deleted.test(handled.id()))
						? new StateCommit.Change(change.revision(), handled.withRequired(true)) : change;
	}

	private static List<StateCommit.Change> changes(Snapshot state, long revision) {
		return state.messages().isEmpty() ? List.of()
				: state.messages()
					.stream()
					.filter((message) -> !message.isCancelled())
					.map((message) -> message.toChange(revision))
					.toList();
	}

	private void finish(BatchPart<Save, Outcome> part) {
		if (part.failure() instanceof MissingMessageException) {
			part.entries().forEach(this::retryOrFence);
		}
		else if (part.failure() instanceof StoreRefusedException refusal) {
			part.entries().forEach((save) -> save.done().completeExceptionally(refusal));
		}
		for (Outcome outcome : part.results()) {
			Save save = outcome.save();
			if (outcome.durable()) {
				save.done().complete(null);
			}
			else {
				checkAndFence(save.id(), save.assignment());
			}
		}
	}

	private void retryOrFence(Save save) {
		if (save.missingMessages().incrementAndGet() > MISSING_MESSAGE_RETRIES) {
			checkAndFence(save.id(), save.assignment());
			return;
		}
		this.context.retryLater(BACKOFF, () -> {
			enqueue(save);
			write();
		});
	}

	/**
	 * Stop an instance whose save has been rejected. The row is read first, to find out
	 * whether it has lost commits.
	 */
	private void checkAndFence(String id, Supplier<@Nullable Assignment> assignment) {
		if (assignment.get() != null) {
			confirm(id, assignment).whenComplete((owned, refusal) -> {
				if (assignment.get() != null) {
					fence(id);
				}
			});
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

	@Override
	public boolean isInTransaction() {
		return this.store.isInTransaction();
	}

	/**
	 * Saves state in a transaction of the application.
	 */
	private final class JoinedTransaction implements StateTransaction {

		private final StoreTransaction transaction;

		private String id = "";

		private @Nullable StateSave written;

		private boolean accepted;

		JoinedTransaction(StoreTransaction transaction) {
			this.transaction = transaction;
		}

		@Override
		public void begin() {
			this.transaction.begin();
		}

		@Override
		public void beforeLastWrite() {
			this.transaction.beforeLastSave();
		}

		@Override
		public void write(String id, @Nullable Assignment assignment, Snapshot state) {
			this.id = id;
			String hub = StoreStateWriter.this.context.hubId();
			if (assignment == null || !save(hub, toSave(id, assignment, nextRevision(), state), state)) {
				if (assignment == null) {
					StoreStateWriter.this.context.background().execute(() -> fence(id));
				}
				else {
					checkAndFence(id, () -> (StoreStateWriter.this.supervisor.initialEpoch(id) == assignment.epoch())
							? assignment : null);
				}
				throw new ProcessUnavailableException(hub, id,
						"The state of process '%s' of hub '%s' cannot be saved: the process has been stopped, another node has taken it, or the database has lost its last changes"
							.formatted(id, hub));
			}
		}

		private boolean save(String hub, StateSave save, Snapshot state) {
			this.written = save;

			StoreStateWriter.this.store.commits().begin(save);
			this.accepted = false;
			this.accepted = state.messages().isEmpty() ? this.transaction.save(hub, save)
					: this.transaction.saveWithMessages(hub, toCommit(save, changes(state, save.revision())));
			return this.accepted;
		}

		@Override
		public CompletionStage<Boolean> end() {
			return this.transaction.end().whenComplete((committed, failure) -> {
				if (failure == null && this.written != null) {
					StoreStateWriter.this.store.commits().end(this.written);
					if (committed && this.accepted) {
						StoreStateWriter.this.lostCommits.onSaved(this.written);
					}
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
			List<StateCommit.Change> changes, CompletableFuture<Void> done, AtomicInteger missingMessages) {

	}

	private record Outcome(Save save, boolean durable) {
	}

}
