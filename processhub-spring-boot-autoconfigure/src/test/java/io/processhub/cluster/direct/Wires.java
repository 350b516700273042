/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessUnavailableException;
import io.processhub.cluster.Lane;
import io.processhub.cluster.Membership;
import io.processhub.cluster.Registration;
import io.processhub.cluster.direct.Links.HubLinks;
import io.processhub.cluster.direct.Links.LinkListener;
import io.processhub.memory.MemoryBudget;
import io.processhub.time.HubScheduler;

/**
 * Members between whom connections break and are refused by chance, on one thread. The
 * detour loses messages only on request. The same seed gives the same course of events.
 */
final class Wires implements HubScheduler {

	/**
	 * How long the detour takes to notice that a message is lost.
	 */
	static final Duration LOSS_TIMEOUT = Duration.ofSeconds(10);

	final Random random;

	MemoryBudget memory = MemoryBudget.ofHeap();

	final Map<String, Member> members = new LinkedHashMap<>();

	private final PriorityQueue<Event> events = new PriorityQueue<>();

	private long now = 1;

	private long sequence;

	/**
	 * Whether connections can be made.
	 */
	boolean open = true;

	/**
	 * How likely a packet breaks the connection that it is sent on.
	 */
	double breaking;

	/**
	 * The probability that a connection breaks just before a hello packet arrives. The
	 * other member may have received its own hello packet by then.
	 */
	double helloLoss;

	/**
	 * The maximum extra delay of a hello packet and the packets behind it. Such packets
	 * still arrive if only their sender has seen the connection break.
	 */
	int helloDelayMillis;

	/**
	 * The members whose packets on connections vanish, as does their closing of one.
	 */
	final Set<String> muted = new HashSet<>();

	/**
	 * The size of a message that silences its connection in both directions.
	 */
	int blackHoleSize = Integer.MAX_VALUE;

	/**
	 * Whether the detour loses all messages.
	 */
	boolean detourLoses;

	/**
	 * Whether the detour rejects all messages.
	 */
	boolean detourFull;

	/**
	 * The minimum time between two deliveries of the detour with the same key.
	 */
	Duration detourSpacing = Duration.ZERO;

	/**
	 * The factor by which all delays of the network are multiplied.
	 */
	int slowness = 1;

	Wires(long seed) {
		this.random = new Random(seed);
	}

	Member join(String name) {
		Member member = new Member(name);
		this.members.put(name, member);
		this.members.values().forEach((each) -> each.listeners.forEach(Runnable::run));
		member.begin();
		return member;
	}

	@Override
	public long nanoTime() {
		return this.now;
	}

	@Override
	public long currentTimeMillis() {
		return this.now / 1_000_000;
	}

	@Override
	public @Nullable Instant next(String cron, ZoneId zone, Instant after) {
		return null;
	}

	@Override
	public Cancellable schedule(Duration delay, Runnable task) {
		Event event = new Event(this.now + delay.toNanos(), this.sequence++, task);
		this.events.add(event);
		return () -> this.events.remove(event);
	}

	void after(int fromMicros, int toMicros, Runnable task) {
		schedule(Duration.ofNanos(delayNanos(fromMicros + this.random.nextInt(toMicros - fromMicros))), task);
	}

	private long delayNanos(int micros) {
		return 1000L * micros * this.slowness;
	}

	void run(Duration time) {
		long end = this.now + time.toNanos();
		for (Event next = this.events.peek(); next != null && next.time <= end; next = this.events.peek()) {
			this.events.remove();
			this.now = next.time;
			next.task.run();
		}
		this.now = end;
	}

	private record Event(long time, long sequence, Runnable task) implements Comparable<Event> {

		@Override
		public int compareTo(Event other) {
			int order = Long.compare(this.time, other.time);
			return (order != 0) ? order : Long.compare(this.sequence, other.sequence);
		}

	}

