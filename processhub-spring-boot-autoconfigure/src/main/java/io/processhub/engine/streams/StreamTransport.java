/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.streams;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;

import org.apache.commons.logging.Log;

import io.processhub.ProcessHubException;
import io.processhub.cluster.Lane;
import io.processhub.cluster.Membership;
import io.processhub.cluster.Messaging;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.PayloadSerializer;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.EscapingLog;
import io.processhub.wire.WireWriter;

/**
 * Transports the messages of streams between members, in order for each subscription.
 * Messages within a node use the same format, so that local and remote streams behave
 * alike. A message can be lost, which the subscriber detects.
 *
 * @param context the context of the hub
 * @param payloads serializes items
 * @param membership the cluster membership
 * @param messaging sends messages to other members
 * @param localReceiver receives the messages that are addressed to this member
 */
public record StreamTransport(HubContext context, PayloadSerializer payloads, Membership membership,
		Messaging messaging, BiConsumer<String, Frame> localReceiver) {

	/**
	 * The interval at which a subscriber sends heartbeats.
	 */
	static final Duration HEARTBEAT = Duration.ofSeconds(5);

	private static final Log logger = EscapingLog.of(StreamTransport.class);

	String hub() {
		return this.context.hubId();
	}

	boolean isMember(String member) {
		return this.membership.members().contains(member);
	}

	/**
	 * Send a message. Must be called without holding a lock.
	 */
	void send(String member, long subscription, WireWriter message) {
		if (member.equals(this.membership.local())) {
			this.localReceiver.accept(member, Frame.read(message.toByteArray()));
			return;
		}
		try {
			this.messaging.send(member, Lane.MESSAGE, Long.hashCode(subscription), message.toByteArray());
		}
		catch (ProcessHubException ex) {
			logger.debug("Hub '" + hub() + "' dropped a message of a stream", ex);
		}
	}

	void unsubscribe(String member, long subscription) {
		send(member, subscription, Frame.begin(MessageKind.UNSUBSCRIBE, subscription, 0));
	}

	/**
	 * Run a task on an executor, or on the calling thread if the executor has shut down,
	 * because a subscriber must still receive its terminal signal.
	 */
	static void execute(Executor executor, Runnable task) {
		try {
			executor.execute(task);
		}
		catch (RejectedExecutionException ex) {
			task.run();
		}
	}

}
