/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessError.Reason;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.engine.lifecycle.StartOutcome.Failed;
import io.processhub.engine.lifecycle.StartOutcome.Started;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.logging.EscapingLog;
import io.processhub.time.Backoff;

/**
 * Marks a start as superseded if its retry has found the process of another request. The
 * earlier attempt may have created a process on the other side of a network partition, or
 * may still do so. Without the markers, that process would outlive the next stop, which
 * ends only the incarnation that the retry has found.
 *
 * @see SlotOperation.MarkRemoved#superseded(long, ProcessRecord)
 */
final class SupersededStarts {

	private static final Log logger = EscapingLog.of(SupersededStarts.class);

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(200));

	private final HubContext context;

	private final DirectoryClient directory;

	/**
	 * The processes for which an attempt had an unknown outcome, by request token.
	 */
	private final Map<Long, Set<String>> inDoubt = new ConcurrentHashMap<>();

	SupersededStarts(HubContext context, DirectoryClient directory) {
		this.context = context;
		this.directory = directory;
	}

	/**
	 * Record that an attempt has ended with an unknown outcome.
	 */
	void attemptFailed(ProcessStartRequest attempt) {
		// Only the node that has made a request retries it. An activation needs no
		// markers, because the store refuses to activate a process that has been stopped
		if (attempt.hops() == 0 && !attempt.activating()) {
			Set<String> ids = this.inDoubt.computeIfAbsent(attempt.token(), (token) -> ConcurrentHashMap.newKeySet());
			attempt.specs().forEach((spec) -> ids.add(spec.id()));
		}
	}

	/**
	 * Write the markers when a request has ended, and before its caller can stop the
	 * processes.
	 * @param deadline the deadline of the request on the monotonic clock
	 * @return completes with the given outcomes, in time even if the directory does not
	 * respond
	 */
	CompletionStage<Map<String, StartOutcome>> markAfter(long token, CompletionStage<Map<String, StartOutcome>> request,
			long deadline) {
		return request.thenCompose((outcomes) -> {
			List<String> existing = this.inDoubt.getOrDefault(token, Set.of())
				.stream()
				.filter((id) -> isExisting(outcomes.get(id)))
				.toList();
			if (existing.isEmpty()) {
				return CompletableFuture.completedStage(outcomes);
			}
			return TimeLimit.withTimeout(this.context, mark(token, existing, deadline).thenApply((marked) -> outcomes),
					TimeLimit.remaining(this.context, deadline).dividedBy(2), () -> outcomes);
		}).whenComplete((outcomes, failure) -> this.inDoubt.remove(token));
	}

	private static boolean isExisting(@Nullable StartOutcome outcome) {
		return (outcome instanceof Started started && started.existing())
				|| (outcome instanceof Failed failed && failed.error().reason() == Reason.ALREADY_STARTED);
	}

	private CompletionStage<Boolean> mark(long token, List<String> ids, long deadline) {
		return this.directory.read(ids)
			.thenCompose((replies) -> this.directory.change(markers(token, replies)))
			.thenApply((replies) -> true)
			.exceptionallyCompose((failure) -> {
				if (this.context.now() - deadline < 0) {
					return this.context.retry(BACKOFF, () -> mark(token, ids, deadline));
				}
				logger.debug("Hub '%s' could not mark a start as superseded".formatted(this.context.hubId()), failure);
				return CompletableFuture.completedStage(false);
			});
	}

	private static List<SlotOperation> markers(long token, Map<String, DirectoryClient.RecordReply> replies) {
		List<SlotOperation> markers = new ArrayList<>();
		for (DirectoryClient.RecordReply reply : replies.values()) {
			ProcessRecord found = reply.outcome().present();
			if (found != null && found.replicaNumber() == 0 && found.incarnation() != token) {
				markers.addAll(SlotOperation.MarkRemoved.superseded(token, found));
			}
		}
		return markers;
	}

}
