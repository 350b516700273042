/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.random.RandomGenerator;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessUnavailableException;
import io.processhub.cluster.Lane;
import io.processhub.cluster.Membership;
import io.processhub.cluster.Messaging;
import io.processhub.cluster.Registration;
import io.processhub.cluster.direct.Links.HubLinks;
import io.processhub.cluster.direct.Links.LinkListener;
import io.processhub.logging.RateLimitedLog;
import io.processhub.memory.MemoryBudget;
import io.processhub.time.Backoff;
import io.processhub.time.HubScheduler;
import io.processhub.wire.WireException;

/**
 * Sends the messages of a hub over direct connections. Messages to a member without a
 * connection are sent through the cluster library, which is the fallback transport. If a
 * connection breaks, the messages in flight are retransmitted over a new connection or
 * through the fallback. Switching transports does not lose, duplicate or reorder
 * messages.
 */
public final class DirectMessaging implements Messaging, AutoCloseable {

	private static final Log logger = LogFactory.getLog(DirectMessaging.class);

	/**
	 * How long {@link #close()} waits for pending messages to be acknowledged.
	 */
	private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

	private final String hub;

	/**
	 * The incarnation id of this hub: a random, non-zero number that distinguishes it
	 * from hubs that run on the same member earlier or later.
	 */
	private final long incarnation;

	private final Membership membership;

	private final FallbackMessaging fallback;

	private final HubScheduler scheduler;

	private final RandomGenerator random;

	private final MemoryBudget memory;

	private final RateLimitedLog warnings;

	private final ConcurrentMap<String, Peer> peers = new ConcurrentHashMap<>();

	private final StripedExecutor control;

	private final HubLinks links;

	private final Registration membershipRegistration;

	private final Registration fallbackRegistration;

	private final GuardedReceiver receiver;

	private volatile boolean closed;

	/**
	 * Create the messaging of a hub.
	 * @param hub the hub id
	 * @param fallback the fallback transport, which is closed together with this instance
	 */
	public DirectMessaging(String hub, Membership membership, FallbackMessaging fallback, Contacts contacts,
			DirectSettings settings) {
		this.hub = hub;
		this.incarnation = settings.random().nextLong() | 1;
		this.membership = membership;
		this.fallback = fallback;
		this.scheduler = settings.scheduler();
		this.random = settings.random();
		this.memory = settings.memory();
		this.warnings = new RateLimitedLog(logger, this.scheduler::nanoTime);
		this.receiver = new GuardedReceiver(this.warnings);
		this.control = new StripedExecutor(settings.control());
		this.fallbackRegistration = fallback.receive(this::receiveFromFallback);
		// Remove the peers of departed members asynchronously, because the thread that
		// notifies this listener may be in the middle of sending to such a peer
		this.membershipRegistration = membership.listen(() -> schedule(Duration.ZERO, this::removeDepartedPeers));
		this.links = settings.links().open(hub, contacts, new Listener());
	}

	@Override
	public void send(String member, Lane lane, int key, byte[] message) {
		Peer peer = peer(member);
		if (peer != null && !peer.send(lane, key, message)) {
			throw new ProcessUnavailableException(this.hub, null, "Too many messages of hub '" + this.hub
					+ "' wait to be sent to member " + member + "; it cannot keep up, so send less, or try later");
		}
	}

	private @Nullable Peer peer(String member) {
		Peer peer = this.peers.get(member);
		if (peer == null && !this.closed && this.membership.members().contains(member)) {
			peer = this.peers.computeIfAbsent(member, (name) -> new Peer(this, name));
			if (!this.membership.members().contains(member)) {
				schedule(Duration.ZERO, this::removeDepartedPeers);
			}
		}
		return peer;
	}

	@Override
	public Registration receive(MessageReceiver handler) {
		return this.receiver.register(handler);
	}

	private void removeDepartedPeers() {
		List<String> members = this.membership.members();
		this.peers.forEach((member, peer) -> {
			if (!members.contains(member) && this.peers.remove(member, peer)) {
				peer.close(false);
			}
		});
	}

