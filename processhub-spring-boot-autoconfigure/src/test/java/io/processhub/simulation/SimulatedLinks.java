/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.cluster.Lane;
import io.processhub.cluster.Registration;
import io.processhub.cluster.direct.Contacts;
import io.processhub.cluster.direct.FallbackMessaging;
import io.processhub.cluster.direct.Link;
import io.processhub.cluster.direct.Links;
import io.processhub.cluster.direct.Links.HubLinks;
import io.processhub.cluster.direct.Packet;

/**
 * The connections of a member. They break now and then, and what is on them stands still
 * while the network is down. The detour loses and repeats messages on bad days.
 */
final class SimulatedLinks implements Links, HubLinks, Contacts, FallbackMessaging {

	private static final double BREAKS = 0.001;

	private static final long PATIENCE_NANOS = 2_000_000_000;

	/**
	 * When a message that has not come by the detour is lost.
	 */
	private static final long LOSS_NANOS = 10_000_000_000L;

	private final SimulatedMember member;

	private final SimulatedWorld world;

	private final SimulatedNetwork network;

	/**
	 * The send times of the messages that the detour has not delivered, by member and
	 * lane.
	 */
	private final Map<String, List<Long>> inFlight = new HashMap<>();

	private final List<Wire> wires = new ArrayList<>();

	private @Nullable LinkListener listener;

	SimulatedLinks(SimulatedMember member, SimulatedWorld world, SimulatedNetwork network) {
		this.member = member;
		this.world = world;
		this.network = network;
	}

	@Override
	public @Nullable Contact listen(String host, int port, int ports) {
		return null;
	}

	@Override
	public HubLinks open(String hub, Contacts contacts, LinkListener listener) {
		this.listener = listener;
		return this;
	}

	@Override
	public void connect(String name) {
		SimulatedMember other = this.member.cluster().member(name);
		if (other == null || !other.isAlive()) {
			this.member.later(this.world.random(Concern.NETWORK).nanosBetween(100, 2000), () -> failed(name));
			return;
		}
		boolean[] answered = new boolean[1];
		this.member.later(PATIENCE_NANOS, () -> {
			if (!answered[0]) {
				answered[0] = true;
				failed(name);
			}
		});
		String local = this.member.local();
		Wire own = new Wire(this.member, local, other, name, true);
		Wire theirs = new Wire(other, name, this.member, local, false);
		own.other = theirs;
		theirs.other = own;
		own.carry("connect", 200, () -> {
			if (other.local().equals(name) && other.sees(local)) {
				theirs.carry("connect", 60, () -> {
					if (!answered[0]) {
						answered[0] = true;
						own.carry("connect", 60, () -> listener(other).connected(theirs));
						listener(this.member).connected(own);
					}
				});
			}
			else {
				theirs.carry("connect", 60, () -> {
					if (!answered[0]) {
						answered[0] = true;
						failed(name);
					}
				});
			}
		});
	}

	private void failed(String name) {
		listener(this.member).failed(name, false);
	}

	private static LinkListener listener(SimulatedMember member) {
		LinkListener present = member.links().listener;
		if (present == null) {
			throw new IllegalStateException(member.name() + " takes no connections");
		}
		return present;
	}

	@Override
	public CompletionStage<@Nullable Contact> lookUp(String name) {
		throw new UnsupportedOperationException();
	}

	@Override
	public String local() {
		return this.member.local();
	}

	@Override
	public boolean isMember(String name) {
		return this.member.sees(name);
	}

	/**
	 * End with the member. What it has sent still comes.
	 */
	void end() {
		List.copyOf(this.wires).forEach(Wire::close);
	}

	@Override
	public void close() {
		throw new UnsupportedOperationException();
	}

	// The detour

	@Override
	public void send(String name, Lane lane, int key, byte[] message) {
		List<Long> sendTimes = this.inFlight.computeIfAbsent(name + lane, (way) -> new ArrayList<>());
		Long sent = this.world.now();
		sendTimes.add(sent);
		boolean[] arrived = new boolean[1];
		this.member.send(name, lane, key, message, () -> {
			if (!arrived[0]) {
				arrived[0] = true;
				sendTimes.remove(sent);
			}
		});
	}

	@Override
	public void recordActivity(String name) {
		// All simulated members run the hub
	}

	@Override
	public boolean isIdle(String name, Lane lane) {
		return backlog(name, lane) == 0;
	}

	@Override
	public int backlog(String name, Lane lane) {
		return backlog(name + lane, LOSS_NANOS);
	}

	/**
	 * Return whether the detour may be closed: like the real one, it waits a moment for
	 * what is on its way.
	 */
	boolean isDrained() {
		return this.inFlight.keySet().stream().allMatch((way) -> backlog(way, PATIENCE_NANOS) == 0);
	}

	private int backlog(String way, long timeoutNanos) {
		return (int) this.inFlight.getOrDefault(way, List.of())
			.stream()
			.filter((sent) -> this.world.now() - sent <= timeoutNanos)
			.count();
	}

	@Override
	public Registration receive(MessageReceiver handler) {
		return this.member.take(handler);
	}

	/**
	 * One end of a connection.
	 */
	private static final class Wire implements Link {

		private final int lane;

		private final SimulatedMember from;

		private final String sender;

		private final SimulatedMember to;

		private final String receiver;

		private final boolean own;

		private final List<Packet> written = new ArrayList<>();

		private Wire other = this;

		private boolean cut;

		Wire(SimulatedMember from, String sender, SimulatedMember to, String receiver, boolean own) {
			this.from = from;
			this.sender = sender;
			this.to = to;
			this.receiver = receiver;
			this.own = own;
			this.lane = from.links().network.newLane();
			from.links().wires.add(this);
		}

		void carry(String kind, int size, Runnable arrive) {
			this.from.links().network.sendSurely(this.from, this.to, this.lane, kind, size, arrive);
		}

		@Override
		public String member() {
			return this.receiver;
		}

		@Override
		public boolean isOutbound() {
			return this.own;
		}

		@Override
		public void write(Packet packet) {
			this.written.add(packet);
		}

		@Override
		public void flush() {
			List<Packet> packets = List.copyOf(this.written);
			this.written.clear();
			if (this.cut || packets.isEmpty()) {
				return;
			}
			if (this.from.links().world.random(Concern.NETWORK).chance(BREAKS)) {
				cut();
				this.other.cut();
				return;
			}
			int size = packets.stream().mapToInt((packet) -> packet.body().length + 30).sum();
			carry("packets", size, () -> packets.forEach((packet) -> {
				if (!this.other.cut && this.to.local().equals(this.receiver) && this.to.sees(this.sender)) {
					listener(this.to).received(this.other, packet);
				}
			}));
		}

		@Override
		public void close() {
			if (!this.cut) {
				carry("close", 40, this.other::cut);
				cut();
			}
		}

		private void cut() {
			if (!this.cut) {
				this.cut = true;
				this.from.links().wires.remove(this);
				this.from.later(this.from.links().world.random(Concern.NETWORK).nanosBetween(1, 1000),
						() -> listener(this.from).closed(this));
			}
		}

	}

}
