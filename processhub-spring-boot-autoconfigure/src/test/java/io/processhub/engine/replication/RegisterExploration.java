/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.processhub.cluster.MemberListRow;
import io.processhub.engine.replication.RegisterCluster.Packet;
import io.processhub.engine.replication.RegisterCommand.Kind;
import io.processhub.engine.view.NodeRecord.Status;

/**
 * A run of {@link RegisterSimulationTests}. The seed also chooses how frequent each fault
 * is, because some faults hide others.
 */
final class RegisterExploration {

	private static final int STEPS = 120;

	private static final boolean LOG = Boolean.getBoolean("simulation.log");

	final RegisterHistory history;

	private final RegisterCluster cluster;

	private final SplittableRandom random;

	private final RegisterNode[] nodes;

	private final int[] competitors;

	private final Set<String> minority = new HashSet<>();

	private final Set<String> cutLinks = new HashSet<>();

	private final int lossPercent;

	private final Kind fragileCommand;

	private final int delayPercent;

	private final int detectionMillis;

	private final List<Runnable> faults = new ArrayList<>();

	RegisterExploration(RegisterCluster cluster, int size, long seed) {
		this.cluster = cluster;
		this.random = new SplittableRandom(~seed);
		this.nodes = Arrays.copyOf(cluster.form(chance(30) ? size - 1 : size), size);
		if (this.nodes[size - 1] == null) {
			// This node joins the others during the faults
			this.nodes[size - 1] = cluster.start("z");
		}
		this.history = new RegisterHistory(cluster, size);
		this.competitors = this.random.ints(0, size).distinct().limit(2).toArray();
		this.lossPercent = oneOf(0, 1, 3, 8);
		this.fragileCommand = List.of(Kind.PREPARE, Kind.WRITE, Kind.PUBLISH).get(this.random.nextInt(3));
		this.delayPercent = oneOf(0, 3, 15);
		this.detectionMillis = oneOf(5, 200, 4000);
		for (Runnable fault : List.<Runnable>of(this::partition, this::cutLinks, this::pause, this::restart,
				this::drain)) {
			this.faults.addAll(Collections.nCopies(oneOf(0, 1, 1, 3), fault));
		}
		this.faults.addAll(Collections.nCopies(1 + this.faults.size() / 2, this::heal));
	}

	void explore() {
		this.cluster.network = this::transmit;
		this.cluster.database = this::serve;
		for (int step = 0; step < STEPS && this.history.violations.isEmpty(); step++) {
			if (chance(10)) {
				injectFault();
			}
			else {
				RegisterNode node = this.nodes[oneOf(this.competitors)];
				node.execute(() -> work(node));
			}
			this.cluster.advance(this.random.nextInt(oneOf(3, 20, 200, 2000)));
		}
	}

	/**
	 * End all faults, after which any node must be able to continue from the acknowledged
	 * state.
	 */
	void recover() {
		this.faults.clear();
		this.cluster.repairNetwork();
		this.cluster.database = (node, request) -> this.cluster.after(1, () -> node.execute(execute(request)));
		heal();
		this.cluster.advance(20_000);
		RegisterNode node = anyNode();
		if (this.cluster.quorum.usesMemberList() && this.cluster.inSync().stream().allMatch(RegisterNode::hasCrashed)) {
			log("reset, because a late request of a crashed node has excluded all others");
			node.memberList.resetQuorum();
			this.cluster.advance(1000);
		}
		log("final activation on %s", node);
		CompletableFuture<Void> reply = this.history.activate(node)
			.thenComposeAsync((started) -> this.history.call(node.supervisor.instance, true),
					(task) -> this.cluster.after(0, task));
		this.history.check(this.cluster.completes(reply) && !reply.isCompletedExceptionally(),
				"Progress: %s serves no call after the faults have ended: %s", node, reply);
	}

	private void work(RegisterNode node) {
		ListInstance instance = node.supervisor.instance;
		if (instance != null && chance(95)) {
			log("call on %s", node);
			this.history.call(instance, chance(70)).thenRun(() -> log("reply on %s", node));
		}
		else if (chance(node.busy.isEmpty() ? 50 : 3)) {
			log("activation on %s", node);
			this.history.activate(node).thenRun(() -> log("start on %s", node));
		}
	}

	private void transmit(Packet packet) {
		if (!isSameSide(packet.from(), packet.to()) || this.cutLinks.contains(packet.from().name() + packet.to().name())
				|| chance(packet.has(this.fragileCommand) ? 5 * this.lossPercent : this.lossPercent)) {
			log("lost %s", packet);
			return;
		}
		do {
			this.cluster.after(1 + this.random.nextInt(chance(this.delayPercent) ? oneOf(100, 2000, 5000) : 4), () -> {
				packet.deliver();
				log("%s; term %d, holders %s", packet, packet.to().register().term(), packet.to().holders());
			});
		}
		while (chance(3));
		// An acquisition is so short that a fault at a random time would rarely hit it
		if (chance(4) && (packet.has(Kind.PREPARE) || packet.has(Kind.PUBLISH))) {
			this.cluster.after(this.random.nextInt(8), this::injectFault);
		}
	}

