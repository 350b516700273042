/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessInfo;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;
import io.processhub.core.ProcessHubTemplate;
import io.processhub.testing.DurabilitySource;

/**
 * A rolling deployment of two or three nodes, on each of which handlers, lifecycle
 * callbacks, tasks and row locks hang. Half of the nodes are killed 30 seconds after
 * their shutdown has begun. There is no other fault, so the checks have no exemptions:
 * <ul>
 * <li>I11: Each unrelated call and task is served within {@link #MAX_DELAY}, and
 * unrelated processes leave a node within {@link #MAX_DRAIN}.</li>
 * <li>I4: Each process keeps its acknowledged changes, even a process that has hung.</li>
 * </ul>
 */
final class IsolationRun {

	private static final Duration MAX_DELAY = Duration.ofSeconds(2);

	private static final Duration MAX_DRAIN = Duration.ofSeconds(3);

	private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

	private static final Duration LONGEST_HANG = Duration.ofMinutes(2);

	private static final int PROCESSES_PER_TYPE = 24;

	private final IsolationPlan plan;

	private final SimulatedWorld world;

	private final SimulatedCluster cluster;

	private final RandomStream random;

	private final Map<String, Long> acknowledged = new TreeMap<>();

	private final List<String> unrelated = new ArrayList<>();

	private final Set<String> called = new HashSet<>();

	/**
	 * The node that is about to shut down, which gets no further requests.
	 */
	private @Nullable SimulatedMember retiring;

	private boolean loaded = true;

	private int tasks;

	private IsolationRun(IsolationPlan plan) {
		this.plan = plan;
		this.world = plan.world;
		this.cluster = new SimulatedCluster(this.world, plan);
		this.random = this.world.random(Concern.WORKLOAD);
	}

	/**
	 * Run a plan.
	 * @return the first violation followed by the events of the run, if there is one
	 */
	static Optional<String> findViolation(IsolationPlan plan) {
		IsolationRun run = new IsolationRun(plan);
		try (plan.calls) {
			run.deploy();
			return Optional.empty();
		}
		catch (Violation ex) {
			return Optional.of(ex.getMessage() + "\n  " + String.join("\n  ", run.cluster.trace()));
		}
	}

	private void deploy() {
		for (int i = 2 + this.random.nextInt(2); i > 0; i--) {
			join("old" + i);
		}
		startProcesses();
		generateLoad();
		run(Duration.ofSeconds(2));
		for (SimulatedMember member : this.cluster.members()) {
			replace(member);
		}
		this.loaded = false;
		this.plan.hangs.clear();
		this.cluster.store().locks().unlockAll();
		run(MAX_DELAY);
		this.acknowledged.keySet().forEach((id) -> call(id, 0, LONGEST_HANG));
		await(this.called::isEmpty, LONGEST_HANG.plus(MAX_DELAY), "the last calls");
	}

	private void join(String name) {
		this.cluster.note("join of " + name);
		await(this.cluster.join(name)::isUp, GRACE_PERIOD, "the start of " + name);
	}

	private void startProcesses() {
		List<ProcessSpec> specs = new ArrayList<>();
		for (Durability type : DurabilitySource.LEVELS) {
			IntStream.range(0, PROCESSES_PER_TYPE)
				.forEach((i) -> specs.add(ProcessSpec.of(type + "-" + i, type.name())));
		}
		await(anyHub().start(specs, StartOptions.defaults()).toCompletionStage().toCompletableFuture()::isDone,
				GRACE_PERIOD, "the start of the processes");
		specs.forEach((spec) -> this.unrelated.add(spec.id()));
		this.unrelated.forEach((id) -> call(id, 1, MAX_DELAY));
	}

	private void replace(SimulatedMember member) {
		this.retiring = member;
		boolean hangsBeforeJoin = this.random.chance(0.5);
		if (hangsBeforeJoin) {
			injectHangs(member);
		}
		join(member.name().replace("old", "new"));
		run(this.random.between(2_000_000, 5_000_000));
		if (!hangsBeforeJoin) {
			injectHangs(member);
		}
		this.cluster.note("shutdown of " + member.name());
		this.cluster.leave(member);
		run(MAX_DRAIN);
		if (member.isAlive() && !unrelatedOn(member).isEmpty()) {
			violated("I11", "%s are still on %s".formatted(unrelatedOn(member), member.name()));
		}
		run(GRACE_PERIOD.minus(MAX_DRAIN));
		if (member.isAlive() && this.random.chance(0.5)) {
			this.cluster.note("kill of " + member.name());
			this.cluster.crash(member);
		}
		await(() -> !member.isAlive(), LONGEST_HANG, "the shutdown of " + member.name());
		run(MAX_DRAIN);
	}

