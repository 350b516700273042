/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.MessageSerializationException;
import io.processhub.ProcessHubException;
import io.processhub.ProcessSpec;
import io.processhub.ProcessUnavailableException;
import io.processhub.cluster.Lane;
import io.processhub.cluster.Membership;
import io.processhub.cluster.Messaging;
import io.processhub.directory.ReplicaId;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.PayloadSerializer;
import io.processhub.engine.protocol.SentException;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.time.Durations;
import io.processhub.wire.WireWriter;

/**
 * Sends messages to the members that host their processes, and replies back to the
 * members of their callers.
 */
public final class RemoteMessageSender {

	private static final Log logger = EscapingLog.of(RemoteMessageSender.class);

	private final HubContext context;

	private final Membership membership;

	private final Messaging messaging;

	private final PayloadSerializer payloads;

	private final BiConsumer<String, Frame> localReceiver;

	private final Consumer<RoutedMessage> rejected;

	private final RateLimitedLog warnings;

	private final Cancellations cancellations;

	private final SerializationProbe probe;

	private final RedeliveryFilter redeliveries = new RedeliveryFilter();

	/**
	 * Incremented whenever a member leaves or this node gets a new member id. A queued
	 * call checks {@link #isDisconnectedFrom} only if this value has changed since the
	 * call arrived.
	 */
	private volatile int membershipGeneration;

	private Set<String> members = Set.of();

	/**
	 * Create a sender.
	 * @param localReceiver receives the replies and notifications that are addressed to
	 * this member
	 * @param rejected counts a message that is rejected because the outbound queue to
	 * another member is full
	 */
	public RemoteMessageSender(HubContext context, Membership membership, Messaging messaging,
			PayloadSerializer payloads, Executor continuations, BiConsumer<String, Frame> localReceiver,
			Consumer<RoutedMessage> rejected) {
		this.rejected = rejected;
		this.context = context;
		this.membership = membership;
		this.messaging = messaging;
		this.payloads = payloads;
		this.localReceiver = localReceiver;
		this.probe = new SerializationProbe(payloads,
				(thrown) -> SentException.of(thrown, payloads.codec(), context.node().name()));
		this.cancellations = new Cancellations(context, continuations);
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
	}

	String hub() {
		return this.context.hubId();
	}

	/**
	 * Convert an exception of a handler to the form in which it is sent to other nodes.
	 * @return the converted exception, or {@code null} if other nodes could not
	 * deserialize it
	 */
	@Nullable SentException toSentException(Throwable thrown) {
		logger.debug("A caller on another node gets this exception without its stack", thrown);
		return SentException.of(thrown, this.payloads.codec(), this.context.node().name());
	}

	/**
	 * Serialize the spec of a one-way message, or return {@code null} if the receiver
	 * does not need it. A failure does not affect the message, because its process is
	 * normally running.
	 */
	byte @Nullable [] encodeOnDemandSpec(ProcessSpec spec) {
		ProcessSpec defaultSpec = this.context.onDemand(spec.id());
		try {
			return (defaultSpec != null && !defaultSpec.equals(spec)) ? this.payloads.encode(spec.id(), "spec", spec)
					: null;
		}
		catch (MessageSerializationException ex) {
			this.warnings.warn(() -> "A message is sent without its spec. " + ex.getMessage());
			return null;
		}
	}

	ProcessSpec decodeOnDemandSpec(byte[] bytes, ProcessSpec defaultSpec) {
		try {
			Object decoded = this.payloads.decode(defaultSpec.id(), "spec", bytes);
			return (decoded instanceof ProcessSpec spec) ? spec.withId(defaultSpec.id()) : defaultSpec;
		}
		catch (MessageSerializationException ex) {
			this.warnings.warn(() -> "A message starts its process with the default spec. " + ex.getMessage());
			return defaultSpec;
		}
	}

	PayloadSerializer payloads() {
		return this.payloads;
	}

	SerializationProbe probe() {
		return this.probe;
	}

	Cancellations cancellations() {
		return this.cancellations;
	}

	RedeliveryFilter redeliveries() {
		return this.redeliveries;
	}

	String local() {
		return this.membership.local();
	}

	boolean isMember(String member) {
		return this.membership.members().contains(member);
	}

	long millisUntil(long deadline) {
		return Math.max(1, Duration.ofNanos(deadline - this.context.now()).toMillis());
	}

