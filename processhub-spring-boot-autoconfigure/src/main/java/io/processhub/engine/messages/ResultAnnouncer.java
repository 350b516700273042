/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.time.Backoff;
import io.processhub.wire.WireWriter;

/**
 * Notifies the {@link ResultWaiters} of all nodes that processes may have completed or
 * been removed. An announcement has only ids, so a late or duplicated one is harmless. A
 * node that may have missed an announcement reads all results that it waits for.
 */
public final class ResultAnnouncer {

	private static final int BATCH = 1000;

	private static final Duration TIMEOUT = Duration.ofSeconds(3);

	/**
	 * How long the reply to an announcement waits for the reads of the receiver.
	 */
	private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofSeconds(1));

	private final Queue<Entry> unsent = new ConcurrentLinkedQueue<>();

	private final Map<String, CompletableFuture<Void>> unconfirmed = new ConcurrentHashMap<>();

	/**
	 * The members for which a retry is scheduled.
	 */
	private final Set<String> outdated = ConcurrentHashMap.newKeySet();

	private final CoalescingTask sendTask;

	private final HubContext context;

	private final Nodes nodes;

	private final Requests requests;

	private final ResultWaiters waiters;

	public ResultAnnouncer(HubContext context, Nodes nodes, Requests requests, ResultWaiters waiters) {
		this.context = context;
		this.nodes = nodes;
		this.requests = requests;
		this.waiters = waiters;
		this.sendTask = new CoalescingTask(context.background(), "Announcing results", this::sendNext);
	}

	public void announce(Collection<String> ids) {
		for (String id : ids) {
			CompletableFuture<Void> confirmed = new CompletableFuture<>();
			this.unconfirmed.put(id, confirmed);
			confirmed.thenRun(() -> this.unconfirmed.remove(id, confirmed));
			this.unsent.add(new Entry(id, confirmed));
		}
		this.sendTask.trigger();
	}

	/**
	 * Return a stage that completes when the nodes have read the announced results of the
	 * given processes, or have timed out. A process that stops right after completing
	 * keeps its row until then.
	 */
	public CompletionStage<Void> whenAnnounced(Collection<String> ids) {
		return CompletableFuture
			.allOf(ids.stream().map(this.unconfirmed::get).filter(Objects::nonNull).toArray(CompletableFuture[]::new));
	}

	private CompletionStage<?> sendNext() {
		List<Entry> batch = Stream.generate(this.unsent::poll).limit(BATCH).takeWhile(Objects::nonNull).toList();
		List<String> ids = batch.stream().map(Entry::id).toList();
		if (ids.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		this.sendTask.trigger();
		List<CompletableFuture<?>> replies = new ArrayList<>();
		replies.add(onAnnouncement(ids).toCompletableFuture());
		receivers(this.nodes.cluster()).forEach((member) -> replies.add(send(member, ids)));
		CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
			.whenComplete((done, failure) -> batch.forEach((each) -> each.confirmed().complete(null)));
		// The next batch does not wait for an unresponsive node
		return CompletableFuture.completedStage(null);
	}

	private List<String> receivers(Cluster cluster) {
		return cluster.others().stream().map((node) -> cluster.member(node.id())).filter(Objects::nonNull).toList();
	}

	private CompletableFuture<?> send(String member, List<String> ids) {
		return this.requests
			.ask(member, MessageKind.RESULTS, 32 * ids.size(), TIMEOUT,
					(writer) -> writer.writeAll(ids, WireWriter::writeString))
			.whenComplete((reply, failure) -> {
				if (failure != null && !this.waiters.isClosed() && this.outdated.add(member)) {
					this.context.retryLater(BACKOFF, () -> retry(member));
				}
			});
	}

	private void retry(String member) {
		this.outdated.remove(member);
		if (receivers(this.nodes.cluster()).contains(member)) {
			send(member, List.of());
		}
	}

	/**
	 * Apply an announcement on this node.
	 * @param ids the process ids, or an empty list for all processes
	 */
	public CompletionStage<Void> onAnnouncement(List<String> ids) {
		if (ids.isEmpty()) {
			this.waiters.refreshAll();
		}
		return TimeLimit.withTimeout(this.context, this.waiters.onAnnounced(ids), READ_TIMEOUT, () -> null);
	}

	/**
	 * Make up for the announcements that a departed node has not sent, and for those from
	 * the other side of a partition.
	 */
	public void clusterChanged(Cluster before, Cluster after) {
		if (!before.membersLeft(after).isEmpty() || !after.membersLeft(before).isEmpty()) {
			this.waiters.refreshAll();
		}
		if (this.nodes.hasLostNode(before, after)) {
			this.waiters.onNodeLost();
		}
	}

	private record Entry(String id, CompletableFuture<Void> confirmed) {
	}

}
