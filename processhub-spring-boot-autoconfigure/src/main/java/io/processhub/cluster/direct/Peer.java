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
import io.processhub.cluster.direct.Exit.Mode;
import io.processhub.cluster.direct.Packet.Kind;

/**
 * Manages the traffic with the same hub on one other member. Once a connection has been
 * established, messages get sequence numbers and are kept until they are acknowledged. If
 * the connection breaks, a new connection or the fallback transport can therefore resume
 * where it ended.
 */
final class Peer {

	/**
	 * How often to check whether the messages without sequence numbers have been
	 * delivered.
	 */
	private static final Duration LOOK = Duration.ofMillis(1);

	/**
	 * How long messages wait for a connection, or in a held lane without progress, before
	 * they are sent through the fallback.
	 */
	private static final Duration DETOUR_AFTER = Duration.ofMillis(200);

	/**
	 * How long this member leaves the first connection attempt to the other member, if
	 * that member is the preferred initiator.
	 */
	private static final Duration PRECEDENCE = Duration.ofMillis(300);

	private static final Duration FIRST_PAUSE = Duration.ofMillis(50);

	private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

	/**
	 * The delay of an explicit acknowledgement, which is sent only if no outgoing message
	 * has carried it in the meantime.
	 */
	private static final Duration REPORT = Duration.ofMillis(20);

	private static final int REPORT_AFTER = 64;

	private static final int MAX_DETOURED = 1 << 20;

	private final DirectMessaging messaging;

	private final String member;

	private final Outgoing outgoing;

	private final Incoming incoming;

	private final StallDetector stalls;

	/**
	 * The incarnation id of the remote hub, which distinguishes it from hubs that ran on
	 * that member before. Is 0 until a handshake completes, and after the session ends.
	 */
	private long theirs;

	private @Nullable Link link;

	/**
	 * Whether the hello packets have been exchanged on the current connection.
	 */
	private boolean greeted;

	private boolean detouring;

	private boolean connecting;

	private boolean checking;

	private boolean gone;

	/**
	 * The ordering key for the fallback. A retransmission changes the key, so that it
	 * does not queue behind a batch that was lost.
	 */
	private int detourKey;

	private Duration pause = FIRST_PAUSE;

	private volatile long nextAttempt;

	/**
	 * The number of messages received since the last acknowledgement was sent.
	 */
	private int unreported;

	private boolean reporting;

	Peer(DirectMessaging messaging, String member) {
		this.messaging = messaging;
		this.member = member;
		this.outgoing = new Outgoing(messaging.memory());
		this.incoming = new Incoming((packet) -> messaging.deliver(member, packet));
		this.stalls = new StallDetector(messaging::now, messaging.maxSilence());
		this.nextAttempt = messaging.now() + (comesFirst() ? 0 : PRECEDENCE.toNanos());
	}

	/**
	 * Return whether the local member is the preferred initiator of connections, which is
	 * the member whose name sorts first.
	 */
	private boolean comesFirst() {
		return this.messaging.local().compareTo(this.member) < 0;
	}

	// Outbound messages

	/**
	 * Send a message.
	 * @return {@code false} if the message was rejected because the queue is full
	 */
	boolean send(Lane lane, int key, byte[] message) {
		Exit exit = this.outgoing.exit(lane);
		if (exit.mode == Mode.PLAIN && sendPlain(exit, key, message)) {
			return true;
		}
		Packet packet = Packet.message(lane, 0, 0, key, message);
		Link way;
		boolean quiet;
		synchronized (this) {
			if (this.gone) {
				return true;
			}
			if (!exit.hasRoomFor(message.length)) {
				return false;
			}
			if (this.outgoing.isEmpty()) {
				this.stalls.restart();
			}
			switch (exit.mode) {
				case HELD -> {
					exit.entered(packet);
					exit.held.add(packet);
					return true;
				}
				case NUMBERED -> {
					exit.entered(packet);
					packet = this.outgoing.number(packet, this.incoming.received());
				}
				case PLAIN -> {
					this.messaging.detour().send(this.member, lane, key, message);
					return true;
				}
			}
			transmit(packet);
			way = way();
			quiet = this.outgoing.isQuiet();
			checkLater();
		}
		if (way != null && quiet) {
			way.flushHere();
		}
		else if (way != null) {
			way.flush();
		}
		return true;
	}

