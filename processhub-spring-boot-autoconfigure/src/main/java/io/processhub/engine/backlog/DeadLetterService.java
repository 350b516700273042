/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.backlog;

import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;

import org.springframework.util.Assert;

import io.processhub.diagnostics.BulkProgress;
import io.processhub.diagnostics.BulkProgress.Status;
import io.processhub.diagnostics.BulkRequest;
import io.processhub.diagnostics.DeadLetterFilter;
import io.processhub.diagnostics.DeadLetterSummary;
import io.processhub.diagnostics.DeadLetters;
import io.processhub.diagnostics.SelectionDigest;
import io.processhub.engine.messages.MessageTable;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.store.MessageStore;

/**
 * Schedules the scans of dead letters. The bulk operations of a node take turns, one
 * batch at a time, so that together they occupy a single connection.
 */
public final class DeadLetterService implements DeadLetters {

	private static final Duration SUMMARY_TIMEOUT = Duration.ofSeconds(3);

	private static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(500);

	/**
	 * The time without saved progress after which every node reports an operation as
	 * interrupted, and its own node starts no further batch.
	 */
	private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(30);

	private static final String REMEDY = ". The remaining messages are unchanged. Start another operation for them";

	private static final String NO_HEARTBEAT = "The node of the operation has stopped or lost the database" + REMEDY;

	private static final Log logger = EscapingLog.of(DeadLetterService.class);

	private final HubContext context;

	private final MessageTable table;

	private final MessageBacklog backlog;

	private final BulkProgressStore progress;

	private final BooleanSupplier quorum;

	private final Runnable onEnd;

	private CompletionStage<?> lastTurn = CompletableFuture.completedStage(null);

	public DeadLetterService(HubContext context, MessageTable table, MessageBacklog backlog, BooleanSupplier quorum,
			Runnable onEnd) {
		this.context = context;
		this.table = table;
		this.backlog = backlog;
		this.progress = new BulkProgressStore(context.hubId(), table);
		this.quorum = quorum;
		this.onEnd = onEnd;
	}

	@Override
	public CompletableFuture<DeadLetterSummary> summarize(DeadLetterFilter filter) {
		CauseCounter counter = new CauseCounter(filter);
		return count(counter, this.context.now()).thenApply(counter::finish)
			.thenCompose((summary) -> this.table.queryForCaller((store, hub) -> {
				this.progress.saveCounted(summary.selection().summary(), counter.sortedIds(), now());
				return summary;
			})
				// Without the saved ids, the digest still protects the other messages
				.exceptionally((failure) -> summary))
			.toCompletableFuture();
	}

	private CompletionStage<Boolean> count(CauseCounter counter, long startedAt) {
		return this.table.queryForCaller(counter::countPage)
			.thenComposeAsync(
					(complete) -> (complete || this.context.now() - startedAt > SUMMARY_TIMEOUT.toNanos())
							? CompletableFuture.completedStage(complete) : count(counter, startedAt),
					this.context.background());
	}

	@Override
	public CompletableFuture<BulkProgress> start(BulkRequest request, CompletableFuture<?> timeout) {
		if (!this.quorum.getAsBoolean()) {
			throw this.context.noQuorumException(null);
		}
		return this.table.queryForCaller((store, hub) -> {
			SelectionDigest confirmed = request.confirmed();
			Execution execution = new Execution(new BulkOperation(request, this.backlog,
					(confirmed != null) ? this.progress.findCounted(confirmed.summary()) : (id) -> true));
			execution.save();
			return execution;
		}).thenCompose((execution) -> {
			logger.info("Hub '%s' starts the bulk operation %s to %s failed messages".formatted(this.context.hubId(),
					execution.id, request.action().name().toLowerCase(Locale.ROOT)));
			execution.next();
			return CompletableFuture.anyOf(execution.ended, timeout)
				.thenApply((first) -> execution.ended.getNow(execution.saved));
		}).toCompletableFuture();
	}

	@Override
	public CompletableFuture<Optional<BulkProgress>> progress(String id) {
		checkId(id);
		return this.table.queryForCaller((store, hub) -> find(id)).toCompletableFuture();
	}

	@Override
	public CompletableFuture<Optional<BulkProgress>> stop(String id) {
		checkId(id);
		return this.table.queryForCaller((store, hub) -> {
			Optional<BulkProgress> found = find(id);
			found.filter(BulkProgress::isActive).ifPresent((active) -> this.progress.requestStop(id, now()));
			return found;
		}).toCompletableFuture();
	}

	@Override
	public CompletableFuture<List<BulkProgress>> active() {
		return this.table.queryForCaller((store, hub) -> findActive(this.progress.findIndex()).toList())
			.toCompletableFuture();
	}

