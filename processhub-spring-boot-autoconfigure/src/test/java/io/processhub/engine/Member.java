/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import org.springframework.test.util.ReflectionTestUtils;

import io.processhub.cluster.Broadcast;
import io.processhub.cluster.Directory;
import io.processhub.cluster.Lane;
import io.processhub.cluster.LoadSource;
import io.processhub.cluster.Membership;
import io.processhub.cluster.Messaging;
import io.processhub.cluster.ProtocolVersion;
import io.processhub.cluster.Registration;
import io.processhub.core.ProcessHubTemplate;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotReply;
import io.processhub.directory.Slots;
import io.processhub.engine.TestCluster.Sent;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.memory.MemoryBudget;
import io.processhub.memory.ProcessBudget;
import io.processhub.wire.WireWriter;

/**
 * A member of a {@link TestCluster} with its hub: all ports but the codec in one.
 */
final class Member implements Membership, Messaging, Broadcast, Directory, LoadSource {

	private final TestCluster cluster;

	String name;

	final MemoryBudget memory;

	final HubEngine engine;

	final ProcessHubTemplate hub;

	/**
	 * Whether it has another protocol version than most.
	 */
	boolean otherVersion;

	/**
	 * Whether nothing comes from it any more.
	 */
	boolean dead;

	/**
	 * Called whenever the hub is about to read the name of this member.
	 */
	Runnable beforeNameRead = () -> {
	};

	/**
	 * Whether it sees no other member.
	 */
	boolean alone;

	/**
	 * Whether messages to this member are lost, while its own messages arrive.
	 */
	boolean deaf;

	/**
	 * The members whose messages arrive although this one is deaf.
	 */
	final Set<Member> stillHeard = new HashSet<>();

	int rejoins;

	CompletionStage<Boolean> safe = CompletableFuture.completedStage(true);

	@Nullable MessageReceiver receiver;

	@Nullable BroadcastReceiver newsReceiver;

	private @Nullable Runnable listener;

	/**
	 * Which part of the processors this node uses.
	 */
	double cpu;

	private final List<Runnable> backlog = new ArrayList<>();

	/**
	 * Whether all workers are stuck, so that nothing of the user's is begun.
	 */
	boolean stuck;

	Member(TestCluster cluster, String name) {
		this.cluster = cluster;
		this.name = name;
		this.memory = new MemoryBudget(cluster.memoryLimit,
				new ProcessBudget(cluster.processMemoryLimit, cluster.heap));
		this.engine = cluster.engine(this);
		this.hub = new ProcessHubTemplate(this.engine);
	}

	MemberParts parts() {
		NodeSession running = (NodeSession) ReflectionTestUtils.getField(this.engine, "running");
		return new MemberParts(running.parts());
	}

	void work(Runnable task) {
		if (this.stuck) {
			this.backlog.add(task);
		}
		else {
			this.cluster.executor.execute(task);
		}
	}

	/**
	 * Let the workers go on that are stuck.
	 */
	void unstick() {
		this.stuck = false;
		this.backlog.forEach(this.cluster.executor::execute);
		this.backlog.clear();
	}

	/**
	 * Take a message as if another member had sent it.
	 */
	void take(String from, Lane lane, byte[] message) {
		MessageReceiver present = this.receiver;
		if (present != null) {
			present.receive(from, lane, message, () -> {
			});
		}
	}

	void tell() {
		if (this.listener != null) {
			this.listener.run();
		}
	}

	@Override
	public String local() {
		this.beforeNameRead.run();
		return this.name;
	}

	@Override
	public List<String> members() {
		return this.alone ? List.of(this.name) : List.copyOf(this.cluster.members.keySet());
	}

	@Override
	public String address(String member) {
		return "address of " + member;
	}

	@Override
	public Duration heartbeatInterval() {
		return Duration.ofSeconds(1);
	}

	@Override
	public Duration heartbeatTimeout() {
		return Duration.ofSeconds(4);
	}

	@Override
	public boolean rejoin() {
		if (this.cluster.rejoinSupported) {
			String next = this.name + "-" + ++this.rejoins;
			this.cluster.scheduler.schedule(Duration.ofSeconds(1), () -> {
				this.cluster.renameUnheard(this, next);
				this.cluster.members.values().forEach(Member::tell);
			});
		}
		return this.cluster.rejoinSupported;
	}

	@Override
	public Registration listen(Runnable listener) {
		this.listener = listener;
		return () -> this.listener = null;
	}

	@Override
	public void send(String member, Lane lane, int key, byte[] message) {
		Sent sent = new Sent(this.name, member, lane, message);
		this.cluster.sent.add(sent);
		if (this.dead || this.cluster.lost.contains(sent.kind()) || this.cluster.dropped.test(sent)) {
			return;
		}
		this.cluster.executor.execute(() -> {
			Member target = this.cluster.members.get(member);
			if (target != null && (!target.deaf || target.stillHeard.contains(this))
					&& Collections.disjoint(this.cluster.unreachable, List.of(this, target))) {
				target.take(this.name, lane,
						(target.otherVersion == this.otherVersion) ? message : withOtherVersion(message));
			}
		});
	}

	/**
	 * Change the protocol version in an announcement, or in the reply to one.
	 */
	private static byte[] withOtherVersion(byte[] message) {
		MessageKind kind = Frame.read(message).kind();
		if (kind != MessageKind.ANNOUNCE && kind != MessageKind.ANSWER) {
			return message;
		}
		return new String(message, StandardCharsets.ISO_8859_1)
			.replace(announced(ProtocolVersion.CURRENT), announced(ProtocolVersion.CURRENT + 1))
			.getBytes(StandardCharsets.ISO_8859_1);
	}

	private static String announced(int version) {
		return new String(new WireWriter(5).writeInt(-version).toByteArray(), StandardCharsets.ISO_8859_1);
	}

	@Override
	public Registration receive(MessageReceiver handler) {
		this.receiver = handler;
		return () -> this.receiver = null;
	}

	@Override
	public void publish(byte[] news) {
		this.cluster.laidOut.add(new Sent(this.name, "all", Lane.CONTROL, news));
		if (this.cluster.mapLosesAll) {
			return;
		}
		this.cluster.members.values()
			.stream()
			.filter((member) -> member != this)
			.forEach((member) -> this.cluster.executor.execute(() -> {
				BroadcastReceiver present = member.newsReceiver;
				if (present != null) {
					present.receive(this.name, news);
				}
			}));
	}

	@Override
	public Registration receive(BroadcastReceiver handler) {
		this.newsReceiver = handler;
		return () -> this.newsReceiver = null;
	}

	@Override
	public CompletionStage<Map<Integer, SlotReply>> execute(Map<Integer, SlotCommand> commands) {
		return this.dead ? new CompletableFuture<>() : this.cluster.execute(commands);
	}

	@Override
	public CompletionStage<Boolean> isSafe() {
		return this.safe;
	}

	@Override
	public List<Integer> ownedSlots() {
		int rank = members().indexOf(this.name);
		int count = Math.max(1, members().size());
		return IntStream.range(0, Slots.COUNT).filter((slot) -> slot % count == rank).boxed().toList();
	}

	@Override
	public double cpu() {
		return this.cpu;
	}

	@Override
	public double heap() {
		return 0;
	}

}