	/**
	 * A member with one hub.
	 */
	final class Member implements Membership, FallbackMessaging, Contacts, Links, HubLinks {

		final String name;

		final List<Runnable> listeners = new ArrayList<>();

		/**
		 * What has arrived, by sender, lane and key.
		 */
		final Map<String, List<Integer>> arrived = new HashMap<>();

		/**
		 * When the last message of a sender, a lane and a key arrives by the detour.
		 */
		private final Map<String, Long> due = new HashMap<>();

		private final Map<String, Integer> underWay = new HashMap<>();

		private final List<Wire> wires = new ArrayList<>();

		/**
		 * The members that have been heard from by connections.
		 */
		final List<String> heard = new ArrayList<>();

		private @Nullable MessageReceiver receiver;

		private @Nullable LinkListener listener;

		DirectMessaging messaging;

		/**
		 * How many packets came by connections.
		 */
		int direct;

		/**
		 * Delivers the message again that has last arrived by the detour.
		 */
		Runnable lastDelivery = () -> {
		};

		Member(String name) {
			this.name = name;
		}

		void begin() {
			this.messaging = new DirectMessaging("test", this, this, this,
					new DirectSettings(this, 0, Wires.this, Runnable::run, Wires.this.random, Wires.this.memory));
			this.messaging.receive((member, lane, message, replying) -> this.arrived
				.computeIfAbsent(member + lane + message[0], (key) -> new ArrayList<>())
				.add((message[1] & 0xff) << 8 | message[2] & 0xff));
		}

		/**
		 * End the hub, whose member stays.
		 */
		void end() {
			this.messaging.close();
		}

		@Override
		public String local() {
			return this.name;
		}

		@Override
		public List<String> members() {
			return List.copyOf(Wires.this.members.keySet());
		}

		@Override
		public boolean isMember(String member) {
			return Wires.this.members.containsKey(member);
		}

		@Override
		public String address(String member) {
			return member;
		}

		@Override
		public Duration heartbeatInterval() {
			return Duration.ofSeconds(1);
		}

		@Override
		public Duration heartbeatTimeout() {
			return Duration.ofSeconds(5);
		}

		@Override
		public Registration listen(Runnable listener) {
			this.listeners.add(listener);
			return () -> this.listeners.remove(listener);
		}

		@Override
		public void send(String member, Lane lane, int key, byte[] message) {
			Member to = Wires.this.members.get(member);
			if (to == null) {
				return;
			}
			if (Wires.this.detourFull) {
				throw new ProcessUnavailableException("test", null, "The detour is full");
			}
			this.underWay.merge(member + lane, 1, Integer::sum);
			if (Wires.this.detourLoses) {
				schedule(LOSS_TIMEOUT, () -> this.underWay.merge(member + lane, -1, Integer::sum));
				return;
			}
			String way = member + lane + key;
			long arrival = Math.max(this.due.getOrDefault(way, 0L) + Wires.this.detourSpacing.toNanos(),
					Wires.this.now + delayNanos(100 * (1 + Wires.this.random.nextInt(50))));
			this.due.put(way, arrival);
			schedule(Duration.ofNanos(arrival - Wires.this.now), () -> {
				this.underWay.merge(member + lane, -1, Integer::sum);
				MessageReceiver receiver = to.receiver;
				if (receiver != null) {
					to.lastDelivery = () -> receiver.receive(this.name, lane, message, null);
					to.lastDelivery.run();
				}
			});
		}

		@Override
		public void recordActivity(String member) {
			this.heard.add(member);
		}

		@Override
		public boolean isIdle(String member, Lane lane) {
			return backlog(member, lane) == 0;
		}

		@Override
		public int backlog(String member, Lane lane) {
			return this.underWay.getOrDefault(member + lane, 0);
		}

		@Override
		public Registration receive(MessageReceiver handler) {
			this.receiver = handler;
			return () -> this.receiver = null;
		}

