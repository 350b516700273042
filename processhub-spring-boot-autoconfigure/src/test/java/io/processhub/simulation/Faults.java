/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.processhub.annotation.Durability;
import io.processhub.simulation.Action.Kind;
import io.processhub.simulation.SimulatedCluster.Direction;

/**
 * Injects the faults of a course into a simulated cluster.
 */
final class Faults {

	private static final int MIN_NODES = 3;

	private static final int MAX_NODES = 7;

	/**
	 * How long a cluster without faults may take to replace the copies that were lost
	 * with a node.
	 */
	private static final long REPAIR_MILLIS = 3000;

	/**
	 * A node that restarts before the others have noticed its crash counts twice for the
	 * quorum, which is a documented limit.
	 */
	private static final int MIN_DOWNTIME_MILLIS = 500;

	private final SimulatedCluster cluster;

	private final SimulatedWorld world;

	private final Workload workload;

	private final int nodes;

	private int names;

	/**
	 * Whether a node has lost its memory, and the others may not have replaced its copies
	 * yet.
	 */
	private boolean unrepaired;

	private boolean lostPermanently;

	Faults(SimulatedCluster cluster, Workload workload, int nodes) {
		this.cluster = cluster;
		this.world = cluster.world();
		this.workload = workload;
		this.nodes = nodes;
	}

	SimulatedMember join() {
		SimulationPlan plan = this.cluster.plan();
		return this.cluster.join((plan.isGuided() || plan.hasFixedNodes()) ? freeName() : "n" + ++this.names);
	}

	private String freeName() {
		Set<String> taken = this.cluster.members().stream().map(SimulatedMember::name).collect(Collectors.toSet());
		return IntStream.rangeClosed(1, MAX_NODES + 1)
			.mapToObj((number) -> "n" + number)
			.filter((name) -> !taken.contains(name))
			.findFirst()
			.orElseThrow();
	}

	/**
	 * Sample the condition of the cluster. To be called several times per second.
	 */
	void observe() {
		this.unrepaired &= this.cluster.calmMillis() < REPAIR_MILLIS || this.cluster.quorum().mayMissState();
	}

	/**
	 * Return whether a node may lose its memory now, and record the loss if so. D9 covers
	 * one loss at a time, but not that of a node which has worked alone. A node that
	 * leaves counts too, because it can hand nothing over without a quorum.
	 */
	private boolean loseMemory(SimulatedMember member) {
		SimulationPlan plan = this.cluster.plan();
		if ((this.unrepaired || this.cluster.memberList().mayHaveOnlyCopy(member)) && plan.hasQuorum()
				&& plan.durability() == Durability.CLUSTER) {
			return false;
		}
		this.unrepaired = true;
		return true;
	}

	void inject(Action action) {
		List<SimulatedMember> up = this.cluster.upMembers();
		boolean fixed = this.cluster.plan().hasFixedNodes();
		boolean mayGo = up.size() > (fixed ? 1 : MIN_NODES);
		if (fixed && List.of(Kind.LEAVE, Kind.CRASH, Kind.RESTART).contains(action.kind())) {
			if (mayGo) {
				loseFixedNode(pick(up, action), action);
			}
			return;
		}
		switch (action.kind()) {
			case JOIN -> {
				if (this.cluster.members().size() < MAX_NODES) {
					this.cluster.note("join of " + join().name());
				}
			}
			case LEAVE -> {
				SimulatedMember member = up.isEmpty() ? null : pick(up, action);
				if (mayGo && member != null && this.cluster.mayLose(member) && loseMemory(member)) {
					this.cluster.note("leave of " + member.name());
					this.cluster.leave(member);
				}
			}
			case CRASH, RESTART -> {
				if (mayGo) {
					crash(pick(up, action), action);
				}
			}
			case REPLACE -> {
				if (mayGo && this.cluster.members().size() < MAX_NODES) {
					replace(pick(up, action), action);
				}
			}
			case PAUSE -> {
				if (mayGo) {
					SimulatedMember member = pick(up, action);
					this.cluster.note("pause of %s for %d ms".formatted(member.name(), action.length()));
					this.cluster.pause(member, Duration.ofMillis(action.length()));
				}
			}
			case SPLIT -> {
				if (mayGo && this.cluster.maySplit()) {
					split(up, action);
				}
			}
			case PARTIAL_SPLIT, ONE_WAY_SPLIT -> {
				if (mayGo) {
					splitPair(shuffled(up, action), action);
				}
			}
			case COMEBACK -> {
				if (mayGo) {
					comeback(shuffled(up, action), action);
				}
			}
			case SHATTER -> shatter(up, action);
			case ONE_WAY -> oneWay(action);
			case SKEW -> {
				if (!up.isEmpty()) {
					pick(up, action).skew(0.9 + (action.second() % 200) / 1000.0);
				}
			}
			default -> weather(action);
		}
	}

	private static SimulatedMember pick(List<SimulatedMember> members, Action action) {
		return members.get(action.first() % members.size());
	}

	private void crash(SimulatedMember member, Action action) {
		if (!member.isAlive() || !this.cluster.mayLose(member) || !loseMemory(member)) {
			return;
		}
		this.cluster.note("crash of " + member.name());
		this.cluster.crash(member);
		if (action.kind() == Kind.RESTART) {
			this.world.at(Duration.ofMillis(action.length()), () -> {
				this.cluster.note("restart of " + member.name());
				this.cluster.join(this.cluster.plan().nameAfterRestart(member.name()));
			});
		}
	}

