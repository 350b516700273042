/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessUnavailableException;
import io.processhub.cluster.Lane;
import io.processhub.cluster.direct.OutboundLane.Mode;
import io.processhub.cluster.direct.Packet.Kind;
import io.processhub.time.Backoff;

/**
 * Manages the messages between this hub and its counterpart on one other member. Once a
 * direct connection has been established, messages get sequence numbers and are kept
 * until they are acknowledged. If the connection breaks, they can therefore be
 * retransmitted over a new connection, or through the fallback transport (the cluster
 * library).
 */
final class Peer {

	/**
	 * How often to check, after a connection has been established, whether the fallback
	 * transport has delivered the earlier messages. New messages are held back until
	 * then.
	 */
	private static final Duration HELD_POLL_INTERVAL = Duration.ofMillis(1);

	/**
	 * How long to wait before messages are sent through the fallback transport after all.
	 * Applies to the wait for a new connection after one has broken, and to messages that
	 * are held back while the backlog of the fallback does not shrink.
	 */
	private static final Duration FALLBACK_DELAY = Duration.ofMillis(200);

	/**
	 * How long the member whose name sorts last delays its first connection attempt, so
	 * that the two members rarely connect to each other at the same time.
	 */
	private static final Duration INITIATOR_HEAD_START = Duration.ofMillis(300);

	private static final Backoff BACKOFF = Backoff.exponential(Duration.ofMillis(50), Duration.ofSeconds(10));

	/**
	 * How long to wait before sending a separate acknowledgement packet. None is sent if
	 * an outgoing message has carried the acknowledgement in the meantime.
	 */
	private static final Duration ACK_DELAY = Duration.ofMillis(20);

	private static final int ACK_THRESHOLD = 64;

	private static final int MAX_FALLBACK_FRAME_BYTES = 1 << 20;

	private final DirectMessaging messaging;

	private final String member;

	private final OutboundWindow outgoing;

	private final InboundSequencer incoming;

	private final StallDetector stalls;

	/**
	 * The incarnation id of the remote hub, which distinguishes it from hubs that ran on
	 * that member before. Is 0 until a hello packet or a fallback frame of that hub
	 * arrives, and again after {@link #endSession}.
	 */
	private long remoteIncarnation;

	/**
	 * The incarnation id of the remote hub in the last session that has ended.
	 */
	private long endedIncarnation;

	private @Nullable Link link;

	/**
	 * Whether the hello packets have been exchanged on the current connection.
	 */
	private boolean greeted;

	private boolean usingFallback;

	private boolean connecting;

	private boolean stallCheckScheduled;

	private boolean peerClosed;

	/**
	 * The ordering key of the frames that are sent through the fallback transport. The
	 * fallback delivers frames with the same key in order, so a lost frame blocks the
	 * later ones. The key is therefore changed before a retransmission.
	 */
	private int fallbackKey;

	private int retries;

	private volatile long nextAttempt;

	/**
	 * The number of messages received since the last acknowledgement was sent.
	 */
	private int receivedSinceAck;

	private boolean ackScheduled;

	Peer(DirectMessaging messaging, String member) {
		this.messaging = messaging;
		this.member = member;
		this.outgoing = new OutboundWindow(messaging.memory());
		this.incoming = new InboundSequencer((packet) -> messaging.deliver(member, packet));
		this.stalls = new StallDetector(messaging::now, messaging.heartbeatTimeout());
		this.nextAttempt = messaging.now() + (isPreferredInitiator() ? 0 : INITIATOR_HEAD_START.toNanos());
	}

	/**
	 * Return whether the local member is the preferred initiator of connections, which is
	 * the member whose name sorts first.
	 */
	private boolean isPreferredInitiator() {
		return this.messaging.local().compareTo(this.member) < 0;
	}

	// Sending and retransmitting messages

