/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.directory.ProcessRecord;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;

/**
 * Keeps this node's messages to a process in order when the process moves between two
 * other nodes. Earlier messages may still be in flight through the old node, and messages
 * that are sent directly to the new node would overtake them.
 * <p>
 * Before its first message to the new node, this node therefore performs a
 * <em>flush</em>: it sends a marker through the old node, behind the earlier messages.
 * New messages for the process wait until the marker has arrived, but for three seconds
 * at most. They do not wait if the old or the new node has left, because messages are
 * lost in that case anyway.
 */
public final class RouteFlushes {

	/**
	 * How long after a move a flush is still needed, because earlier messages may be in
	 * flight through the old node.
	 */
	private static final Duration ROUTE_RETENTION = Duration.ofSeconds(5);

	static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(3);

	private final HubContext context;

	private final Registry registry;

	private final Nodes nodes;

	private final RemoteMessageSender remoteSender;

	private final Consumer<String> whenEnded;

	private final AtomicLong correlations;

	private final AtomicBoolean cleanupScheduled = new AtomicBoolean();

	/**
	 * The pending flushes of processes that have moved, by record id.
	 */
	private final Map<String, Flush> flushes = new ConcurrentHashMap<>();

	RouteFlushes(HubContext context, Registry registry, Nodes nodes, RemoteMessageSender remoteSender,
			Consumer<String> whenEnded) {
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.remoteSender = remoteSender;
		this.whenEnded = whenEnded;
		// Start at a random value, so that late acknowledgements to a hub that previously
		// ran on this member do not match new flushes
		this.correlations = new AtomicLong(context.random().nextLong() >>> 2);
	}

	/**
	 * Register a pending flush if a registry change moves a process away from a node
	 * other than this one. Must be called before the change is visible in the registry,
	 * so that no message is sent to the new node without waiting for the flush.
	 */
	void moving(@Nullable ProcessRecord before, @Nullable ProcessRecord after) {
		if (before == null || after == null || before.node().equals(after.node())
				|| before.node().equals(this.context.node().id())
				|| this.nodes.cluster().member(before.node()) == null) {
			return;
		}
		this.flushes.compute(before.id(), (id, current) -> {
			Flush flush = new Flush(id, before.node(), this.context.now());
			if (current == null) {
				return flush;
			}
			current.append(flush);
			return current;
		});
		scheduleCleanup();
	}

	private void removeExpired() {
		this.flushes.forEach((id, flush) -> isPending(id, false));
		this.cleanupScheduled.set(false);
		scheduleCleanup();
	}

	private void scheduleCleanup() {
		if (!this.flushes.isEmpty() && this.cleanupScheduled.compareAndSet(false, true)) {
			this.context.scheduler().schedule(ROUTE_RETENTION, this::removeExpired);
		}
	}

	/**
	 * Return whether a message has to wait for a flush, and send the flush marker if it
	 * has not been sent yet. The caller must read the registry first: {@link #moving}
	 * runs before a move becomes visible there, so this order never misses a flush.
	 * @param recordId the instance that the message is addressed to
	 */
	boolean isPending(String recordId) {
		return !this.flushes.isEmpty() && isPending(recordId, true);
	}

	private boolean isPending(String recordId, boolean begin) {
		Flush flush = this.flushes.get(recordId);
		if (flush == null) {
			return false;
		}
		if (isOver(flush)) {
			ended(flush);
			return isPending(recordId, begin);
		}
		if (begin && begin(flush)) {
			ended(flush);
			return isPending(recordId, true);
		}
		return true;
	}

	/**
	 * Send the flush marker if it has not been sent and both the old and the new node are
	 * known.
	 * @return {@code true} only if a send was attempted and failed; {@code false} if it
	 * succeeded or was not attempted
	 */
	private boolean begin(Flush flush) {
		String member = this.nodes.cluster().member(flush.node);
		ProcessRecord record = this.registry.get(flush.recordId);
		String target = (record != null) ? this.nodes.cluster().member(record.node()) : null;
		return member != null && target != null
				&& flush.begin(this.correlations.incrementAndGet(), member, target, this.context.now())
				&& !this.remoteSender.sendFlush(flush.recordId, member,
						FlushMarker.write(flush.recordId, flush.correlation, 1, FLUSH_TIMEOUT.toMillis(), ""));
	}

	private boolean isOver(Flush flush) {
		long age = this.context.now() - flush.since;
		if (flush.isBegun()) {
			return age > FLUSH_TIMEOUT.toNanos() || isGone(flush.member) || isGone(flush.target);
		}
		return age > ROUTE_RETENTION.toNanos() || isGone(this.nodes.cluster().member(flush.node));
	}

	private boolean isGone(@Nullable String member) {
		return member == null || !this.remoteSender.isMember(member);
	}

	/**
	 * Handle the acknowledgement that a flush marker has reached the node of its process.
	 */
	void ended(long correlation, String recordId) {
		Flush flush = this.flushes.get(recordId);
		if (flush != null && flush.isBegun() && flush.correlation == correlation) {
			ended(flush);
		}
	}

	private void ended(Flush flush) {
		this.flushes.computeIfPresent(flush.recordId, (id, current) -> (current == flush) ? flush.next : current);
		this.whenEnded.accept(flush.recordId);
	}

	/**
	 * One pending flush, which waits for the messages that are in flight through the
	 * previous node of a process.
	 */
	private static final class Flush {

		private final String recordId;

		private final String node;

		private volatile long since;

		private volatile @Nullable String member;

		private volatile @Nullable String target;

		private volatile long correlation;

		private volatile @Nullable Flush next;

		Flush(String recordId, String node, long since) {
			this.recordId = recordId;
			this.node = node;
			this.since = since;
		}

		boolean isBegun() {
			return this.correlation != 0;
		}

		synchronized boolean begin(long correlation, String member, String target, long now) {
			if (isBegun()) {
				return false;
			}
			this.member = member;
			this.target = target;
			this.since = now;
			this.correlation = correlation;
			return true;
		}

		/**
		 * Append a flush to run after this one, because the process has moved again.
		 */
		void append(Flush flush) {
			Flush current = this.next;
			if (current == null) {
				this.next = flush;
			}
			else {
				current.append(flush);
			}
		}

	}

}
