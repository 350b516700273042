/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.protocol;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import org.apache.commons.logging.Log;

import io.processhub.ProcessUnavailableException;
import io.processhub.cluster.Broadcast;
import io.processhub.cluster.Lane;
import io.processhub.cluster.Membership;
import io.processhub.cluster.Messaging;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.time.HubScheduler;
import io.processhub.time.HubScheduler.Cancellable;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Sends control messages to other nodes and correlates requests with their replies. A
 * request completes when its reply arrives, and fails when it times out or the receiving
 * member leaves the cluster.
 */
public final class Requests {

	private static final Log logger = EscapingLog.of(Requests.class);

	private final String hub;

	private final Membership membership;

	private final Messaging messaging;

	private final Broadcast broadcast;

	private final HubScheduler scheduler;

	private final RateLimitedLog warnings;

	private final AtomicLong correlations;

	private final Map<Long, Pending> pending = new ConcurrentHashMap<>();

	public Requests(HubContext context, Membership membership, Messaging messaging, Broadcast broadcast) {
		this.hub = context.hubId();
		this.membership = membership;
		this.messaging = messaging;
		this.broadcast = broadcast;
		this.scheduler = context.scheduler();
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
		// Start at a random id, so that late replies to an earlier run of the hub on this
		// member do not match new requests
		this.correlations = new AtomicLong(context.random().nextLong() >>> 2);
	}

	public CompletableFuture<WireReader> ask(String member, MessageKind kind, int expectedSize, Duration timeout,
			Consumer<WireWriter> body) {
		return ask(member, kind, expectedSize, timeout, body, (partial) -> {
		});
	}

	/**
	 * Send a request whose receiver may send partial replies before the final one.
	 * @param partialReplies receives the partial replies, which can be lost or duplicated
	 */
	public CompletableFuture<WireReader> ask(String member, MessageKind kind, int expectedSize, Duration timeout,
			Consumer<WireWriter> body, Consumer<WireReader> partialReplies) {
		long correlation = this.correlations.incrementAndGet();
		Pending request = new Pending(member, kind, new CompletableFuture<>(), partialReplies);
		this.pending.put(correlation, request);
		Cancellable timer = this.scheduler.schedule(timeout,
				() -> fail(correlation, "did not answer within " + timeout.toMillis() + " ms"));
		request.reply().whenComplete((reply, failure) -> timer.cancel());
		WireWriter writer = Frame.begin(kind, correlation, expectedSize);
		body.accept(writer);
		if (!send(member, 0, writer.toByteArray())) {
			fail(correlation, "cannot accept more messages at the moment");
		}
		else if (!this.membership.members().contains(member)) {
			fail(correlation, "has left");
		}
		return request.reply();
	}

	public void sendOneWay(String member, MessageKind kind, int expectedSize, Consumer<WireWriter> body) {
		sendOneWay(member, write(kind, expectedSize, body));
	}

	/**
	 * Send a one-way message that is already serialized, so that a message for several
	 * members is serialized only once.
	 */
	public void sendOneWay(String member, byte[] message) {
		sendOneWay(member, 0, message);
	}

	/**
	 * Send a one-way message with an explicit ordering key.
	 * @param key the ordering key; the message does not queue behind messages with other
	 * keys
	 */
	public void sendOneWay(String member, int key, byte[] message) {
		send(member, key, message);
	}

	/**
	 * Broadcast registry changes to all other members.
	 */
	public void broadcast(byte[] message) {
		try {
			this.broadcast.publish(message);
		}
		catch (ProcessUnavailableException ex) {
			this.warnings
				.warn(() -> ("Hub '%s' could not send an update to the other nodes, which will catch up later: %s")
					.formatted(this.hub, ex.getMessage()));
		}
	}

	public static byte[] write(MessageKind kind, int expectedSize, Consumer<WireWriter> body) {
		WireWriter writer = Frame.begin(kind, 0, expectedSize);
		body.accept(writer);
		return writer.toByteArray();
	}

	public void reply(String member, long correlation, Consumer<WireWriter> body) {
		reply(MessageKind.ANSWER, member, correlation, body);
	}

	public void replyPartially(String member, long correlation, Consumer<WireWriter> body) {
		reply(MessageKind.PARTIAL_ANSWER, member, correlation, body);
	}

	private void reply(MessageKind kind, String member, long correlation, Consumer<WireWriter> body) {
		WireWriter writer = Frame.begin(kind, correlation, 256);
		body.accept(writer);
		send(member, 1, writer.toByteArray());
	}

	private boolean send(String member, int key, byte[] message) {
		try {
			this.messaging.send(member, Lane.CONTROL, key, message);
			return true;
		}
		catch (ProcessUnavailableException ex) {
			this.warnings.warn(() -> "Hub '%s' dropped a message to %s: %s".formatted(this.hub,
					this.membership.address(member), ex.getMessage()));
			return false;
		}
	}

	public void onReply(String member, Frame frame) {
		Pending request = this.pending.get(frame.correlation());
		if (request != null && request.member().equals(member) && this.pending.remove(frame.correlation(), request)) {
			request.reply().complete(frame.body());
		}
	}

	public void onPartialReply(String member, Frame frame) {
		Pending request = this.pending.get(frame.correlation());
		if (request != null && request.member().equals(member)) {
			request.partialReplies().accept(frame.body());
		}
	}

	public void membersChanged() {
		this.pending.forEach((correlation, request) -> {
			if (!this.membership.members().contains(request.member()) || this.membership.lacksHub(request.member())) {
				fail(correlation, "has left");
			}
		});
	}

	private void fail(long correlation, String why) {
		Pending request = this.pending.remove(correlation);
		if (request != null) {
			request.reply()
				.completeExceptionally(
						new ProcessUnavailableException(this.hub, null, "Node at %s %s (request %s of hub '%s')"
							.formatted(this.membership.address(request.member()), why, request.kind(), this.hub)));
		}
	}

	private record Pending(String member, MessageKind kind, CompletableFuture<WireReader> reply,
			Consumer<WireReader> partialReplies) {

	}

}