	/**
	 * Send a message.
	 * @return {@code false} if the message was rejected because the queue is full
	 */
	boolean send(Lane lane, int key, byte[] message) {
		OutboundLane outbound = this.outgoing.lane(lane);
		if (outbound.mode == Mode.UNSEQUENCED && sendUnsequenced(outbound, key, message)) {
			return true;
		}
		Packet packet = Packet.message(lane, 0, 0, key, message);
		Link ready;
		boolean quiet;
		synchronized (this) {
			if (this.peerClosed) {
				return true;
			}
			if (!outbound.hasCapacityFor(message.length)) {
				return false;
			}
			if (this.outgoing.isEmpty()) {
				this.stalls.restart();
			}
			switch (outbound.mode) {
				case HELD -> {
					outbound.recordEnqueued(packet);
					outbound.held.add(packet);
					return true;
				}
				case SEQUENCED -> {
					outbound.recordEnqueued(packet);
					packet = this.outgoing.assignSequence(packet, this.incoming.received());
				}
				case UNSEQUENCED -> {
					this.messaging.fallback().send(this.member, lane, key, message);
					return true;
				}
			}
			transmit(packet);
			ready = readyLink();
			quiet = this.outgoing.isQuiet();
			scheduleStallCheck();
		}
		if (ready != null && quiet) {
			ready.flushOnCallingThread();
		}
		else if (ready != null) {
			ready.flush();
		}
		return true;
	}

	private boolean sendUnsequenced(OutboundLane outbound, int key, byte[] message) {
		outbound.senders.incrementAndGet();
		try {
			if (outbound.mode != Mode.UNSEQUENCED) {
				return false;
			}
			this.messaging.fallback().send(this.member, outbound.lane, key, message);
		}
		finally {
			outbound.senders.decrementAndGet();
		}
		if (this.messaging.now() - this.nextAttempt >= 0) {
			connect();
		}
		return true;
	}

	private @Nullable Link readyLink() {
		return this.greeted ? this.link : null;
	}

	/**
	 * Send packets through the fallback. All frames use the same lane and key, so that
	 * they arrive in order.
	 */
	private void sendThroughFallback(List<Packet> packets) {
		FallbackFrame message = new FallbackFrame(this.messaging.incarnation(), this.remoteIncarnation,
				this.outgoing.firstUnacknowledged(), packets);
		try {
			this.messaging.fallback().send(this.member, Lane.REPLY, this.fallbackKey, message.toBytes());
		}
		catch (ProcessUnavailableException ex) {
			// Drop the frame, because the fallback queue is full. Unacknowledged messages
			// are retransmitted later.
		}
	}

	/**
	 * Send the oldest unacknowledged messages through the fallback, up to a number of
	 * bytes.
	 */
	private void retransmit(long bytes) {
		this.stalls.restart();
		List<Packet> waiting = this.outgoing.oldest(bytes);
		for (int from = 0; from < waiting.size();) {
			int to = from;
			for (int size = 0; to < waiting.size() && size < MAX_FALLBACK_FRAME_BYTES; to++) {
				size += waiting.get(to).body().length + Packet.HEADER_SIZE;
			}
			sendThroughFallback(waiting.subList(from, to));
			from = to;
		}
	}

	/**
	 * Try to send the messages that lanes hold back until the fallback transport has
	 * delivered their earlier messages. Schedules itself again while any lane is still
	 * waiting.
	 */
	private void releaseHeldLanes() {
		Link ready;
		synchronized (this) {
			for (OutboundLane outbound : this.outgoing.held()) {
				if (outbound.senders.get() == 0) {
					release(outbound);
				}
			}
			if (!this.peerClosed && !this.outgoing.held().isEmpty()) {
				this.messaging.schedule(HELD_POLL_INTERVAL, this::releaseHeldLanes);
			}
			ready = readyLink();
			scheduleStallCheck();
		}
		if (ready != null) {
			ready.flush();
		}
	}

	/**
	 * Try to send the messages that a lane holds back behind its earlier messages in the
	 * fallback transport. If the fallback has delivered all of those, the held messages
	 * get sequence numbers and are sent normally.
	 * <p>
	 * If the backlog of the fallback has not shrunk for {@link #FALLBACK_DELAY}, the held
	 * messages are sent through the fallback too, which also keeps their order. The
	 * backlog may contain a lost message, which the fallback notices only after seconds.
	 * Waiting that long would make the other member miss the heartbeats among the held
	 * messages.
	 */
	private void release(OutboundLane outbound) {
		int backlog = this.messaging.fallback().backlog(this.member, outbound.lane);
		long now = this.messaging.now();
		if (backlog == 0) {
			outbound.mode = Mode.SEQUENCED;
			outbound.held
				.forEach((message) -> transmit(this.outgoing.assignSequence(message, this.incoming.received())));
			outbound.held.clear();
		}
		else if (outbound.stalledFor(backlog, now) >= FALLBACK_DELAY.toNanos() && !outbound.held.isEmpty()) {
			outbound.restartWait(now);
			sendHeldUnsequenced(outbound);
		}
	}

