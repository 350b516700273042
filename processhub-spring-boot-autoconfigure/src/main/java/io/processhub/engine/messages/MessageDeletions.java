/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import io.processhub.HubNode;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.wire.WireWriter;

/**
 * Propagates the deletion of durable messages to the nodes that have already read them.
 * The deleting node announces the ids. Because an announcement can be lost, each node
 * also verifies that the messages that stay in its memory for several seconds still
 * exist.
 * <p>
 * A deletion applies only to the copy in memory. If the store returns the id again after
 * it has lost commits, the message is delivered once that loss has been noticed or the
 * tombstone has expired.
 */
public final class MessageDeletions {

	private static final Duration VERIFICATION_INTERVAL = Duration.ofSeconds(5);

	private static final Duration ANNOUNCEMENT_TIMEOUT = Duration.ofSeconds(2);

	private static final long TOMBSTONE_NANOS = Duration.ofMinutes(1).toNanos();

	private static final int MAX_TOMBSTONES = 20_000;

	private final Map<Long, Entry> tracked = new HashMap<>();

	/**
	 * The deleted messages that a read or a grant in flight may still contain, with the
	 * times of their announcements, oldest first.
	 */
	private final Map<Long, Long> tombstones = new LinkedHashMap<>();

	private final List<Consumer<Set<Long>>> listeners = new CopyOnWriteArrayList<>();

	private final CoalescingTask verification;

	private boolean timerSet;

	private final HubContext context;

	private final MessageTable table;

	private final Nodes nodes;

	private final Requests requests;

	public MessageDeletions(HubContext context, MessageTable table, Nodes nodes, Requests requests) {
		this.context = context;
		this.table = table;
		this.nodes = nodes;
		this.requests = requests;
		this.verification = new CoalescingTask(context.background(), "Looking for deleted messages", this::verify);
	}

	/**
	 * Register a listener for the ids of deleted messages, which must not block.
	 */
	public void addListener(Consumer<Set<Long>> listener) {
		this.listeners.add(listener);
	}

	/**
	 * Track a message while this node has it in memory. Each call must be matched by a
	 * call to {@link #untrack}.
	 */
	public synchronized void track(long id) {
		Entry entry = this.tracked.computeIfAbsent(id, (key) -> new Entry());
		entry.references++;
		expireTombstones();
		if (this.tombstones.containsKey(id)) {
			entry.deleted = true;
			entry.announced = true;
		}
		scheduleVerification();
	}

	public synchronized void untrack(long id) {
		this.tracked.computeIfPresent(id, (key, entry) -> (--entry.references > 0) ? entry : null);
	}

	public synchronized boolean isDeleted(long id) {
		Entry entry = this.tracked.get(id);
		return entry != null && entry.deleted;
	}

	/**
	 * Return whether a message in memory has been deleted on purpose. A message that is
	 * merely missing may have been lost by the database.
	 */
	public synchronized boolean isAnnounced(long id) {
		Entry entry = this.tracked.get(id);
		return entry != null && entry.announced;
	}

	/**
	 * Record that an open transaction of this node has deleted a message. That
	 * transaction may belong to the handler of the message.
	 */
	synchronized void expect(long id) {
		Entry entry = this.tracked.get(id);
		if (entry != null) {
			entry.announced = true;
		}
	}

	/**
	 * Forget the deleted ids, because the database has lost commits and may assign these
	 * ids again.
	 */
	public synchronized void clearTombstones() {
		this.tombstones.clear();
	}

	/**
	 * Notify all nodes of messages whose deletion has been committed.
	 * @return a stage that completes normally when each node has replied or timed out
	 */
	public CompletionStage<Void> announce(Collection<Long> ids) {
		onDeleted(ids);
		Cluster cluster = this.nodes.cluster();
		if (ids.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		List<CompletableFuture<?>> replies = new ArrayList<>();
		for (HubNode node : cluster.others()) {
			String member = cluster.member(node.id());
			if (member != null) {
				replies.add(this.requests.ask(member, MessageKind.DELETED, Long.BYTES * ids.size(),
						ANNOUNCEMENT_TIMEOUT, (writer) -> writer.writeAll(ids, WireWriter::writeLong)));
			}
		}
		return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new)).exceptionally((failure) -> null);
	}

	/**
	 * Apply an announcement on this node.
	 */
	public void onDeleted(Collection<Long> ids) {
		synchronized (this) {
			for (Long id : ids) {
				this.tombstones.putIfAbsent(id, this.context.now());
				expect(id);
			}
			expireTombstones();
		}
		onMissing(ids);
	}

	/**
	 * Mark the copies in memory as deleted. A message that is only found missing gets no
	 * tombstone, because the database may have lost it, and may assign its id again.
	 */
	private void onMissing(Collection<Long> ids) {
		synchronized (this) {
			for (Long id : ids) {
				Entry entry = this.tracked.get(id);
				if (entry != null) {
					entry.deleted = true;
				}
			}
		}
		Set<Long> deleted = new LinkedHashSet<>(ids);
		this.listeners.forEach((listener) -> listener.accept(deleted));
	}

	private void expireTombstones() {
		Iterator<Long> times = this.tombstones.values().iterator();
		while (times.hasNext()
				&& (this.context.now() - times.next() > TOMBSTONE_NANOS || this.tombstones.size() > MAX_TOMBSTONES)) {
			times.remove();
		}
	}

	private void scheduleVerification() {
		if (!this.timerSet && !this.tracked.isEmpty() && !this.table.isClosed()) {
			this.timerSet = true;
			this.context.pollLater(VERIFICATION_INTERVAL, this.verification::trigger);
		}
	}

	private CompletionStage<?> verify() {
		List<Long> ids = beginVerification();
		if (ids.isEmpty() || this.table.isClosed()) {
			return CompletableFuture.completedStage(null);
		}
		return this.table.query((store, hub) -> this.table.store().findExisting(hub, ids))
			// The next round repeats a failed query
			.exceptionally((failure) -> Set.copyOf(ids))
			.thenAccept((existing) -> onMissing(ids.stream().filter((id) -> !existing.contains(id)).toList()));
	}

	/**
	 * Return the messages that have been in memory since the previous round.
	 */
	private synchronized List<Long> beginVerification() {
		this.timerSet = false;
		scheduleVerification();
		List<Long> ids = new ArrayList<>();
		this.tracked.forEach((id, entry) -> {
			if (entry.seen && !entry.deleted) {
				ids.add(id);
			}
			entry.seen = true;
		});
		return ids;
	}

	private static final class Entry {

		private int references;

		private boolean seen;

		private boolean deleted;

		private boolean announced;

	}

}
