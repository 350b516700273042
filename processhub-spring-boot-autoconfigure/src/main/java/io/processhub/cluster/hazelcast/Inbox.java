/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.Lane;
import io.processhub.cluster.Messaging.MessageReceiver;
import io.processhub.cluster.Registration;
import io.processhub.cluster.direct.GuardedReceiver;
import io.processhub.logging.RateLimitedLog;
import io.processhub.wire.WireException;

/**
 * Receives the batches of messages that other members send to a hub as Hazelcast executor
 * tasks. Replies that are ready immediately are returned as the result of the task,
 * instead of being sent separately.
 */
public final class Inbox {

	private static final Log logger = LogFactory.getLog(Inbox.class);

	private static final int MAX_SPINS = (Runtime.getRuntime().availableProcessors() > 1) ? 2000 : 0;

	private static final int MIN_SPINS = MAX_SPINS / 64;

	private final Predicate<String> members;

	private final RateLimitedLog warnings = new RateLimitedLog(logger, System::nanoTime);

	private final GuardedReceiver receiver = new GuardedReceiver(this.warnings);

	private final ThreadLocal<@Nullable Boolean> receivingReplies = new ThreadLocal<>();

	/**
	 * The reply collectors of the batches that are still being handled.
	 */
	private final Set<ReplyCollector> collectors = ConcurrentHashMap.newKeySet();

	/**
	 * How many times a thread spins for a reply before it parks. The limit doubles when
	 * spinning succeeds, and is halved when it does not.
	 */
	private volatile int spins = MAX_SPINS;

	/**
	 * Create an inbox.
	 * @param members tests whether a sender is a member of the cluster
	 */
	public Inbox(Predicate<String> members) {
		this.members = members;
	}

	public Registration receive(MessageReceiver handler) {
		return this.receiver.register(handler);
	}

	byte @Nullable [] receiveBatch(Batch batch) {
		if (!this.members.test(batch.sender())) {
			this.warnings
				.warn(() -> "Ignored a batch for hub '%s' that names no member as its sender".formatted(batch.hub()));
			return null;
		}
		ReplyCollector collector = new ReplyCollector(batch.sender());
		this.collectors.add(collector);
		try {
			batch.messages()
				.forEach((message) -> this.receiver.receive(batch.sender(), batch.lane(), message, collector));
			if (collector.isOneExpected()) {
				int current = this.spins;
				this.spins = collector.spin(current) ? Math.min(MAX_SPINS, 2 * current)
						: Math.max(MIN_SPINS, current / 2);
			}
			List<byte[]> replies = collector.awaitReplies();
			return replies.isEmpty() ? null : Batch.messagesToBytes(replies);
		}
		finally {
			this.collectors.remove(collector);
		}
	}

	/**
	 * Try to return a reply as part of the result of an executor task. This is possible
	 * only while a batch from the same member is being handled.
	 * @param member the member that the reply is for
	 * @return whether the reply was added; if not, the caller must send it
	 */
	public boolean offerReply(String member, byte[] reply) {
		for (ReplyCollector collector : this.collectors) {
			if (collector.offer(member, reply)) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Handle the replies that another member has returned as the result of a
	 * {@code BatchTask}.
	 * @param member the member that sent them
	 */
	public void receiveReplies(String member, byte[] replies) {
		this.receivingReplies.set(true);
		try {
			Batch.messagesFromBytes(replies).forEach((reply) -> this.receiver.receive(member, Lane.REPLY, reply, null));
		}
		catch (WireException ex) {
			this.warnings.warn(() -> "Ignored malformed replies from member " + member + ": " + ex.getMessage());
		}
		finally {
			this.receivingReplies.remove();
		}
	}

	/**
	 * Return whether the calling thread is a Hazelcast thread that is delivering replies.
	 * Such a thread must not send batches itself.
	 */
	public boolean isReceivingReplies() {
		return this.receivingReplies.get() != null;
	}

}
