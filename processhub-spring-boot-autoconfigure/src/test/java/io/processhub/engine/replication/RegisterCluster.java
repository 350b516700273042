/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.mockito.Mockito;
import org.mockito.invocation.InvocationOnMock;

import io.processhub.HubNode;
import io.processhub.annotation.Durability;
import io.processhub.cluster.MemberListRow;
import io.processhub.directory.SlotOperation;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.replication.RegisterCommand.Kind;
import io.processhub.strategy.PartitionToleranceStrategy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

/**
 * The virtual time and the network of some {@linkplain RegisterNode nodes} that run only
 * the replication. There is no directory that could fence an instance or keep a second
 * copy of its state.
 */
final class RegisterCluster implements AutoCloseable {

	/**
	 * All nodes that have ever started, including those that have crashed.
	 */
	final List<RegisterNode> started = new ArrayList<>();

	final PartitionToleranceStrategy quorum;

	final int backupCount;

	/**
	 * The incarnations that are reported as stopped if a registry has no tombstone.
	 */
	final List<Long> removedIncarnations = new ArrayList<>();

	/**
	 * The assignments that nodes have requested from the directory.
	 */
	final List<SlotOperation.Assign> assignments = new ArrayList<>();

	final DirectoryClient directory = mock(DirectoryClient.class,
			withSettings().stubOnly().defaultAnswer(this::answerAsDirectory));

	final MemberListRow memberList = new MemberListRow(this::millis);

	Consumer<Packet> network = this::transmit;

	BiConsumer<RegisterNode, MemberListRow.Request<?>> database = this::serve;

	private final PriorityQueue<Event> events = new PriorityQueue<>(
			Comparator.comparingLong(Event::time).thenComparingLong(Event::number));

	private final SplittableRandom random;

	private long now;

	private long scheduled;

	RegisterCluster(PartitionToleranceStrategy quorum, int backupCount, long seed) {
		this.quorum = quorum;
		this.backupCount = backupCount;
		this.random = new SplittableRandom(seed);
	}

	/**
	 * Start and connect nodes with the names a, b, c and so on.
	 */
	RegisterNode[] form(int size) {
		RegisterNode[] nodes = new RegisterNode[size];
		Arrays.setAll(nodes, (index) -> start(Character.toString('a' + index)));
		connect(nodes);
		return nodes;
	}

	RegisterNode start(String name) {
		return start(name, Durability.CLUSTER);
	}

	RegisterNode start(String name, Durability durability) {
		return start(name, durability, this.quorum);
	}

	RegisterNode start(String name, Durability durability, PartitionToleranceStrategy quorum) {
		RegisterNode node = new RegisterNode(this, new HubNode(name + this.started.size(), name), durability, quorum,
				this.random.split());
		this.started.add(node);
		return node;
	}

	/**
	 * Make the given nodes see only each other, and give them time to synchronize.
	 */
	void connect(RegisterNode... side) {
		Stream.of(side).forEach((node) -> node.see(List.of(side)));
		advance(600);
	}

	RegisterNode node(String id) {
		return this.started.stream()
			.filter((node) -> node.local().replace("+", "").equals(id.replace("+", "")))
			.findFirst()
			.orElseThrow();
	}

	/**
	 * Hold back the matching packets, and transmit all others.
	 * @return a list that receives the packets, which are lost unless the test delivers
	 * them
	 */
	List<Packet> intercept(Predicate<Packet> filter) {
		List<Packet> held = new ArrayList<>();
		this.network = (packet) -> {
			if (filter.test(packet)) {
				held.add(packet);
			}
			else {
				transmit(packet);
			}
		};
		return held;
	}

	void repairNetwork() {
		this.database = this::serve;
		this.network = this::transmit;
	}

	private void transmit(Packet packet) {
		after(1, packet::deliver);
	}

	void serve(RegisterNode node, MemberListRow.Request<?> request) {
		after(1, () -> node.execute(request.execute()));
	}

	List<RegisterNode> members() {
		return this.memberList.memberIds().stream().map(this::node).toList();
	}

	List<RegisterNode> inSync() {
		return this.memberList.inSyncIds().stream().map(this::node).toList();
	}

	long millis() {
		return this.now;
	}

	void after(long millis, Runnable task) {
		this.events.add(new Event(this.now + millis, this.scheduled++, task));
	}

	void advance(long millis) {
		advanceUntil(() -> false, millis);
	}

	boolean advanceUntil(BooleanSupplier condition, long millis) {
		long end = this.now + millis;
		while (!condition.getAsBoolean()) {
			if (this.events.isEmpty() || this.events.element().time() > end) {
				this.now = end;
				return false;
			}
			if (this.scheduled > 200_000) {
				throw new AssertionError("The nodes do not become idle");
			}
			Event event = this.events.remove();
			this.now = event.time();
			event.task().run();
		}
		return true;
	}

	/**
	 * Return whether a future completes within ten seconds.
	 */
	boolean completes(CompletableFuture<?> future) {
		return advanceUntil(future::isDone, 10_000);
	}

	<T> T await(CompletableFuture<T> future) {
		assertThat(completes(future)).as("completed in time").isTrue();
		return future.join();
	}

	@Override
	public void close() {
		// Mockito would keep each cluster in memory, because the answers refer to it
		Mockito.framework().clearInlineMock(this.directory);
		this.started.forEach((node) -> node.supervisor.close());
	}

	private Object answerAsDirectory(InvocationOnMock call) {
		if (call.getMethod().getName().equals("change")) {
			for (SlotOperation operation : call.<List<SlotOperation>>getArgument(0)) {
				if (operation instanceof SlotOperation.Assign assignment) {
					this.assignments.add(assignment);
				}
				else {
					this.removedIncarnations.add(((SlotOperation.MarkRemoved) operation).incarnation());
				}
			}
			return CompletableFuture.completedStage(Map.of());
		}
		return CompletableFuture.completedStage(
				call.<List<Long>>getArgument(1).stream().filter(this.removedIncarnations::contains).toList());
	}

	record Packet(RegisterNode from, RegisterNode to, byte[] bytes) {

		void deliver() {
			this.to.execute(() -> this.to.handle(this.from.local(), Frame.read(this.bytes)));
		}

		MessageKind kind() {
			return Frame.read(this.bytes).kind();
		}

		boolean has(Kind kind) {
			return commands().stream().anyMatch((command) -> command.kind() == kind);
		}

		List<RegisterCommand> commands() {
			Frame frame = Frame.read(this.bytes);
			if (frame.kind() != MessageKind.REGISTER_COMMANDS) {
				return List.of();
			}
			frame.body().readString();
			return RegisterCommand.readAll(frame.body());
		}

		@Override
		public String toString() {
			return "%s -> %s #%d %s %s".formatted(this.from, this.to, Frame.read(this.bytes).correlation() % 10_000,
					kind(), commands().stream().map((command) -> command.kind() + " " + command.term()).toList());
		}

	}

	private record Event(long time, long number, Runnable task) {
	}

}