	private void sendHeldUnsequenced(OutboundLane outbound) {
		for (Packet packet = outbound.held.poll(); packet != null; packet = outbound.held.poll()) {
			try {
				this.messaging.fallback().send(this.member, outbound.lane, packet.key(), packet.body());
				outbound.recordRemoved(packet);
			}
			catch (ProcessUnavailableException ex) {
				// The fallback queue is full, so the remaining messages stay held.
				outbound.held.addFirst(packet);
				return;
			}
		}
	}

	private void transmit(Packet packet) {
		Link ready = readyLink();
		if (ready != null) {
			ready.write(packet);
			this.receivedSinceAck = 0;
		}
		else if (this.usingFallback) {
			sendThroughFallback(List.of(packet));
		}
	}

	/**
	 * Schedule a check that the outgoing messages still reach the other member, unless a
	 * check is already scheduled or no messages are pending.
	 */
	private void scheduleStallCheck() {
		if (!this.stallCheckScheduled && !this.peerClosed && !this.outgoing.isEmpty()) {
			this.stallCheckScheduled = true;
			this.messaging.schedule(StallDetector.CHECK_INTERVAL, this::checkForStall);
		}
	}

	private void checkForStall() {
		Link silent = null;
		synchronized (this) {
			this.stallCheckScheduled = false;
			if (!this.outgoing.isEmpty()) {
				if (this.link != null && this.stalls.isLinkStalled()) {
					silent = this.link;
				}
				else if (this.link == null && this.usingFallback && this.stalls.isFallbackStalled()) {
					// Retransmit all messages if the fallback has nothing left to
					// deliver. Otherwise it may only be slow, so retransmit just one
					// frame.
					boolean idle = this.messaging.fallback().isIdle(this.member, Lane.REPLY);
					this.fallbackKey++;
					retransmit(idle ? Long.MAX_VALUE : MAX_FALLBACK_FRAME_BYTES);
				}
			}
			scheduleStallCheck();
		}
		if (silent != null) {
			abandon(silent);
		}
	}

	/**
	 * Close an unresponsive connection and switch to the fallback immediately. Waiting
	 * for a new connection would not help if that one stalls as well, for example because
	 * the network drops only large packets.
	 */
	private void abandon(Link silent) {
		silent.close();
		closed(silent, true);
	}

	private void acknowledged(long received) {
		if (this.outgoing.acknowledged(received)) {
			this.stalls.restart();
		}
	}

	// Receiving and acknowledging messages

	void received(Link from, Packet packet) {
		Link linkToFlush = null;
		synchronized (this) {
			if (this.link != from) {
				return;
			}
			this.stalls.linkActive();
			switch (packet.kind()) {
				case HELLO -> {
					handleHello(from, Hello.fromBytes(packet.body()));
					linkToFlush = from;
				}
				case BEGIN -> this.incoming.resume(packet.sequence());
				case MESSAGE, RECEIVED -> this.outgoing.acknowledged(packet.received());
				case BYE -> endSession(false);
				case UNKNOWN -> {
					// Ignore the packet, because UNKNOWN is only valid as the reply to a
					// frame of the fallback transport
				}
			}
		}
		if (linkToFlush != null) {
			linkToFlush.flush();
		}
		if (packet.kind() == Kind.MESSAGE) {
			accept(packet);
		}
	}