	private Stream<BulkProgress> findActive(List<String> ids) {
		return ids.stream().flatMap((id) -> find(id).stream()).filter(BulkProgress::isActive);
	}

	/**
	 * Add an operation to the index, and remove those that have ended. Every heartbeat
	 * calls this method, which repairs an update that has failed or that another node has
	 * overwritten.
	 */
	private void addToIndex(String id) {
		try {
			List<String> ids = this.progress.findIndex();
			if (!ids.contains(id)) {
				this.progress.saveIndex(Stream.concat(findActive(ids).map(BulkProgress::id), Stream.of(id)).toList(),
						now());
			}
		}
		catch (RuntimeException ex) {
			logger.debug("The bulk operation %s could not be added to the index".formatted(id), ex);
		}
	}

	private static void checkId(String id) {
		Assert.isTrue(id.matches("[0-9a-f]{16}"), "'id' must be the id of a bulk operation");
	}

	private Optional<BulkProgress> find(String id) {
		return this.progress.find(id)
			.map((last) -> (last.isActive() && isOlderThan(last, HEARTBEAT_TIMEOUT)) ? new BulkProgress(id,
					last.action(), Status.INTERRUPTED, last.total(), last.changed(), last.updatedAt(), NO_HEARTBEAT)
					: last);
	}

	private boolean isOlderThan(BulkProgress snapshot, Duration age) {
		return snapshot.updatedAt().plus(age).isBefore(now());
	}

	private Instant now() {
		return Instant.ofEpochMilli(this.context.scheduler().sharedTimeMillis());
	}

	private synchronized <T> CompletionStage<T> inTurn(BiFunction<MessageStore, String, T> step) {
		CompletionStage<T> turn = this.lastTurn.handle((result, failure) -> step)
			.thenComposeAsync(this.table::queryForCaller, this.context.background());
		this.lastTurn = turn;
		return turn;
	}

	/**
	 * Drives one operation to its end.
	 */
	private final class Execution {

		private final HubContext context = DeadLetterService.this.context;

		private final String id = HexFormat.of().toHexDigits(this.context.random().nextLong());

		private final CompletableFuture<BulkProgress> ended = new CompletableFuture<>();

		private final BulkOperation operation;

		private volatile BulkProgress saved;

		Execution(BulkOperation operation) {
			this.operation = operation;
			this.saved = snapshot();
		}

		void next() {
			long startedAt = this.context.now();
			inTurn(this::step).whenComplete((duration, failure) -> {
				if (failure != null) {
					// A retry could redrive messages twice, because the commit may have
					// succeeded
					this.operation.end(Status.INTERRUPTED, ErrorText.message(FailureCode.unwrap(failure)) + REMEDY);
				}
				long elapsed = this.context.now() - startedAt;
				if (!snapshot().isActive()) {
					finish();
				}
				else if (duration.toNanos() > elapsed) {
					this.context.later(duration.minusNanos(elapsed), this::next);
				}
				else {
					next();
				}
			});
		}

		private Duration step(MessageStore store, String hub) {
			if (DeadLetterService.this.table.isClosed() || isOlderThan(this.saved, HEARTBEAT_TIMEOUT)) {
				this.operation.end(Status.INTERRUPTED, NO_HEARTBEAT);
			}
			else if (!DeadLetterService.this.quorum.getAsBoolean()) {
				this.operation.end(Status.INTERRUPTED, "The node of the operation has lost its quorum" + REMEDY);
			}
			else if (isOlderThan(this.saved, HEARTBEAT_INTERVAL)) {
				save();
				if (DeadLetterService.this.progress.isStopRequested(this.id)) {
					this.operation.end(Status.STOPPED, null);
				}
			}
			return this.operation.step(store, hub);
		}

		private void finish() {
			BulkProgress result = snapshot();
			logger.info("The bulk operation %s of hub '%s' is %s after %d of %d messages%s".formatted(this.id,
					this.context.hubId(), result.status().name().toLowerCase(Locale.ROOT), result.changed(),
					result.total(), (result.reason() != null) ? ": " + result.reason() : ""));
			DeadLetterService.this.onEnd.run();
			inTurn((store, hub) -> save()).whenComplete((last, failure) -> this.ended.complete(result));
		}

		BulkProgress save() {
			BulkProgress current = snapshot();
			DeadLetterService.this.progress.save(current);
			this.saved = current;
			if (current.isActive()) {
				addToIndex(this.id);
			}
			return current;
		}

		private BulkProgress snapshot() {
			return this.operation.progress(this.id, now());
		}

	}

}
