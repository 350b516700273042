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
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessHubException;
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
import io.processhub.logging.RateLimitedLog;
import io.processhub.time.Durations;
import io.processhub.wire.WireWriter;

/**
 * Carries messages to the members that their processes run on, and answers back to their
 * callers.
 *
 * @since 0.1.0
 */
public final class Courier {

	private static final Log logger = LogFactory.getLog(Courier.class);

	private final HubContext context;

	private final Membership membership;

	private final Messaging messaging;

	private final PayloadSerializer payloads;

	private final BiConsumer<String, Frame> here;

	private final Consumer<Parcel> rejected;

	private final RateLimitedLog warnings;

	private final Cancellations cancellations;

	private final SerializationProbe probe;

	private final RedeliveryFilter redeliveries = new RedeliveryFilter();

	/**
	 * Incremented when members have left, or this node has become another member.
	 */
	private volatile int era;

	private Set<String> members = Set.of();

	/**
	 * Create a courier.
	 * @param here receives what goes back to this member
	 * @param rejected counts a message for which the queue to another member has no room
	 */
	public Courier(HubContext context, Membership membership, Messaging messaging, PayloadSerializer payloads,
			Executor continuations, BiConsumer<String, Frame> here, Consumer<Parcel> rejected) {
		this.rejected = rejected;
		this.context = context;
		this.membership = membership;
		this.messaging = messaging;
		this.payloads = payloads;
		this.here = here;
		this.probe = new SerializationProbe(payloads,
				(thrown) -> SentException.of(thrown, payloads.codec(), context.node().name()));
		this.cancellations = new Cancellations(context, continuations);
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
	}

	String hub() {
		return this.context.hubId();
	}

	/**
	 * Return an exception from a handler as it is sent.
	 * @return what is sent, or {@code null} if other nodes could not read it
	 */
	@Nullable SentException sent(Throwable thrown) {
		logger.debug("A caller on another node gets this exception without its stack", thrown);
		return SentException.of(thrown, this.payloads.codec(), this.context.node().name());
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

	long deadline(Duration patience) {
		return this.context.now() + Durations.bounded(patience).toNanos();
	}

	/**
	 * Log that a message without a caller was dropped.
	 */
	void dropped(String text) {
		this.warnings.warn(() -> text);
	}

	/**
	 * Send a message to a process, behind the earlier ones to it.
	 */
	void send(String member, String processId, byte[] message) {
		this.messaging.send(member, Lane.MESSAGE, processId.hashCode(), message);
	}

	/**
	 * Send a call or a message of the application, and count it if the queue is full.
	 */
	void deliver(String member, Parcel parcel, byte[] message) {
		try {
			send(member, parcel.processId(), message);
		}
		catch (ProcessUnavailableException ex) {
			this.rejected.accept(parcel);
			throw ex;
		}
	}

	void passOn(RemoteParcel parcel, String member) {
		String origin = parcel.origin().isEmpty() ? local() : parcel.origin();
		long left = millisUntil(parcel.deadline());
		if (parcel.isCall()) {
			tellCaller(origin, parcel.correlation(), member);
		}
		try {
			deliver(member, parcel,
					RemoteParcel.write(parcel, parcel.hops(), left, origin, parcel.payload(), parcel.correlation()));
		}
		catch (ProcessHubException ex) {
			parcel.fail(ex);
		}
		if (parcel.isCall() && this.cancellations.isCancelled(parcel.correlation())) {
			cancel(member, parcel.processId(), parcel.correlation());
		}
	}

	/**
	 * Tell the member that has a call, behind that call, that it is cancelled.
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
	 * Tell a caller which member has its call now. The caller repeats the call if that
	 * member is lost, rather than the one that it was first sent to.
	 * @param origin the member of the caller
	 * @param correlation the call
	 * @param member the member that has it, or empty if the caller is to look again
	 */
	void tellCaller(String origin, long correlation, String member) {
		WireWriter note = Frame.begin(MessageKind.PASSED_ON, correlation, 48).writeString(member);
		sendBack(origin, (int) correlation, note);
	}

	void reply(String member, WireWriter reply) {
		sendBack(member, 0, reply);
	}

	private void sendBack(String member, int key, WireWriter reply) {
		if (member.equals(local())) {
			this.here.accept(member, Frame.read(reply.toByteArray()));
			return;
		}
		try {
			this.messaging.send(member, Lane.REPLY, key, reply.toByteArray());
		}
		catch (ProcessHubException ex) {
			dropped("Hub '%s' dropped an answer: %s".formatted(hub(), ex.getMessage()));
		}
	}

	/**
	 * Send a flush after the messages to a process.
	 * @return whether it is on its way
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

	void tellFlushed(String origin, long correlation, String recordId) {
		sendBack(origin, (int) correlation,
				Frame.begin(MessageKind.FLUSHED, correlation, recordId.length() + 4).writeString(recordId));
	}

	synchronized void membersChanged(Set<String> current) {
		if (!current.containsAll(this.members)) {
			this.era++;
		}
		this.members = current;
	}

	int era() {
		return this.era;
	}

	/**
	 * Return whether the member that sent a call now takes this one for gone. Then it has
	 * sent the call to another.
	 * @param origin the member that sent it
	 * @param local the member that this one was when the call came
	 * @return whether the call must not be handled here any more
	 */
	public boolean isParted(String origin, String local) {
		return !local.equals(local()) || !isMember(origin);
	}

}