	private boolean sendPlain(Exit exit, int key, byte[] message) {
		exit.senders.incrementAndGet();
		try {
			if (exit.mode != Mode.PLAIN) {
				return false;
			}
			this.messaging.detour().send(this.member, exit.lane, key, message);
		}
		finally {
			exit.senders.decrementAndGet();
		}
		if (this.messaging.now() - this.nextAttempt >= 0) {
			connect();
		}
		return true;
	}

	private @Nullable Link way() {
		return this.greeted ? this.link : null;
	}

	/**
	 * Send packets through the fallback. All frames use the same lane and key, so that
	 * they arrive in order.
	 */
	private void detour(List<Packet> packets) {
		Detoured message = new Detoured(this.messaging.self(), this.theirs, this.outgoing.first(), packets);
		try {
			this.messaging.detour().send(this.member, Lane.REPLY, this.detourKey, message.toBytes());
		}
		catch (ProcessUnavailableException ex) {
			// The fallback queue is full. Unacknowledged messages are retransmitted
			// later.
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
			for (int size = 0; to < waiting.size() && size < MAX_DETOURED; to++) {
				size += waiting.get(to).body().length + Packet.HEADER;
			}
			detour(waiting.subList(from, to));
			from = to;
		}
	}

	/**
	 * Release the held lanes whose earlier messages without sequence numbers have been
	 * delivered, and schedule another check for the remaining lanes.
	 */
	private void look() {
		Link way;
		synchronized (this) {
			for (Exit exit : this.outgoing.held()) {
				if (exit.senders.get() == 0) {
					release(exit);
				}
			}
			if (!this.gone && !this.outgoing.held().isEmpty()) {
				this.messaging.later(LOOK, this::look);
			}
			way = way();
			checkLater();
		}
		if (way != null) {
			way.flush();
		}
	}

	/**
	 * Send the messages of a held lane, if possible. A backlog that does not shrink may
	 * contain a lost message. The fallback takes so long to notice the loss that the
	 * other member would miss the held heartbeats. In that case the held messages are
	 * sent through the fallback too, which keeps their order.
	 */
	private void release(Exit exit) {
		int backlog = this.messaging.detour().backlog(this.member, exit.lane);
		long now = this.messaging.now();
		if (backlog == 0) {
			exit.mode = Mode.NUMBERED;
			exit.held.forEach((message) -> transmit(this.outgoing.number(message, this.incoming.received())));
			exit.held.clear();
		}
		else if (exit.stalledFor(backlog, now) >= DETOUR_AFTER.toNanos() && !exit.held.isEmpty()) {
			exit.restartWait(now);
			sendHeldPlain(exit);
		}
	}

	private void sendHeldPlain(Exit exit) {
		for (Packet packet = exit.held.poll(); packet != null; packet = exit.held.poll()) {
			try {
				this.messaging.detour().send(this.member, exit.lane, packet.key(), packet.body());
				exit.left(packet);
			}
			catch (ProcessUnavailableException ex) {
				// The fallback queue is full, so the remaining messages stay held.
				exit.held.addFirst(packet);
				return;
			}
		}
	}

	private void transmit(Packet packet) {
		Link way = way();
		if (way != null) {
			way.write(packet);
			this.unreported = 0;
		}
		else if (this.detouring) {
			detour(List.of(packet));
		}
	}

	/**
	 * Schedule a check for a stall, as long as any messages are unacknowledged.
	 */
	private void checkLater() {
		if (!this.checking && !this.gone && !this.outgoing.isEmpty()) {
			this.checking = true;
			this.messaging.later(StallDetector.CHECK_INTERVAL, this::check);
		}
	}

