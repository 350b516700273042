/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.NodeOverloadedException;
import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.routing.ProcessCreator;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.registry.Registry;
import io.processhub.store.NewMessage;
import io.processhub.store.QueueHead;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.time.Backoff;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Notifies the node of a process that durable messages are waiting for it, and starts
 * on-demand processes that have waiting messages. A lost notification only causes a
 * delay, because the {@link MessagePoller} repeats it.
 */
public final class MessageNotifier {

	private static final Log logger = EscapingLog.of(MessageNotifier.class);

	/**
	 * Stands for the id of a message that has just been sent and is not the outcome of a
	 * request.
	 */
	private static final long JUST_SENT = Long.MAX_VALUE;

	private static final int MAX_STARTING_PER_TYPE = 2000;

	/**
	 * The delay before a failed start is retried.
	 */
	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofSeconds(10));

	/**
	 * The processes to notify, each with the lowest id that its messages may have.
	 */
	private final Map<String, Long> pending = new LinkedHashMap<>();

	/**
	 * For each type, the processes that are being started, and whether each has been
	 * notified again since.
	 */
	private final Map<String, Map<String, Boolean>> startingByType = new ConcurrentHashMap<>();

	private final DeferredStarts deferred = new DeferredStarts();

	/**
	 * The processes whose start is not attempted for a while, each with the reason.
	 */
	private final Map<String, String> unstartable = new ConcurrentHashMap<>();

	private final RateLimitedLog warnings;

	private final HubContext context;

	private final Registry registry;

	private final Nodes nodes;

	private final Requests requests;

	private final NodeReadiness readiness;

	private final ProcessCreator creator;

	private final MessageReader reader;

	private final CommitReads commitReads;

	/**
	 * Receives the record of a process that gets a message after its node has left.
	 */
	private final Consumer<ProcessRecord> orphans;

	private final AbsentRecipients absent;

	private final WorkflowMessages messages;

	public MessageNotifier(HubContext context, Registry registry, Nodes nodes, Requests requests,
			NodeReadiness readiness, ProcessCreator creator, MessageReader reader, AbsentRecipients absent,
			WorkflowMessages messages, CommitReads commitReads, Consumer<ProcessRecord> orphans) {
		this.orphans = orphans;
		this.commitReads = commitReads;
		this.absent = absent;
		this.messages = messages;
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.requests = requests;
		this.readiness = readiness;
		this.creator = creator;
		this.reader = reader;
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
	}

	/**
	 * Notify the node of a process asynchronously, batched with the notifications for
	 * other messages of the same commit.
	 */
	public void notifyRecipients(String processId) {
		enqueue(processId, 0);
	}

	/**
	 * Notify the node of a process of a message that is not the outcome of a request, and
	 * may therefore create the process.
	 */
	void onMessageSent(NewMessage message) {
		if (this.commitReads.needsNotification(message)) {
			enqueue(message.processId(), JUST_SENT);
		}
	}

	void onOutcomeSent(NewMessage outcome) {
		if (this.commitReads.needsNotification(outcome)) {
			enqueue(outcome.processId(), 0);
		}
	}

	CommitReads commitReads() {
		return this.commitReads;
	}

	private void enqueue(String processId, long firstId) {
		boolean first;
		synchronized (this.pending) {
			first = this.pending.isEmpty();
			this.pending.merge(processId, firstId, Math::min);
		}
		if (first) {
			this.context.background().execute(this::notifyPending);
		}
	}

	private void notifyPending() {
		List<QueueHead> taken = new ArrayList<>();
		synchronized (this.pending) {
			this.pending.forEach((id, firstId) -> taken.add(new QueueHead(id, firstId)));
			this.pending.clear();
		}
		notifyRecipients(taken);
	}

	/**
	 * Notify the nodes of processes that have waiting messages, and start the on-demand
	 * processes that are not running.
	 * @return a stage that completes when those starts have ended
	 */
	CompletionStage<Void> notifyRecipients(List<QueueHead> recipients) {
		Map<String, List<QueueHead>> byNode = new LinkedHashMap<>();
		List<CompletableFuture<?>> starts = new ArrayList<>();
		for (QueueHead recipient : recipients) {
			String id = recipient.processId();
			ProcessRecord record = this.registry.get(id);
			if (record != null && record.state() != ProcessState.FAILED) {
				byNode.computeIfAbsent(record.node(), (node) -> new ArrayList<>()).add(recipient);
			}
			else {
				starts.add(start(id, recipient.firstId() != JUST_SENT).toCompletableFuture());
			}
		}
		byNode.forEach(this::notifyNode);
		return CompletableFuture.allOf(starts.toArray(CompletableFuture[]::new));
	}

	private void notifyNode(String node, List<QueueHead> recipients) {
		List<String> ids = recipients.stream().map(QueueHead::processId).toList();
		List<QueueHead> oldTasks = recipients.stream()
			.filter((each) -> each.firstId() != JUST_SENT && TaskType.nameOf(each.processId()) != null)
			.toList();
		Cluster cluster = this.nodes.cluster();
		String member = cluster.member(node);
		if (node.equals(this.context.node().id())) {
			read(ids, oldTasks);
		}
		else if (member != null) {
			this.requests.sendOneWay(member, MessageKind.NOTICE, 32 * ids.size(),
					(writer) -> writer.writeAll(ids, WireWriter::writeString)
						.writeAll(oldTasks,
								(out, head) -> out.writeString(head.processId()).writeLong(head.firstId())));
		}
		else {
			// Older messages wait for the failover, which wakes their recipients at a
			// pace
			recipients.stream()
				.filter((each) -> each.firstId() == JUST_SENT)
				.map((each) -> this.registry.get(each.processId()))
				.filter(Objects::nonNull)
				.forEach(this.orphans);
		}
	}

	/**
	 * Handle the notification from another node.
	 */
	public void onNotice(WireReader body) {
		List<String> ids = body.readAll(WireReader::readString);
		read(ids, body.readAll((in) -> new QueueHead(in.readString(), in.readLong())));
	}

	private void read(List<String> ids, List<QueueHead> oldTasks) {
		oldTasks.forEach(this.messages.taskReader().floors()::lower);
		this.reader.read(ids);
	}

	private CompletionStage<?> start(String id, boolean mayHaveOutcome) {
		ProcessSpec spec = this.context.onDemand(id);
		String type = (spec != null) ? spec.type() : "";
		Map<String, Boolean> starting = this.startingByType.computeIfAbsent(type, (key) -> new ConcurrentHashMap<>());
		boolean examine = mayHaveOutcome && this.registry.get(id) == null && this.absent.mayBeRequester(id);
		if ((spec == null && !examine) || !this.readiness.mayAct() || this.unstartable.containsKey(id)) {
			return CompletableFuture.completedStage(null);
		}
		if (starting.size() >= MAX_STARTING_PER_TYPE) {
			if (!mayHaveOutcome) {
				this.deferred.add(type, id);
			}
			return CompletableFuture.completedStage(null);
		}
		this.deferred.remove(type, id);
		if (starting.merge(id, false, (before, ignored) -> true)) {
			return CompletableFuture.completedStage(null);
		}
		CompletionStage<Boolean> wanted = examine ? this.absent.examine(id) : CompletableFuture.completedStage(true);
		return wanted.thenCompose((create) -> create ? create(id, spec) : CompletableFuture.completedStage(null))
			.handle((started, failure) -> {
				ProcessRecord record = this.registry.get(id);
				// A node without room has not attempted the start, and the MessagePoller
				// soon repeats the notification
				if (failure != null && !(FailureCode.unwrap(failure) instanceof NodeOverloadedException)) {
					String reason = "does not start: " + ErrorText.withRoot(FailureCode.unwrap(failure));
					this.unstartable.put(id, reason);
					this.context.retryLater(BACKOFF, () -> this.unstartable.remove(id));
					this.warnings.warn(() -> "Durable messages wait for %s of hub '%s', which %s"
						.formatted(TaskType.describe(id), this.context.hubId(), reason));
				}
				boolean again = Boolean.TRUE.equals(starting.remove(id));
				// A deferred message no longer counts as just sent, because another node
				// may have delivered it
				this.deferred.poll(type).ifPresent(this::notifyRecipients);
				if (record != null) {
					notifyNode(record.node(), List.of(new QueueHead(id, 0)));
				}
				else if (again) {
					notifyRecipients(id);
				}
				return null;
			});
	}

	private CompletionStage<Void> create(String id, @Nullable ProcessSpec spec) {
		if (spec != null) {
			return this.creator.create(spec).thenApply((started) -> null);
		}
		// Do not read an undeliverable message again after every poll
		this.unstartable.put(id, AbsentRecipients.whyMissing(id));
		this.context.pollLater(BACKOFF.maxDelay(), () -> this.unstartable.remove(id));
		return CompletableFuture.completedStage(null);
	}

	/**
	 * Return whether the messages of a process are undeliverable as far as this node
	 * knows, because the process is not running and can be neither taken over nor started
	 * on demand.
	 */
	public boolean isStuck(String id) {
		ProcessRecord record = this.registry.get(id);
		if (record != null && record.state() != ProcessState.FAILED) {
			return isStranded(record);
		}
		return this.context.onDemand(id) == null || this.unstartable.containsKey(id);
	}

	/**
	 * Return why a process {@linkplain #isStuck is stuck}, as the predicate of a
	 * sentence.
	 */
	public String whyStuck(String id) {
		ProcessRecord record = this.registry.get(id);
		if (record == null) {
			return this.unstartable.getOrDefault(id, AbsentRecipients.whyMissing(id));
		}
		return (record.state() == ProcessState.FAILED) ? "has failed permanently, and must be started again"
				: "has no node that can run it";
	}

	private boolean isStranded(ProcessRecord record) {
		Cluster cluster = this.nodes.cluster();
		if (cluster.member(record.node()) != null) {
			return false;
		}
		// The view lists the types of the nodes only if they differ
		String type = record.spec().type();
		boolean known = cluster.types().isEmpty() ? this.context.types().containsKey(type)
				: cluster.view().nodes().stream().anyMatch((node) -> cluster.knows(node, type));
		return !known || cluster.isWaiting(record);
	}

}