		@Override
		public java.util.concurrent.CompletionStage<@Nullable Contact> lookUp(String member) {
			throw new UnsupportedOperationException();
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
		public void close() {
			this.listener = null;
			List.copyOf(this.wires).forEach(Wire::cut);
		}

		@Override
		public void connect(String member) {
			after(50, 500, () -> {
				Member to = Wires.this.members.get(member);
				LinkListener here = this.listener;
				LinkListener there = (to != null) ? to.listener : null;
				if (here == null) {
					return;
				}
				if (!Wires.this.open || to == null || there == null) {
					here.failed(member, Wires.this.open && to != null);
					return;
				}
				Wire own = new Wire(this, to, true);
				Wire other = new Wire(to, this, false);
				own.other = other;
				other.other = own;
				here.connected(own);
				after(10, 300, () -> there.connected(other));
			});
		}

		/**
		 * Let only this member see another member leave and return.
		 */
		void forget(Member other) {
			Wires.this.members.remove(other.name);
			this.listeners.forEach(Runnable::run);
			run(Duration.ZERO);
			Wires.this.members.put(other.name, other);
		}

		/**
		 * Break all connections, and let the other members notice it half a second later.
		 */
		void resetAll() {
			for (Wire wire : List.copyOf(this.wires)) {
				wire.down();
				schedule(Duration.ofMillis(500), wire::cut);
			}
		}

		void cutAll() {
			List.copyOf(this.wires).forEach(Wire::cut);
		}

	}

	/**
	 * One end of a connection.
	 */
	private final class Wire implements Link {

		private final Member from;

		private final Member to;

		private final boolean own;

		private Wire other;

		private boolean cut;

		private boolean silent;

		private long due;

		private final List<Packet> written = new ArrayList<>();

		Wire(Member from, Member to, boolean own) {
			this.from = from;
			this.to = to;
			this.own = own;
			from.wires.add(this);
		}

		@Override
		public String member() {
			return this.to.name;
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
			if (Wires.this.random.nextDouble() < Wires.this.breaking) {
				cut();
			}
			List<Packet> packets = List.copyOf(this.written);
			this.written.clear();
			if (packets.stream().anyMatch((packet) -> packet.body().length >= Wires.this.blackHoleSize)) {
				this.silent = true;
				this.other.silent = true;
			}
			if (this.cut || isSilent()) {
				return;
			}
			this.due = Math.max(this.due, Wires.this.now + delayNanos(20 + Wires.this.random.nextInt(200)));
			if (Wires.this.helloDelayMillis > 0 && packets.stream().anyMatch(Wire::isHello)) {
				this.due += 1_000_000L * Wires.this.random.nextInt(Wires.this.helloDelayMillis);
			}
			// Longer than the other side takes to hear of the connection
			schedule(Duration.ofNanos(this.due - Wires.this.now + delayNanos(300)), () -> packets.forEach((packet) -> {
				if (isHello(packet) && Wires.this.helloLoss > 0
						&& Wires.this.random.nextDouble() < Wires.this.helloLoss) {
					cut();
				}
				LinkListener listener = this.to.listener;
				if (!this.cut && listener != null) {
					this.to.direct++;
					listener.received(this.other, packet);
				}
			}));
		}

		@Override
		public void close() {
			if (isSilent()) {
				down();
			}
			else {
				after(300, 400, this::cut);
			}
		}

		private static boolean isHello(Packet packet) {
			return packet.kind() == Packet.Kind.HELLO;
		}

		private boolean isSilent() {
			this.silent |= Wires.this.muted.contains(this.from.name);
			return this.silent;
		}

		void cut() {
			if (!this.cut) {
				this.cut = true;
				this.other.cut = true;
				down();
				this.other.down();
			}
		}

		private void down() {
			this.from.wires.remove(this);
			after(1, 2000, () -> {
				LinkListener listener = this.from.listener;
				if (listener != null) {
					listener.closed(this);
				}
			});
		}

	}

}