	private void receiveFromFallback(String member, Lane lane, byte[] message, @Nullable Runnable replying) {
		if (!FallbackFrame.isFrame(message)) {
			this.receiver.receive(member, lane, message, replying);
			return;
		}
		try {
			FallbackFrame packets = FallbackFrame.fromBytes(message);
			Peer peer = peer(member);
			if (peer != null) {
				peer.receivedFromFallback(packets);
			}
		}
		catch (WireException ex) {
			this.warnings.warn(() -> "Ignored malformed packets from member " + member + ": " + ex.getMessage());
		}
	}

	/**
	 * Pass a message that has arrived in sequence to the registered handler. Coordination
	 * messages are handled on an executor, because their handlers may block.
	 */
	void deliver(String member, Packet packet) {
		if (packet.lane() != Lane.CONTROL) {
			this.receiver.receive(member, packet.lane(), packet.body(), null);
		}
		else if (!this.control.execute(packet.key(),
				() -> this.receiver.receive(member, Lane.CONTROL, packet.body(), null))) {
			this.warnings.warn(() -> "Dropped a message from member " + member + " to hub '" + this.hub
					+ "': too many wait to be handled");
		}
	}

	/**
	 * Return whether all outgoing messages are done: none awaits an acknowledgement, and
	 * none is {@link OutboundLane#held held back} behind earlier messages in the fallback
	 * transport.
	 */
	public boolean isIdle() {
		return this.peers.values().stream().allMatch(Peer::isIdle);
	}

	// Package-private methods through which each Peer uses the shared services

	long incarnation() {
		return this.incarnation;
	}

	String local() {
		return this.membership.local();
	}

	MemoryBudget memory() {
		return this.memory;
	}

	FallbackMessaging fallback() {
		return this.fallback;
	}

	Duration heartbeatTimeout() {
		return this.membership.heartbeatTimeout();
	}

	Duration delay(Backoff backoff, int retries) {
		return backoff.delay(retries, this.random);
	}

	long now() {
		return this.scheduler.nanoTime();
	}

	void schedule(Duration delay, Runnable task) {
		if (!this.closed) {
			try {
				this.scheduler.schedule(delay, task);
			}
			catch (RejectedExecutionException ex) {
				logger.debug("Hub '" + this.hub + "' is closing", ex);
			}
		}
	}

	void connect(String member) {
		this.links.connect(member);
	}

	/**
	 * Wait briefly until the pending messages have been acknowledged, and close all
	 * connections. Without the wait, a call that this node has forwarded could be lost:
	 * it may exist only in this node's send queue, while its caller has already been
	 * notified that it was forwarded.
	 */
	@Override
	public void close() {
		PollingWait.await(this::isIdle, CLOSE_TIMEOUT);
		this.closed = true;
		this.membershipRegistration.close();
		this.peers.values().forEach((peer) -> peer.close(true));
		this.peers.clear();
		this.links.close();
		this.fallbackRegistration.close();
		this.fallback.close();
	}

	/**
	 * Dispatches connection events to the matching {@link Peer}.
	 */
	private final class Listener implements LinkListener {

		@Override
		public void connected(Link link) {
			Peer peer = peer(link.member());
			if (peer != null) {
				peer.connected(link);
			}
			else {
				link.close();
			}
		}

		@Override
		public void received(Link link, Packet packet) {
			Peer peer = DirectMessaging.this.peers.get(link.member());
			if (peer != null) {
				peer.received(link, packet);
			}
		}

		@Override
		public void closed(Link link) {
			Peer peer = DirectMessaging.this.peers.get(link.member());
			if (peer != null) {
				peer.closed(link);
			}
		}

		@Override
		public void failed(String member, boolean refused) {
			Peer peer = DirectMessaging.this.peers.get(member);
			if (peer != null) {
				peer.failed(refused);
			}
		}

	}

}