	private void check() {
		Link silent = null;
		synchronized (this) {
			this.checking = false;
			if (!this.outgoing.isEmpty()) {
				if (this.link != null && this.stalls.isLinkStalled()) {
					silent = this.link;
				}
				else if (this.link == null && this.detouring && this.stalls.isDetourStalled()) {
					// A fallback that is still busy may only be slow, so limit the
					// retransmission to one frame
					boolean idle = this.messaging.detour().isIdle(this.member, Lane.REPLY);
					this.detourKey++;
					retransmit(idle ? Long.MAX_VALUE : MAX_DETOURED);
				}
			}
			checkLater();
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

	// Inbound messages

	void received(Link from, Packet packet) {
		Link answer = null;
		synchronized (this) {
			if (this.link != from) {
				return;
			}
			this.stalls.linkActive();
			switch (packet.kind()) {
				case HELLO -> {
					greeted(from, Hello.fromBytes(packet.body()));
					answer = from;
				}
				case BEGIN -> this.incoming.begin(packet.number());
				case MESSAGE, RECEIVED -> this.outgoing.acknowledged(packet.received());
				case BYE -> end(false);
				case UNKNOWN -> {
					// This kind is sent only through the fallback
				}
			}
		}
		if (answer != null) {
			answer.flush();
		}
		if (packet.kind() == Kind.MESSAGE) {
			accept(packet);
		}
	}

	/**
	 * Handle packets that were received through the fallback.
	 */
	void detoured(Detoured message) {
		Link silent;
		synchronized (this) {
			// The other member uses the fallback only if it has no connection, so an idle
			// connection must be broken
			silent = this.stalls.isLinkIdle() ? this.link : null;
		}
		if (silent != null) {
			abandon(silent);
		}
		synchronized (this) {
			if (message.isRefusal()) {
				if (message.to() == this.messaging.self() && !this.greeted && this.theirs != 0) {
					// If the remote hub has restarted, its predecessor may have received
					// the unacknowledged messages, so they must not be sent again
					end(message.from() == this.theirs);
				}
				return;
			}
			if (message.from() != this.theirs || message.to() != this.messaging.self()) {
				this.messaging.detour()
					.send(this.member, Lane.REPLY, 0, message.refusedBy(this.messaging.self()).toBytes());
				return;
			}
			this.incoming.begin(message.first());
		}
		for (Packet packet : message.packets()) {
			synchronized (this) {
				acknowledged(packet.received());
				if (packet.kind() == Kind.BYE) {
					end(false);
				}
			}
			if (packet.kind() == Kind.MESSAGE) {
				accept(packet);
			}
		}
	}

	private void accept(Packet packet) {
		this.incoming.accept(packet);
		boolean now;
		synchronized (this) {
			now = ++this.unreported >= REPORT_AFTER;
			if (!now && !this.reporting) {
				this.reporting = true;
				this.messaging.later(REPORT, () -> {
					synchronized (this) {
						this.reporting = false;
					}
					report();
				});
			}
		}
		if (now) {
			report();
		}
	}

	/**
	 * Acknowledge the messages that have been received from the other member.
	 */
	private void report() {
		Link way;
		synchronized (this) {
			if (this.unreported == 0 || this.gone || this.theirs == 0) {
				return;
			}
			way = way();
			Packet packet = Packet.of(Kind.RECEIVED, 0, this.incoming.received());
			if (way != null) {
				way.write(packet);
			}
			else {
				detour(List.of(packet));
			}
			this.unreported = 0;
		}
		if (way != null) {
			way.flush();
		}
	}

	// Connections

	void connect() {
		synchronized (this) {
			if (this.connecting || this.link != null || this.gone) {
				return;
			}
			this.connecting = true;
			this.nextAttempt = this.messaging.now() + this.pause.toNanos();
		}
		this.messaging.connect(this.member);
	}

	/**
	 * Adopt a new connection. If both members have connected at the same time, both keep
	 * the connection that was initiated by the member whose name sorts first.
	 */
	void connected(Link made) {
		Link other;
		synchronized (this) {
			this.connecting &= !made.isOwn();
			Link current = this.link;
			boolean preferred = made.isOwn() == comesFirst();
			boolean silent = this.stalls.isLinkIdle();
			if (this.gone || (current != null && !preferred && current.isOwn() != made.isOwn() && !silent)) {
				other = made;
			}
			else {
				other = current;
				this.link = made;
				this.greeted = false;
				this.detouring = false;
				this.stalls.linkActive();
				made.write(Packet.of(Kind.HELLO,
						new Hello(this.messaging.self(), this.theirs, this.incoming.received()).toBytes()));
			}
		}
		if (other != made) {
			made.flush();
		}
		if (other != null) {
			other.close();
		}
	}

	private void greeted(Link from, Hello hello) {
		if (hello.self() == this.theirs && hello.known() == this.messaging.self()) {
			this.outgoing.acknowledged(hello.received());
		}
		else {
			if (this.theirs != 0 && hello.self() != this.theirs) {
				// The unacknowledged messages were meant for the previous incarnation of
				// the remote hub, which may have received them
				this.outgoing.clear();
			}
			this.theirs = hello.self();
			this.incoming.reset();
		}
		this.greeted = true;
		this.messaging.detour().heard(this.member);
		this.pause = FIRST_PAUSE;
		from.write(Packet.of(Kind.BEGIN, this.outgoing.first(), 0));
		this.outgoing.oldest(Long.MAX_VALUE).forEach(from::write);
		if (this.outgoing.hold()) {
			this.messaging.later(LOOK, this::look);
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
			if (this.gone || this.theirs == 0) {
				return;
			}
			if (silent) {
				detourIfLost();
			}
			else {
				this.messaging.later(DETOUR_AFTER, this::detourIfLost);
			}
		}
		if (comesFirst()) {
			connect();
		}
		else {
			this.messaging.later(FIRST_PAUSE, this::connect);
		}
	}

	private synchronized void detourIfLost() {
		if (this.link == null && !this.detouring && !this.gone && this.theirs != 0) {
			this.detouring = true;
			retransmit(Long.MAX_VALUE);
		}
	}

	void failed(boolean refused) {
		synchronized (this) {
			this.connecting = false;
			if (refused && this.link == null && this.theirs != 0) {
				end(false);
			}
			this.nextAttempt = this.messaging.now() + this.pause.toNanos();
			if (this.theirs != 0 && !this.gone) {
				this.messaging.later(this.pause, this::connect);
			}
			Duration longer = this.pause.multipliedBy(2);
			this.pause = (longer.compareTo(MAX_PAUSE) < 0) ? longer : MAX_PAUSE;
		}
	}

	/**
	 * End the session and return to messages without sequence numbers, because the remote
	 * hub no longer knows the sequence.
	 * @param again whether to resend the unacknowledged messages. Must be {@code false}
	 * if they may have been delivered
	 */
	private void end(boolean again) {
		this.theirs = 0;
		this.detouring = false;
		this.incoming.reset();
		if (!again) {
			this.outgoing.clear();
		}
		for (Packet packet : this.outgoing.takeAll()) {
			this.messaging.detour().send(this.member, packet.lane(), packet.key(), packet.body());
		}
		this.outgoing.open(Mode.PLAIN);
	}

	/**
	 * Return whether no messages are unacknowledged or held.
	 */
	synchronized boolean isIdle() {
		return this.outgoing.isEmpty();
	}

	/**
	 * Close the connection and discard all pending messages.
	 * @param telling whether to notify the remote hub, which is pointless if its member
	 * has left
	 */
	void close(boolean telling) {
		Link last;
		synchronized (this) {
			this.gone = true;
			last = this.link;
			this.link = null;
			if (telling && this.theirs != 0) {
				Packet bye = Packet.of(Kind.BYE, 0, this.incoming.received());
				if (last != null) {
					last.write(bye);
				}
				else {
					detour(List.of(bye));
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
