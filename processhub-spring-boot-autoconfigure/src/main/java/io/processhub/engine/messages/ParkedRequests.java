/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.diagnostics.FailedAttempts;
import io.processhub.engine.database.RequestKind;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.state.ProcessResult;
import io.processhub.state.SnapshotFormat;
import io.processhub.state.WaitingRequest;
import io.processhub.store.NewMessage;
import io.processhub.store.ProcessStore;
import io.processhub.store.StoredMessage;
import io.processhub.supervisor.DurableMessage;
import io.processhub.time.Backoff;

/**
 * Ends the requests that wait for the result of a process which has been deleted. A
 * {@link WaitingRequest} is part of the snapshot of its recipient, and vanishes with that
 * snapshot. A copy of the request is therefore <em>parked</em> as a delayed message, in a
 * queue that belongs to no process.
 * <p>
 * A parked request that the snapshot does not list becomes a failure. If a reply has been
 * sent instead, the store skips the failure because of its key, or the requester has
 * already closed the request. The check follows each removal of a process. Because the
 * removing node may crash first, the check is repeated when a node leaves or starts, and
 * whenever the message is due.
 */
public final class ParkedRequests {

	private static final String PREFIX = FailedAttempts.PARKED_PREFIX;

	private static final int MAX_READABLE_ID = 400;

	private static final int PAGE = 100;

	private static final Backoff CHECKS = Backoff.exponential(Duration.ofMinutes(5), Duration.ofHours(1));

	private final Set<String> due = new ConcurrentSkipListSet<>();

	private final Set<String> removed = new ConcurrentSkipListSet<>();

	private final Set<String> obsoleteKeys = new ConcurrentSkipListSet<>();

	private final CoalescingTask task;

	private final CoalescingTask sweepTask;

	private final String hub;

	private final ProcessStore processes;

	private final WorkflowMessages messages;

	private final MessageTable table;

	public ParkedRequests(HubContext context, ProcessStore processes, WorkflowMessages messages) {
		this.hub = context.hubId();
		this.processes = processes;
		this.messages = messages;
		this.table = messages.table();
		this.task = new CoalescingTask(context.background(), "Checking parked requests", this::runNext);
		this.sweepTask = new CoalescingTask(context.background(), "Sweeping parked requests", () -> sweep(PREFIX));
	}

	public static boolean isQueue(String id) {
		return id.startsWith(PREFIX);
	}

	public static String queueOf(String processId) {
		return PREFIX + ((processId.length() <= MAX_READABLE_ID) ? processId
				: UUID.nameUUIDFromBytes(processId.getBytes(StandardCharsets.UTF_8)));
	}

	DurableMessage.Parked park(MessageDocument request, String key) {
		WorkflowHeader header = request.header();
		byte[] body = this.table.serializer().write(request);
		Instant now = this.table.now();
		return new DurableMessage.Parked(new WaitingRequest(header.id(), key, new String(body, StandardCharsets.UTF_8)),
				new NewMessage(queueOf(header.recipient()), key, DurableSender.shorten(header.displayName()), body, now,
						nextCheck(0)));
	}

	private Instant nextCheck(int checks) {
		return this.table.now().plus(this.table.withJitter(CHECKS.nominalDelay(checks)));
	}

	NewMessage reply(MessageDocument request, ProcessResult result) {
		WorkflowHeader.Result content = result.types().isEmpty() ? null
				: new WorkflowHeader.Result(result.types(), result.text(), result.failed() ? 1 : 0);
		return this.messages.createOutcome(
				request.toOutcome(result.failed() ? WorkflowHeader.Kind.EXCEPTION : WorkflowHeader.Kind.REPLY, content),
				true);
	}

	void onReplied(List<WaitingRequest> requests) {
		enqueue(this.obsoleteKeys, requests.stream().map(WaitingRequest::rowKey).toList());
	}

	void onRemoved(Collection<String> processIds) {
		enqueue(this.removed, processIds.stream().map(ParkedRequests::queueOf).toList());
	}

	/**
	 * Check the requests whose recipients have no row. A node that has left may have
	 * removed those rows without checking their requests.
	 */
	void sweep() {
		this.sweepTask.trigger();
	}

	private CompletionStage<Void> sweep(String after) {
		return this.table.query((store, hub) -> sweepPage(after))
			.handle((last, failure) -> (failure != null) ? this.table.retry(failure, () -> sweep(after))
					: last.map(this::sweep).orElseGet(() -> CompletableFuture.completedStage(null)))
			.thenCompose((rest) -> rest);
	}