	/**
	 * Handle packets that were received through the fallback.
	 */
	void receivedFromFallback(FallbackFrame message) {
		Link silent;
		synchronized (this) {
			// The other member uses the fallback only if it has no connection. So if
			// nothing has arrived on our connection lately, it is broken: close it.
			silent = this.stalls.isLinkIdle() ? this.link : null;
		}
		if (silent != null) {
			abandon(silent);
		}
		synchronized (this) {
			if (message.isRefusal()) {
				if (message.to() == this.messaging.incarnation() && !this.greeted && this.remoteIncarnation != 0) {
					// The remote hub has refused our frame. If it has not restarted,
					// resend the unacknowledged messages. After a restart, discard them,
					// because they may have been delivered before it.
					endSession(message.from() == this.remoteIncarnation);
				}
				return;
			}
			if (isFromHubWhoseHelloWasLost(message)) {
				if (this.link != null) {
					// Drop the frame, because the hello may still arrive and would reset
					// the sequence. The messages are retransmitted.
					return;
				}
				this.remoteIncarnation = message.from();
			}
			if (message.from() != this.remoteIncarnation || message.to() != this.messaging.incarnation()) {
				this.messaging.fallback()
					.send(this.member, Lane.REPLY, 0, message.refusedBy(this.messaging.incarnation()).toBytes());
				return;
			}
			this.incoming.begin(message.firstSequence());
		}
		for (Packet packet : message.packets()) {
			synchronized (this) {
				acknowledged(packet.received());
				if (packet.kind() == Kind.BYE) {
					endSession(false);
				}
			}
			if (packet.kind() == Kind.MESSAGE) {
				accept(packet);
			}
		}
	}

	/**
	 * Return whether a frame comes from a hub that has completed a handshake, although
	 * the connection broke before its own hello packet arrived here. A refusal would make
	 * that hub resend its messages without sequence numbers, and they would arrive twice
	 * if another of its frames were accepted after the next handshake.
	 */
	private boolean isFromHubWhoseHelloWasLost(FallbackFrame message) {
		return this.remoteIncarnation == 0 && message.to() == this.messaging.incarnation()
				&& message.from() != this.endedIncarnation;
	}

	private void accept(Packet packet) {
		this.incoming.accept(packet);
		boolean now;
		synchronized (this) {
			now = ++this.receivedSinceAck >= ACK_THRESHOLD;
			if (!now && !this.ackScheduled) {
				this.ackScheduled = true;
				this.messaging.schedule(ACK_DELAY, () -> {
					synchronized (this) {
						this.ackScheduled = false;
					}
					sendAck();
				});
			}
		}
		if (now) {
			sendAck();
		}
	}

	/**
	 * Acknowledge the messages that have been received from the other member.
	 */
	private void sendAck() {
		Link ready;
		synchronized (this) {
			if (this.receivedSinceAck == 0 || this.peerClosed || this.remoteIncarnation == 0) {
				return;
			}
			ready = readyLink();
			Packet packet = Packet.of(Kind.RECEIVED, 0, this.incoming.received());
			if (ready != null) {
				ready.write(packet);
			}
			else {
				sendThroughFallback(List.of(packet));
			}
			this.receivedSinceAck = 0;
		}
		if (ready != null) {
			ready.flush();
		}
	}

	// Opening, replacing and closing the connection

	void connect() {
		synchronized (this) {
			if (this.connecting || this.link != null || this.peerClosed) {
				return;
			}
			this.connecting = true;
			this.nextAttempt = this.messaging.now() + BACKOFF.nominalDelay(this.retries).toNanos();
		}
		this.messaging.connect(this.member);
	}

	/**
	 * Adopt a new connection. If both members have connected at the same time, both keep
	 * the connection that was initiated by the member whose name sorts first.
	 */
	void connected(Link established) {
		Link other;
		synchronized (this) {
			this.connecting &= !established.isOutbound();
			Link current = this.link;
			boolean preferred = established.isOutbound() == isPreferredInitiator();
			boolean silent = this.stalls.isLinkIdle();
			if (this.peerClosed
					|| (current != null && !preferred && current.isOutbound() != established.isOutbound() && !silent)) {
				other = established;
			}
			else {
				other = current;
				this.link = established;
				this.greeted = false;
				this.usingFallback = false;
				this.stalls.linkActive();
				established.write(Packet.of(Kind.HELLO, hello().toBytes()));
			}
		}
		if (other != established) {
			established.flush();
		}
		if (other != null) {
			other.close();
		}
	}

	/**
	 * Create the hello packet. The packet names the remote hub only if the outgoing
	 * messages continue a sequence. Otherwise the remote hub resets its state, which
	 * discards the out-of-order messages of an earlier session.
	 */
	private Hello hello() {
		long continued = this.outgoing.isSequenced() ? this.remoteIncarnation : 0;
		return new Hello(this.messaging.incarnation(), continued, this.incoming.received());
	}