	private void serve(RegisterNode node, MemberListRow.Request<?> request) {
		this.cluster.after(1 + this.random.nextInt(chance(this.delayPercent) ? 5000 : 4), () -> {
			Runnable reply = execute(request);
			if (request.replacing()) {
				log("members %s, in sync %s", this.cluster.members(), this.cluster.inSync());
				if (chance(5)) {
					injectFault();
				}
			}
			this.cluster.after(this.random.nextInt(chance(this.delayPercent) ? 5000 : 4),
					() -> node.execute(chance(3 * this.lossPercent) ? request::fail : reply));
		});
	}

	private Runnable execute(MemberListRow.Request<?> request) {
		Runnable reply = request.execute();
		this.history.fewestMembers = Math.min(this.history.fewestMembers, this.cluster.members().size());
		return reply;
	}

	private void injectFault() {
		if (!this.faults.isEmpty()) {
			this.faults.get(this.random.nextInt(this.faults.size())).run();
		}
	}

	private void heal() {
		log("heal");
		this.cutLinks.clear();
		this.minority.clear();
		detectMembers();
	}

	private void partition() {
		this.minority.clear();
		for (int count = 0; count < this.nodes.length / 2; count++) {
			this.minority.add(anyNode().name());
		}
		log("partition %s", this.minority);
		detectMembers();
	}

	private void cutLinks() {
		this.cutLinks.clear();
		for (int count = this.random.nextInt(2 * this.nodes.length); count >= 0; count--) {
			this.cutLinks.add(anyNode().name() + anyNode().name());
		}
		log("cut %s", this.cutLinks);
	}

	private void pause() {
		RegisterNode node = anyNode();
		int millis = this.random.nextInt(6000);
		log("pause %s for %d ms", node, millis);
		node.pause(millis);
	}

	private void drain() {
		RegisterNode node = anyNode();
		log("drain or undrain %s", node);
		node.execute(node.nodes.isDrained() ? () -> node.nodes.changeStatus(Status.UP) : node.nodes::drain);
	}

	private void restart() {
		int index = this.random.nextInt(this.nodes.length);
		RegisterNode node = this.nodes[index];
		if (Stream.of(this.nodes)
			.filter((other) -> other != node && isRecovering(other))
			.count() < this.cluster.backupCount && !leavesAQuorumOfNewNodes(node) && !mayHaveOnlyCopy(node)) {
			node.crash();
			this.nodes[index] = this.cluster.start(node.name());
			log("restart %s as %s", node, this.nodes[index]);
			detectMembers();
		}
	}

	private boolean mayHaveOnlyCopy(RegisterNode node) {
		return this.cluster.quorum.usesMemberList()
				&& (this.cluster.inSync().stream().allMatch((each) -> each == node || each.hasCrashed())
						|| Stream.of(this.nodes).anyMatch((each) -> each.holders().equals(List.of(node))));
	}

	/**
	 * Return whether the loss of a node's memory is still to be repaired: the node has
	 * not synchronized, or its predecessor has not been replaced as a holder.
	 */
	private boolean isRecovering(RegisterNode node) {
		boolean restarted = this.cluster.started.indexOf(node) >= this.nodes.length;
		return (restarted && !node.roster.report().informed()) || Stream.of(this.nodes)
			.flatMap((each) -> each.holders().stream())
			.anyMatch((holder) -> holder.hasCrashed() && holder.name().equals(node.name()));
	}

	/**
	 * Return whether a quorum would know nothing about the cluster after a restart. Such
	 * a quorum cannot be distinguished from a new cluster.
	 */
	private boolean leavesAQuorumOfNewNodes(RegisterNode restarting) {
		return Stream.of(this.nodes)
			.filter((node) -> node == restarting || (!node.roster.report().informed() && node.holders().isEmpty()))
			.count() > this.nodes.length / 2;
	}

	/**
	 * Let each node notice the members of its side after a delay of its own.
	 */
	private void detectMembers() {
		for (RegisterNode node : this.nodes) {
			node.schedule(Duration.ofMillis(this.random.nextInt(this.detectionMillis)), () -> {
				node.see(Stream.of(this.nodes).filter((other) -> isSameSide(node, other)).toList());
				log("%s sees %s", node, node.members());
			});
		}
	}

	private boolean isSameSide(RegisterNode first, RegisterNode second) {
		return this.minority.contains(first.name()) == this.minority.contains(second.name());
	}

	private RegisterNode anyNode() {
		return this.nodes[this.random.nextInt(this.nodes.length)];
	}

	private boolean chance(int percent) {
		return this.random.nextInt(100) < percent;
	}

	private int oneOf(int... values) {
		return values[this.random.nextInt(values.length)];
	}

	private void log(String message, Object... arguments) {
		if (LOG) {
			System.out.println(this.cluster.millis() + " " + message.formatted(arguments));
		}
	}

}
