/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.store.RunRecord;
import io.processhub.store.RunUpdate;
import io.processhub.store.StoredMessage;

/**
 * A run of a task or a handler whose start is stored before it begins. A start without a
 * result stands for a lost run, or for a run that continues beyond a network partition.
 * Before a message fails, its last run is therefore probed through the store.
 */
public final class RecordedRun {

	private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);

	/**
	 * The number of reads that must find a probe unanswered. Counting reads instead of
	 * time excludes an outage of the store.
	 */
	private static final int PROBE_READS = 5;

	/**
	 * The age from which a probe of an earlier delivery needs no further reads.
	 */
	private static final Duration PROBE_EXPIRY = Duration.ofMinutes(1);

	private final CompletableFuture<Boolean> cancelled = new CompletableFuture<>();

	/**
	 * The record before this start, or {@code null} if there is no start to remove.
	 */
	private @Nullable RunRecord original;

	/**
	 * The last write, or the wait of a task that has been postponed.
	 */
	private CompletionStage<?> pending = CompletableFuture.completedStage(null);

	private final LostRuns owner;

	private final long id;

	private final long stamp;

	private final int limit;

	private final CompletableFuture<Boolean> finished;

	/**
	 * Create a run.
	 * @param limit the number of lost runs after which the message fails
	 * @param finished completes when the result of the run has been stored
	 */
	RecordedRun(LostRuns owner, StoredMessage message, int limit, CompletableFuture<Boolean> finished) {
		this.owner = owner;
		this.id = message.id();
		this.stamp = message.stamp();
		this.limit = limit;
		this.finished = finished;
	}

	/**
	 * Record the start of a task, unless the task is gone or must wait for its turn.
	 * @return a stage of whether the task may begin, which fails with a
	 * {@link LostRunsException} if the task has lost too many runs
	 */
	public CompletionStage<Boolean> beginTask() {
		return read().thenCompose((found) -> found.map((record) -> begin(record, true)).orElseGet(RecordedRun::skip));
	}

	/**
	 * Record the start. A task that must wait for its turn is skipped, so that it frees
	 * its place in the queue, whereas a message to a process waits.
	 */
	CompletionStage<Boolean> begin(RunRecord record, boolean task) {
		if (record.starts() == 0) {
			return recordStart(record);
		}
		this.owner.addSuspect(this.id, this.finished);
		if (record.starts() >= this.limit) {
			return probe(record);
		}
		SuspectGate.Suspect suspect = new SuspectGate.Suspect(this, record.starts(), isLastAfter(record), task,
				this.finished, new CompletableFuture<>());
		if (this.owner.gate.tryEnter(suspect)) {
			return recordStart(record);
		}
		CompletableFuture<?> turn = CompletableFuture.anyOf(suspect.turn(), this.cancelled);
		if (task) {
			synchronized (this) {
				this.pending = turn;
			}
			return skip();
		}
		// Another node may have taken over the process during the wait
		return turn.thenCompose((admitted) -> read())
			.thenCompose((found) -> found.filter(record::equals).map(this::recordStart).orElseGet(RecordedRun::skip));
	}

	private boolean isLastAfter(RunRecord record) {
		return record.starts() + 1 == this.limit;
	}

	private synchronized CompletionStage<Boolean> recordStart(RunRecord record) {
		if (this.cancelled.isDone()) {
			return skip();
		}
		this.original = record;
		if (isLastAfter(record)) {
			answerProbes();
		}
		return write(record.withNextStart());
	}

	/**
	 * Remove each probe while this run lasts. A periodic write would conflict with a
	 * transaction of the run at {@code REPEATABLE READ}.
	 */
	private void answerProbes() {
		if (!this.finished.isDone() && !this.cancelled.isDone()) {
			readLater().thenCompose((found) -> found.map(this::answerProbe).orElseGet(RecordedRun::skip))
				.thenRun(this::answerProbes);
		}
	}

	private synchronized CompletionStage<Boolean> answerProbe(RunRecord record) {
		return (record.probedAt() != 0 && this.original != null && !this.finished.isDone()) ? write(record.withProbe(0))
				: skip();
	}

	private CompletionStage<Boolean> probe(RunRecord record) {
		long now = this.owner.context.scheduler().sharedTimeMillis();
		if (record.probedAt() == 0) {
			// If the record has changed, the first read finds no probe, and ends the wait
			return this.owner.records
				.writeIfUnchanged(record, new RunUpdate(this.id, this.stamp, record.withProbe(now)))
				.thenCompose((done) -> awaitAnswer(now, PROBE_READS));
		}
		return awaitAnswer(record.probedAt(), (now - record.probedAt() < PROBE_EXPIRY.toMillis()) ? PROBE_READS : 0);
	}

	private CompletionStage<Boolean> awaitAnswer(long probedAt, int reads) {
		if (this.cancelled.isDone()) {
			return skip();
		}
		if (reads == 0) {
			return CompletableFuture.failedStage(new LostRunsException(this.limit));
		}
		return readLater().thenCompose((found) -> (found.isPresent() && found.get().probedAt() == probedAt)
				? awaitAnswer(probedAt, reads - 1) : skip());
	}

	/**
	 * Do not count this run, even if the node ends before the run does.
	 * @return a stage that completes when the start has been removed
	 */
	public CompletionStage<?> cancel() {
		this.cancelled.complete(true);
		return revert();
	}

	/**
	 * Remove the start of a run that has no result but was not lost.
	 * @return a stage that completes when the message may be read again
	 */
	public synchronized CompletionStage<?> revert() {
		RunRecord before = this.original;
		this.original = null;
		return (before != null) ? write(before) : this.pending;
	}

	private synchronized CompletionStage<Boolean> write(RunRecord record) {
		CompletionStage<Boolean> written = this.pending
			.thenCompose((previous) -> this.owner.records.write(new RunUpdate(this.id, this.stamp, record)));
		this.pending = written;
		return written;
	}

	private CompletionStage<Optional<RunRecord>> read() {
		return this.owner.records.read(List.of(this.id)).thenApply((found) -> Optional.ofNullable(found.get(this.id)));
	}

	private CompletionStage<Optional<RunRecord>> readLater() {
		CompletableFuture<Boolean> due = new CompletableFuture<>();
		this.owner.context.later(POLL_INTERVAL, () -> due.complete(true));
		return due.thenCompose((elapsed) -> read());
	}

	private static CompletionStage<Boolean> skip() {
		return CompletableFuture.completedStage(false);
	}

}