	/**
	 * Sweep the queues that follow the given one. Blocks.
	 * @return the last of those queues, if there are any
	 */
	private Optional<String> sweepPage(String after) {
		List<String> queues = this.table.store()
			.listAfter(this.hub, MessageStatus.DELAYED, after, PAGE)
			.stream()
			.map(MessageInfo::processId)
			.filter(ParkedRequests::isQueue)
			.distinct()
			.toList();
		if (queues.isEmpty()) {
			return Optional.empty();
		}
		// The digest of a long id matches no row, so its queue is always checked
		List<String> ids = queues.stream().map((queue) -> queue.substring(PREFIX.length())).toList();
		Set<String> missing = new HashSet<>(ids);
		missing.removeAll(this.processes.runningEpochs(this.hub, ids).keySet());
		this.processes.asleep(this.hub, ids).forEach((row) -> missing.remove(row.id()));
		onRemoved(missing);
		return Optional.of(queues.getLast());
	}

	void onDue(String queue) {
		enqueue(this.due, List.of(queue));
	}

	private void enqueue(Set<String> work, List<String> entries) {
		if (work.addAll(entries)) {
			this.task.trigger();
		}
	}

	private List<String> take(Set<String> work) {
		List<String> entries = work.stream().limit(PAGE).toList();
		entries.forEach(work::remove);
		if (!work.isEmpty()) {
			this.task.trigger();
		}
		return entries;
	}

	/**
	 * Do a part of the queued work. Failures are not retried here, because each remaining
	 * row becomes due.
	 */
	private CompletionStage<?> runNext() {
		if (this.table.isClosed()) {
			return CompletableFuture.completedStage(null);
		}
		List<String> orphaned = take(this.removed);
		// Applications without child workflows need one query for all their removals
		CompletionStage<Boolean> anyParked = (orphaned.size() < 2) ? CompletableFuture.completedStage(true)
				: this.table.query((store, hub) -> store.listAfter(hub, MessageStatus.DELAYED, PREFIX, 1)
					.stream()
					.anyMatch((row) -> isQueue(row.processId())));
		return anyParked.exceptionally((failure) -> false)
			.thenCompose((any) -> forEach(any ? orphaned : List.of(), (queue) -> check(queue, MessageStatus.DELAYED)))
			.thenCompose((done) -> forEach(take(this.due), (queue) -> check(queue, MessageStatus.WAITING)))
			.thenCompose((done) -> forEach(take(this.obsoleteKeys), (key) -> this.table.store().cancel(this.hub, key)));
	}

	private CompletionStage<Boolean> forEach(List<String> entries, Consumer<String> action) {
		CompletionStage<Boolean> done = CompletableFuture.completedStage(true);
		for (String entry : entries) {
			done = done.thenCompose((previous) -> this.table.query(RequestKind.CONDITIONAL_WRITE, (store, hub) -> {
				action.accept(entry);
				return true;
			})).exceptionally((failure) -> false);
		}
		return done;
	}

	private void check(String queue, MessageStatus status) {
		long after = 0;
		List<MessageInfo> page;
		do {
			page = this.table.store().listOf(this.hub, status, queue, after, PAGE);
			// The snapshot must be read after the page, or it could lack a new request
			Map<String, Set<String>> waiting = new HashMap<>();
			for (MessageInfo row : page) {
				this.table.store()
					.find(this.hub, row.id())
					.ifPresent((message) -> this.messages.parse(message)
						.filter((request) -> request.request() && queueOf(request.header().recipient()).equals(queue))
						.ifPresent((request) -> check(message, request,
								waiting.computeIfAbsent(request.header().recipient(), this::waitingFor))));
				after = row.id();
			}
		}
		while (page.size() == PAGE);
	}

	private void check(StoredMessage row, MessageDocument request, Set<String> waiting) {
		if (waiting.contains(request.header().id())) {
			this.table.store()
				.fail(this.hub, row, row.attempts() + 1, "The recipient has not completed yet",
						nextCheck(row.attempts() + 1));
			return;
		}
		MessageDocument failure = request.toOutcome(WorkflowHeader.Kind.FAILURE, WorkflowHeader.Result
			.unknown("Process '%s' was deleted before it completed".formatted(request.header().recipient())));
		this.messages.replace(this.hub,
				List.of(WorkflowMessages.replacement(row, this.messages.createOutcome(failure, true))));
	}

	/**
	 * Return whether the request of a watchdog has been handled and waits for the result,
	 * which makes the watchdog obsolete. Blocks.
	 */
	boolean isWaiting(MessageDocument watchdog) {
		return watchdog.untilComplete()
				&& waitingFor(watchdog.header().recipient()).contains(watchdog.header().requestId());
	}

	private Set<String> waitingFor(String processId) {
		return WaitingRequest.allOf(SnapshotFormat.fromColumns(this.processes.state(this.hub, processId)).reminders())
			.stream()
			.map(WaitingRequest::id)
			.collect(Collectors.toSet());
	}

}
