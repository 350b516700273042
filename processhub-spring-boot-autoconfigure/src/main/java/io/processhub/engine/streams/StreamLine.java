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
import org.apache.commons.logging.LogFactory;

import io.processhub.ProcessHubException;
import io.processhub.cluster.Lane;
import io.processhub.cluster.Membership;
import io.processhub.cluster.Messaging;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.PayloadSerializer;
import io.processhub.engine.support.HubContext;
import io.processhub.wire.WireWriter;

/**
 * Carries the messages of streams between members, in their order for each subscription.
 * Within a node they go the same way, so that streams behave alike on one node and on
 * two. A message can get lost, which the subscriber notices.
 *
 * @param context the context of the hub
 * @param payloads serializes items
 * @param membership the members
 * @param messaging reaches other members
 * @param here receives what goes to this member
 * @since 0.1.0
 */
public record StreamLine(HubContext context, PayloadSerializer payloads, Membership membership, Messaging messaging,
		BiConsumer<String, Frame> here) {

	/**
	 * How often a subscriber says that it is still there.
	 */
	static final Duration HEARTBEAT = Duration.ofSeconds(5);

	private static final Log logger = LogFactory.getLog(StreamLine.class);

	String hub() {
		return this.context.hubId();
	}

	boolean isMember(String member) {
		return this.membership.members().contains(member);
	}

	/**
	 * Send a message. To be called without a lock.
	 */
	void send(String member, long subscription, WireWriter message) {
		if (member.equals(this.membership.local())) {
			this.here.accept(member, Frame.read(message.toByteArray()));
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
	 * Run a task on an executor, or at once if that has stopped: a subscriber must hear
	 * of the end all the same.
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