	private List<String> unrelatedOn(SimulatedMember member) {
		return member.hub()
			.localProcesses()
			.stream()
			.map(ProcessInfo::id)
			.filter(this.unrelated::contains)
			.sorted()
			.toList();
	}

	private void injectHangs(SimulatedMember member) {
		for (Tally.Hang hang : Tally.Hang.values()) {
			List<String> candidates = unrelatedOn(member).stream()
				.filter((id) -> !this.called.contains(id) && (hang != Tally.Hang.ROW_LOCK || id.startsWith("STORE")))
				.toList();
			if (!candidates.isEmpty()) {
				inject(hang, candidates.get(this.random.nextInt(candidates.size())));
			}
		}
		for (int i = 0; i < 4; i++) {
			anyHub().submit(IsolationPlan.HUNG_TASK + this.tasks++);
		}
		// An open transaction has used the key of this task
		this.cluster.store().locks().lockKey(member.name());
		anyHub().submit("locked", SendOptions.durable().key(member.name()));
		run(this.random.between(50_000, 1_500_000));
	}

	private void inject(Tally.Hang hang, String id) {
		this.cluster.note("%s hangs: %s".formatted(id, hang));
		this.unrelated.remove(id);
		// Acknowledge a change that is newer than the last checkpoint
		call(id, 1, MAX_DELAY);
		await(() -> !this.called.contains(id), GRACE_PERIOD, "a call to " + id);
		this.plan.hangs.put(id, hang);
		if (hang == Tally.Hang.HANDLER || hang == Tally.Hang.FUTURE) {
			anyHub().send(id, Tally.HANG);
		}
		else if (hang == Tally.Hang.ROW_LOCK) {
			this.cluster.store().locks().lockProcess(id);
			this.world.at(this.plan.hangTime(), () -> this.cluster.store().locks().unlockProcess(id));
		}
	}

	private void generateLoad() {
		if (!this.loaded) {
			return;
		}
		String id = this.unrelated.get(this.random.nextInt(this.unrelated.size()));
		if (!this.called.contains(id)) {
			call(id, 1, MAX_DELAY);
		}
		if (this.random.chance(0.1)) {
			String task = "key%d/%d".formatted(this.random.nextInt(6), this.tasks++);
			anyHub().submit(task);
			this.world.at(MAX_DELAY, () -> {
				if (!this.plan.startedTasks.contains(task)) {
					violated("I11", "the task %s has not started".formatted(task));
				}
			});
		}
		this.world.at(this.random.between(1000, 100_000), this::generateLoad);
	}

	private void call(String id, long amount, Duration timeout) {
		long expected = this.acknowledged.getOrDefault(id, 0L) + amount;
		this.called.add(id);
		anyHub().call(id, amount, Long.class, timeout).whenComplete((count, failure) -> {
			this.called.remove(id);
			this.acknowledged.put(id, expected);
			if (failure != null) {
				violated("I11", "a call to %s has failed: %s".formatted(id, failure));
			}
			else if (count != expected) {
				violated("I4", "%s has replied %d instead of %d".formatted(id, count, expected));
			}
		});
	}

	private ProcessHubTemplate anyHub() {
		List<SimulatedMember> members = this.cluster.upMembers()
			.stream()
			.filter((member) -> member != this.retiring)
			.toList();
		return members.get(this.random.nextInt(members.size())).hub();
	}

	private void violated(String invariant, String description) {
		this.cluster.ledger().violated(invariant, description);
	}

	private void run(Duration time) {
		runUntil(() -> false, time);
	}

	private void await(BooleanSupplier condition, Duration timeout, String description) {
		runUntil(condition, timeout);
		if (!condition.getAsBoolean()) {
			throw new Violation("I7", "timed out waiting for " + description);
		}
	}

	private void runUntil(BooleanSupplier condition, Duration timeout) {
		this.plan.calls.runUntil(() -> condition.getAsBoolean() || this.cluster.ledger().violation() != null, timeout);
		Violation violation = this.cluster.ledger().violation();
		if (violation != null) {
			throw violation;
		}
	}

}