	private void handleHello(Link from, Hello hello) {
		if (hello.incarnation() == this.remoteIncarnation && hello.peerIncarnation() == this.messaging.incarnation()) {
			this.outgoing.acknowledged(hello.received());
		}
		else {
			if (this.remoteIncarnation != 0 && hello.incarnation() != this.remoteIncarnation) {
				// The remote hub has restarted. Discard the unacknowledged messages,
				// because they may have been delivered before the restart.
				this.outgoing.clear();
			}
			this.remoteIncarnation = hello.incarnation();
			this.incoming.reset();
		}
		if (!this.outgoing.isSequenced()) {
			// The remote hub keeps an earlier session if our hello is lost, and would
			// drop messages with the numbers of that session as duplicates
			this.outgoing.continueAfter(hello.received());
		}
		this.greeted = true;
		this.messaging.fallback().recordActivity(this.member);
		this.retries = 0;
		from.write(Packet.of(Kind.BEGIN, this.outgoing.firstUnacknowledged(), 0));
		this.outgoing.oldest(Long.MAX_VALUE).forEach(from::write);
		if (this.outgoing.hold()) {
			this.messaging.schedule(HELD_POLL_INTERVAL, this::releaseHeldLanes);
		}
	}

	void closed(Link lost) {
		closed(lost, false);
	}

	private void closed(Link lost, boolean silent) {
		synchronized (this) {
			if (this.link != lost) {
				return;
			}
			this.link = null;
			this.greeted = false;
			if (this.peerClosed || this.remoteIncarnation == 0) {
				return;
			}
			if (silent) {
				fallBackIfDisconnected();
			}
			else {
				this.messaging.schedule(FALLBACK_DELAY, this::fallBackIfDisconnected);
			}
		}
		if (isPreferredInitiator()) {
			connect();
		}
		else {
			this.messaging.schedule(BACKOFF.initialDelay(), this::connect);
		}
	}

	private synchronized void fallBackIfDisconnected() {
		if (this.link == null && !this.usingFallback && !this.peerClosed && this.remoteIncarnation != 0) {
			this.usingFallback = true;
			retransmit(Long.MAX_VALUE);
		}
	}

	void failed(boolean refused) {
		synchronized (this) {
			this.connecting = false;
			if (refused && this.link == null && this.remoteIncarnation != 0) {
				endSession(false);
			}
			Duration delay = this.messaging.delay(BACKOFF, this.retries++);
			this.nextAttempt = this.messaging.now() + delay.toNanos();
			if (this.remoteIncarnation != 0 && !this.peerClosed) {
				this.messaging.schedule(delay, this::connect);
			}
		}
	}

	/**
	 * Forget the incarnation id and the sequence numbers of the remote hub, because that
	 * hub has closed or has refused a frame. Until the next handshake, messages are sent
	 * through the fallback transport without sequence numbers.
	 * @param resend whether to resend the unacknowledged messages. Must be {@code false}
	 * if they may have been delivered
	 */
	private void endSession(boolean resend) {
		if (this.remoteIncarnation != 0) {
			this.endedIncarnation = this.remoteIncarnation;
		}
		this.remoteIncarnation = 0;
		this.usingFallback = false;
		this.incoming.reset();
		if (!resend) {
			this.outgoing.clear();
		}
		for (Packet packet : this.outgoing.takeAll()) {
			this.messaging.fallback().send(this.member, packet.lane(), packet.key(), packet.body());
		}
		this.outgoing.setMode(Mode.UNSEQUENCED);
	}

	/**
	 * Return whether no outgoing message awaits an acknowledgement or is still held back
	 * in its lane.
	 */
	synchronized boolean isIdle() {
		return this.outgoing.isEmpty();
	}

	/**
	 * Close the connection and discard all pending messages.
	 * @param notifyPeer whether to notify the remote hub, which is pointless if its
	 * member has left
	 */
	void close(boolean notifyPeer) {
		Link last;
		synchronized (this) {
			this.peerClosed = true;
			last = this.link;
			this.link = null;
			if (notifyPeer && this.remoteIncarnation != 0) {
				Packet bye = Packet.of(Kind.BYE, 0, this.incoming.received());
				if (last != null) {
					last.write(bye);
				}
				else {
					sendThroughFallback(List.of(bye));
				}
			}
			this.outgoing.takeAll();
		}
		if (last != null) {
			last.flush();
			last.close();
		}
	}

}