	long deadline(Duration timeout) {
		return this.context.now() + Durations.bounded(timeout).toNanos();
	}

	/**
	 * Log a rate-limited warning about a dropped message whose loss cannot be reported to
	 * a caller.
	 */
	void warnDropped(String text) {
		this.warnings.warn(() -> text);
	}

	/**
	 * Send a message, in order with earlier messages to the same process.
	 */
	void send(String member, String processId, byte[] message) {
		this.messaging.send(member, Lane.MESSAGE, processId.hashCode(), message);
	}

	/**
	 * Send a call or one-way message of the application, and count it as rejected if the
	 * outbound queue is full.
	 */
	void deliver(String member, RoutedMessage routed, byte[] message) {
		try {
			send(member, routed.processId(), message);
		}
		catch (ProcessUnavailableException ex) {
			this.rejected.accept(routed);
			throw ex;
		}
	}

	void forward(SerializedMessage routed, String member) {
		String origin = routed.origin().isEmpty() ? local() : routed.origin();
		long left = millisUntil(routed.deadline());
		if (routed.isCall()) {
			notifyCaller(origin, routed.correlation(), member);
		}
		try {
			deliver(member, routed, SerializedMessage.write(routed, routed.hops(), left, origin, routed.payload(),
					routed.correlation()));
		}
		catch (ProcessHubException ex) {
			routed.fail(ex);
		}
		if (routed.isCall() && this.cancellations.isCancelled(routed.correlation())) {
			cancel(member, routed.processId(), routed.correlation());
		}
	}

	/**
	 * Send a cancellation to the member that a call was sent or forwarded to. The
	 * cancellation cannot overtake the call.
	 */
	void cancel(String member, String processId, long correlation) {
		try {
			send(member, processId, Frame.begin(MessageKind.CANCEL, correlation, 0).toByteArray());
		}
		catch (ProcessHubException ex) {
			logger.debug("Hub '" + hub() + "' did not cancel a call of '" + processId + "'", ex);
		}
	}

	/**
	 * Notify a caller that its call has been forwarded to another member. From then on,
	 * the caller redelivers the call if that member is lost, and no longer if the
	 * original recipient is lost.
	 * @param origin the member of the caller
	 * @param member the member that now holds the call, or an empty string if the caller
	 * must route the call again
	 */
	void notifyCaller(String origin, long correlation, String member) {
		WireWriter note = Frame.begin(MessageKind.PASSED_ON, correlation, 48).writeString(member);
		sendBack(origin, (int) correlation, note);
	}

	void reply(String member, WireWriter reply) {
		sendBack(member, 0, reply);
	}

	private void sendBack(String member, int key, WireWriter reply) {
		if (member.equals(local())) {
			this.localReceiver.accept(member, Frame.read(reply.toByteArray()));
			return;
		}
		try {
			this.messaging.send(member, Lane.REPLY, key, reply.toByteArray());
		}
		catch (ProcessHubException ex) {
			warnDropped("Hub '%s' dropped a reply: %s".formatted(hub(), ex.getMessage()));
		}
	}

	/**
	 * Send a flush marker behind the earlier messages to a process.
	 * @return whether the marker was sent
	 */
	boolean sendFlush(String recordId, String member, byte[] flush) {
		try {
			send(member, ReplicaId.process(recordId), flush);
			return true;
		}
		catch (ProcessHubException ex) {
			logger.debug("Hub '" + hub() + "' sent no flush for '" + recordId + "'", ex);
			return false;
		}
	}

	void acknowledgeFlush(String origin, long correlation, String recordId) {
		sendBack(origin, (int) correlation,
				Frame.begin(MessageKind.FLUSHED, correlation, recordId.length() + 4).writeString(recordId));
	}

	synchronized void membersChanged(Set<String> current) {
		if (!current.containsAll(this.members)) {
			this.membershipGeneration++;
		}
		this.members = current;
	}

	int membershipGeneration() {
		return this.membershipGeneration;
	}

	/**
	 * Return whether this member has been disconnected from the sender of a call since
	 * the call arrived. In that case the sender considers this member lost and has
	 * redelivered the call elsewhere.
	 * @param origin the member that sent the call
	 * @param local the member id that this node had when the call arrived
	 * @return whether the call must no longer be handled here
	 */
	public boolean isDisconnectedFrom(String origin, String local) {
		return !local.equals(local()) || !isMember(origin);
	}

}
