/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.local;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.processhub.cluster.Broadcast;
import io.processhub.cluster.Broadcast.BroadcastReceiver;
import io.processhub.cluster.Directory;
import io.processhub.cluster.Lane;
import io.processhub.cluster.Membership;
import io.processhub.cluster.Messaging;
import io.processhub.cluster.Messaging.MessageReceiver;
import io.processhub.cluster.Registration;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotReply;
import io.processhub.directory.Slots;

/**
 * A member of an in-memory cluster. Incoming messages are handled on the executor, and
 * those of the same {@link Lane} (kind of traffic) are handled in the order in which they
 * were sent.
 */
public final class InMemoryMember implements Membership, Directory, Messaging, Broadcast {

	private final String id = UUID.randomUUID().toString();

	private final String address;

	private final Executor executor;

	/**
	 * The most recently enqueued task of each lane.
	 */
	private final Map<Lane, CompletableFuture<Void>> last = new EnumMap<>(Lane.class);

	private volatile InMemoryCluster cluster;

	private volatile @Nullable MessageReceiver receiver;

	private volatile @Nullable BroadcastReceiver broadcastReceiver;

	private volatile @Nullable Runnable listener;

	public InMemoryMember(InMemoryCluster cluster, String address, Executor executor) {
		this.cluster = cluster;
		this.address = address;
		this.executor = executor;
		cluster.join(this);
	}

	/**
	 * Leave the cluster and continue as the only member of a new one.
	 */
	public void leave() {
		InMemoryCluster left = this.cluster;
		this.cluster = new InMemoryCluster();
		this.cluster.join(this);
		left.leave(this);
		membersChanged();
	}

	void membersChanged() {
		Runnable current = this.listener;
		if (current != null) {
			current.run();
		}
	}

	@Override
	public String local() {
		return this.id;
	}

	@Override
	public List<String> members() {
		return this.cluster.names();
	}

	@Override
	public String address(String member) {
		InMemoryMember current = this.cluster.member(member);
		return (current != null) ? current.address : member;
	}

	@Override
	public Duration heartbeatInterval() {
		return Duration.ofSeconds(2);
	}

	@Override
	public Duration heartbeatTimeout() {
		return Duration.ofSeconds(10);
	}

	@Override
	public Registration listen(Runnable listener) {
		this.listener = listener;
		return () -> this.listener = null;
	}

	@Override
	public CompletionStage<Map<Integer, SlotReply>> execute(Map<Integer, SlotCommand> commands) {
		return CompletableFuture.supplyAsync(() -> this.cluster.execute(commands), this.executor);
	}

	@Override
	public CompletionStage<Boolean> isSafe() {
		return CompletableFuture.completedStage(true);
	}

	@Override
	public List<Integer> ownedSlots() {
		List<String> members = members();
		int place = members.indexOf(this.id);
		return IntStream.range(0, Slots.COUNT).filter((slot) -> slot % members.size() == place).boxed().toList();
	}

	@Override
	public void send(String member, Lane lane, int key, byte[] message) {
		InMemoryMember target = this.cluster.member(member);
		if (target != null) {
			target.enqueue(lane, () -> {
				MessageReceiver current = target.receiver;
				if (current != null && target.cluster.member(this.id) != null) {
					current.receive(this.id, lane, message, null);
				}
			});
		}
	}

	/**
	 * Run a task after the earlier tasks of the same lane.
	 */
	private synchronized void enqueue(Lane lane, Runnable task) {
		CompletableFuture<Void> before = this.last.getOrDefault(lane, CompletableFuture.completedFuture(null));
		this.last.put(lane, before.handleAsync((done, failure) -> {
			task.run();
			return null;
		}, this.executor));
	}

	@Override
	public Registration receive(MessageReceiver handler) {
		this.receiver = handler;
		return () -> this.receiver = null;
	}

	@Override
	public void publish(byte[] message) {
		this.cluster.others(this).forEach((other) -> other.enqueue(Lane.CONTROL, () -> {
			BroadcastReceiver current = other.broadcastReceiver;
			if (current != null && other.cluster.member(this.id) != null) {
				current.receive(this.id, message);
			}
		}));
	}

	@Override
	public Registration receive(BroadcastReceiver handler) {
		this.broadcastReceiver = handler;
		return () -> this.broadcastReceiver = null;
	}

}