	/**
	 * Let a node die when another has just come, or is about to.
	 */
	private void replace(SimulatedMember member, Action action) {
		Runnable join = () -> this.cluster.note("join of " + join().name());
		Runnable crash = () -> crash(member, action);
		boolean joinFirst = action.second() % 3 != 0;
		(joinFirst ? join : crash).run();
		this.world.at(Duration.ofMillis(action.length()), joinFirst ? crash : join);
	}

	/**
	 * Let one of a fixed set of nodes lose its memory, whichever other faults last. One
	 * node in a run may be lost permanently.
	 */
	private void loseFixedNode(SimulatedMember member, Action action) {
		if (!loseMemory(member)) {
			return;
		}
		if (action.kind() == Kind.LEAVE) {
			this.cluster.note("leave of " + member.name());
			this.cluster.leave(member);
		}
		else {
			this.cluster.note("crash of " + member.name());
			this.cluster.crash(member);
		}
		if (action.kind() == Kind.CRASH && !this.lostPermanently) {
			this.lostPermanently = true;
		}
		else {
			restartWhenGone(member, Duration.ofMillis(MIN_DOWNTIME_MILLIS + action.length()));
		}
	}

	private void restartWhenGone(SimulatedMember member, Duration downtime) {
		this.world.at(downtime, () -> {
			if (this.cluster.members().contains(member)) {
				restartWhenGone(member, downtime);
			}
			else if (this.cluster.members().stream().noneMatch((each) -> each.name().equals(member.name()))) {
				this.cluster.note("restart of " + member.name());
				this.cluster.join(this.cluster.plan().nameAfterRestart(member.name()));
			}
		});
	}

	/**
	 * Start nodes after all have crashed.
	 */
	void startAgain() {
		for (int i = 0; i < this.nodes; i++) {
			if (!this.cluster.plan().hasFixedNodes() || this.cluster.members().size() < this.nodes) {
				this.cluster.note("join of " + join().name());
			}
			this.world.run(this.world.random(Concern.MEMBERSHIP).between(0, 300_000));
		}
	}

	private static List<SimulatedMember> shuffled(List<SimulatedMember> members, Action action) {
		List<SimulatedMember> shuffled = new ArrayList<>(members);
		Collections.shuffle(shuffled, new Random(action.second()));
		return shuffled;
	}

	private void split(List<SimulatedMember> up, Action action) {
		split(shuffled(up, action).subList(0, 1 + action.first() % (up.size() / 2)), action.length());
	}

	private void split(List<SimulatedMember> part, int millis) {
		this.cluster.note("split of %s for %d ms".formatted(part.stream().map(SimulatedMember::name).toList(), millis));
		this.cluster.split(part, Duration.ofMillis(millis));
	}

	private void splitPair(List<SimulatedMember> members, Action action) {
		Direction oneWay = (action.first() % 2 == 0) ? Direction.INBOUND : Direction.OUTBOUND;
		Direction direction = (action.kind() == Kind.PARTIAL_SPLIT) ? Direction.BOTH : oneWay;
		this.cluster.note("split of %s from %s (%s) for %d ms".formatted(members.get(0).name(), members.get(1).name(),
				direction, action.length()));
		this.cluster.splitPair(members.get(0), members.get(1), direction, Duration.ofMillis(action.length()));
	}

	private void comeback(List<SimulatedMember> members, Action action) {
		int apart = 6000 + action.first() % 2000;
		isolate(members.get(0), 0, action.length() + apart);
		isolate(members.get(1), action.length(), apart + 4000 + action.second() % 4000);
		members.stream().skip(2).forEach((member) -> isolate(member, action.length(), apart));
	}

	private void shatter(List<SimulatedMember> members, Action action) {
		Random random = new Random(action.second());
		members.forEach((member) -> isolate(member, random.nextInt(3000), 4000 + random.nextInt(action.length())));
	}

	private void isolate(SimulatedMember member, int delayMillis, int millis) {
		this.world.at(Duration.ofMillis(delayMillis), () -> {
			if (member.isAlive()) {
				split(List.of(member), millis);
			}
		});
	}

	private void oneWay(Action action) {
		List<SimulatedMember> members = this.cluster.members();
		SimulatedMember from = members.get(action.first() % members.size());
		SimulatedMember to = members.get(action.second() % members.size());
		if (from != to && this.cluster.network().isUp(from, to)) {
			this.cluster.network().down(from, to);
			this.world.at(Duration.ofMillis(action.length()), () -> this.cluster.network().up(from, to));
		}
	}

	private void weather(Action action) {
		SimulatedNetwork network = this.cluster.network();
		Runnable end = switch (action.kind()) {
			case DELAY -> {
				network.slowness(10 + action.first() % 100);
				yield () -> network.slowness(1);
			}
			case LOSS -> {
				this.workload.messagesLost(action.length());
				network.loss((1 + action.first() % 20) / 100.0);
				yield () -> network.loss(0);
			}
			case DUPLICATE -> {
				network.duplication(0.3);
				yield () -> network.duplication(0);
			}
			case REORDER -> {
				network.reordering(true);
				yield () -> network.reordering(false);
			}
			case SLOW_HANDLERS -> {
				this.cluster.handlerDelay(Duration.ofMillis(20 + action.first() % 400));
				yield () -> this.cluster.handlerDelay(Duration.ZERO);
			}
			default -> {
				this.cluster.handlerFailure(0.2);
				yield () -> this.cluster.handlerFailure(0);
			}
		};
		this.cluster.note("%s for %d ms".formatted(action.kind(), action.length()));
		this.world.at(Duration.ofMillis(action.length()), end);
	}

}
