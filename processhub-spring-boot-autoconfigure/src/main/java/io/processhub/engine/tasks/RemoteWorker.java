/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;

import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.store.StoredMessage;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.time.Backoff;

/**
 * A queue's knowledge of its attempts on one other node. At most one request is in
 * flight. A granted task counts as running until a later report omits it or the node
 * leaves, so a lost message cannot make the queue exceed its limits. Guarded by the
 * monitor of the {@link TaskQueues}.
 */
final class RemoteWorker {

	private static final Log logger = EscapingLog.of(RemoteWorker.class);

	private static final Backoff REPLY_TIMEOUT = Backoff.exponential(Duration.ofSeconds(1), Duration.ofSeconds(8));

	/**
	 * The age at which a report is renewed, in case a notification was lost.
	 */
	private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);

	private static final int FAILURES_BEFORE_WARNING = 5;

	private static final int MAX_BATCH_BYTES = 256 << 10;

	private final List<StoredMessage> unsent = new ArrayList<>();

	private int unsentBytes;

	/**
	 * The ids of the tasks that have been granted since the last report.
	 */
	private final Set<Long> granted = new HashSet<>();

	private WorkerReport report = WorkerReport.NONE;

	private boolean inFlight;

	private boolean reportWanted = true;

	private boolean refreshScheduled;

	private boolean interruptWanted;

	private int failures;

	private long requests;

	/**
	 * The number of the first request whose reply ends the current survey, or 0 if there
	 * is no survey.
	 */
	private long surveyRequest;

	/**
	 * The number of nodes in the view of this node when the current survey began.
	 */
	private int surveyedNodes;

	private final String node;

	private final TaskQueue queue;

	private final TaskCluster cluster;

	private final HubContext context;

	private final TaskQueues.Permits permits;

	RemoteWorker(String node, TaskQueue queue, TaskQueues owner) {
		this.node = node;
		this.queue = queue;
		this.cluster = owner.cluster;
		this.context = owner.environment.context();
		this.permits = owner.requestsTo(node);
	}

	int running() {
		return this.report.running() + this.granted.size();
	}

	boolean isStarting() {
		return this.report.starting() || !this.granted.isEmpty();
	}

	Stream<Long> unfinished() {
		return Stream.concat(this.report.unfinished().stream(), this.granted.stream());
	}

	boolean mayHaveAttempts() {
		return isSurveying() || !this.granted.isEmpty() || !this.report.unfinished().isEmpty();
	}

	boolean hasLeft() {
		return this.cluster.member(this.node) == null;
	}

	void survey(int nodes) {
		this.surveyedNodes = nodes;
		this.surveyRequest = this.requests + 1;
		requestReport();
	}

	boolean isSurveying() {
		return this.surveyRequest != 0;
	}

	void requestReport() {
		this.reportWanted = true;
	}

	void interrupt() {
		this.interruptWanted = true;
		requestReport();
	}

	/**
	 * Return whether the node has a free place, or is about to report for the first time.
	 * Otherwise the node is asked again later.
	 */
	boolean checkAvailable() {
		boolean available = this.failures == 0
				&& (this.report == WorkerReport.NONE || this.report.free() > this.granted.size());
		if (!available) {
			scheduleRefresh();
		}
		return available;
	}

	/**
	 * Return whether the next {@link #flush()} could send a further task.
	 */
	boolean isReady() {
		return !this.inFlight && this.report != WorkerReport.NONE && this.unsentBytes < MAX_BATCH_BYTES
				&& this.permits.isAvailableTo(this.queue);
	}

	void grant(StoredMessage task) {
		this.granted.add(task.id());
		this.unsent.add(task);
		this.unsentBytes += task.body().length;
		requestReport();
	}

	void flush() {
		String member = this.cluster.member(this.node);
		if (this.inFlight || !this.reportWanted || member == null || !this.permits.isAvailableTo(this.queue)) {
			return;
		}
		this.permits.acquire();
		GrantRequest request = new GrantRequest(this.queue.id(), this.report.ticket(), this.interruptWanted,
				List.copyOf(this.unsent));
		int size = 128 + this.unsentBytes;
		long number = ++this.requests;
		this.unsent.clear();
		this.unsentBytes = 0;
		this.inFlight = true;
		this.reportWanted = false;
		this.interruptWanted = false;
		this.cluster.requests()
			.ask(member, MessageKind.GRANT, size, REPLY_TIMEOUT.nominalDelay(this.failures), request::writeTo)
			.thenApply(WorkerReport::readFrom)
			.whenCompleteAsync((reply, failure) -> this.queue.update(() -> {
				this.inFlight = false;
				if (failure == null) {
					onReport(reply, number);
				}
				else {
					onFailure(request, failure);
				}
				if (failure != null || mayHaveAttempts()) {
					scheduleRefresh();
				}
				this.permits.release();
			}), this.context.background());
	}

	private void onReport(WorkerReport reply, long request) {
		boolean refused = !reply.unfinished().containsAll(this.granted);
		boolean discovered = reply.unfinished()
			.stream()
			.anyMatch((id) -> !this.granted.contains(id) && !this.report.unfinished().contains(id));
		if (refused || discovered) {
			this.queue.readAgain();
		}
		this.granted.clear();
		this.report = reply;
		this.failures = 0;
		if (isSurveying() && request >= this.surveyRequest) {
			onSurveyReport(reply);
		}
	}

	/**
	 * End the survey, unless it may have missed a node. A queue can move to a node that
	 * has not yet received the announcements of all members. An incomplete view alone is
	 * no reason to wait, because a member whose application is starting is silent too.
	 */
	private void onSurveyReport(WorkerReport reply) {
		boolean complete = this.cluster.nodes().cluster().complete();
		if (this.cluster.nodeCount() > this.surveyedNodes) {
			this.queue.survey();
		}
		else if (complete || reply.nodes() <= this.surveyedNodes) {
			this.surveyRequest = 0;
		}
	}

	private void onFailure(GrantRequest request, Throwable failure) {
		this.interruptWanted |= request.interrupt();
		if (++this.failures == FAILURES_BEFORE_WARNING && mayHaveAttempts()) {
			logger.warn("The queue of %s is waiting for a node to report its running tasks: %s"
				.formatted(TaskType.describe(this.queue.id()), ErrorText.message(FailureCode.unwrap(failure))));
		}
	}

	private void scheduleRefresh() {
		if (!this.refreshScheduled) {
			this.refreshScheduled = true;
			this.context.pollLater(REFRESH_INTERVAL, () -> this.queue.update(() -> {
				this.refreshScheduled = false;
				requestReport();
			}));
		}
	}

}
