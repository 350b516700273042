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
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Three nodes under load, whose store goes back to an earlier moment several times, with
 * or without an outage. Requests to the store fail or arrive late, and nodes are
 * replaced. The checks of the other runs assume that a commit is final, so this run has
 * its own for D13:
 * <ul>
 * <li>No save replaces a row with a state that is not derived from that row.</li>
 * <li>In the end, the store has either all {@linkplain Wallet#STEPS steps} of a payment,
 * each once, or none. It has all of them if the store has not lost the payment.</li>
 * <li>Each task that the store has acknowledged and has not lost runs.</li>
 * <li>In the end, each wallet replies what its row contains.</li>
 * </ul>
 */
final class RestoreRun {

	private static final int RESTORES = 4;

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private final RestorePlan plan;

	private final SimulatedWorld world;

	private final SimulatedCluster cluster;

	private final RandomStream random;

	private final Set<Integer> payments = new TreeSet<>();

	private final Set<Integer> jobs = new TreeSet<>();

	/**
	 * The requests that may have been committed between a backup and its restore.
	 */
	private final Set<Integer> mayBeLost = new HashSet<>();

	private boolean loaded = true;

	private int requests;

	private int nodes;

	private RestoreRun(RestorePlan plan) {
		this.plan = plan;
		this.world = plan.world;
		this.cluster = new SimulatedCluster(this.world, plan);
		this.random = this.world.random(Concern.WORKLOAD);
	}

	/**
	 * Run a plan.
	 * @return the first violation followed by the events of the run, if there is one
	 */
	static Optional<String> findViolation(RestorePlan plan) {
		RestoreRun run = new RestoreRun(plan);
		try {
			run.run();
			return Optional.empty();
		}
		catch (Violation ex) {
			return Optional.of(ex.getMessage() + "\n  " + String.join("\n  ", run.cluster.trace()));
		}
	}

	private void run() {
		IntStream.range(0, 3).forEach((i) -> join());
		generateLoad();
		for (int i = 0; i < RESTORES; i++) {
			this.world.run(this.random.between(2_000_000, 8_000_000));
			goBack();
		}
		this.world.run(Duration.ofSeconds(5));
		this.loaded = false;
		this.world.run(Duration.ofSeconds(60));
		check(this.plan.overwritten == null, "a row was overwritten: " + this.plan.overwritten);
		checkPayments();
		this.jobs.removeAll(this.mayBeLost);
		this.jobs.removeAll(this.plan.startedJobs);
		check(this.jobs.isEmpty(), "acknowledged tasks have not run: " + this.jobs);
		check(this.cluster.store().someMessages().isEmpty(),
				"messages are left: " + this.cluster.store().someMessages());
		IntStream.range(0, Wallet.COUNT).mapToObj(Wallet::id).forEach(this::checkMemory);
	}

	private void join() {
		SimulatedMember member = this.cluster.join("n" + ++this.nodes);
		this.cluster.note("join of " + member.name());
		this.world.runUntil(member::isUp, TIMEOUT);
	}

	private void goBack() {
		SimulatedStore store = this.cluster.store();
		Runnable restore = store.backUp("sim");
		Set<Integer> safe = new HashSet<>(this.payments);
		safe.addAll(this.jobs);
		this.cluster.note("backup");
		this.world.run(this.random.between(20_000, 4_000_000));
		SimulatedMember member = anyMember();
		boolean crash = this.random.chance(0.3) && this.cluster.mayLose(member);
		if (crash) {
			this.cluster.note("crash of " + member.name());
			this.cluster.crash(member);
		}
		if (this.random.chance(0.7)) {
			store.away(true);
			this.world.run(this.random.between(100_000, 4_000_000));
		}
		this.cluster.note("restore");
		restore.run();
		store.away(false);
		IntStream.range(0, this.requests).filter((each) -> !safe.contains(each)).forEach(this.mayBeLost::add);
		if (crash) {
			join();
		}
	}

	private void generateLoad() {
		if (!this.loaded) {
			return;
		}
		int number = this.requests++;
		if (this.random.chance(0.3)) {
			anyMember().hub().submit(new Wallet.Job(number)).thenRun(() -> this.jobs.add(number));
		}
		else {
			anyMember().hub()
				.call(Wallet.id(this.random.nextInt(Wallet.COUNT)), number, Object.class, TIMEOUT)
				.thenRun(() -> this.payments.add(number));
		}
		this.world.at(this.random.between(1000, 300_000), this::generateLoad);
	}

	private void checkPayments() {
		Map<Integer, List<String>> steps = new TreeMap<>();
		this.payments.removeAll(this.mayBeLost);
		this.payments.forEach((payment) -> steps.put(payment, new ArrayList<>()));
		for (int wallet = 0; wallet < Wallet.COUNT; wallet++) {
			for (String entry : RestorePlan.entries(this.cluster.store(), Wallet.id(wallet))) {
				String[] parts = entry.split(" ");
				steps.computeIfAbsent(Integer.valueOf(parts[1]), (payment) -> new ArrayList<>()).add(parts[0]);
			}
		}
		check(!steps.isEmpty(), "no payment has succeeded");
		steps.values().removeIf((done) -> done.size() == Wallet.STEPS.size() && done.containsAll(Wallet.STEPS));
		check(steps.isEmpty(), "steps that the rows have of payments: " + steps);
	}

	private void checkMemory(String id) {
		CompletableFuture<Integer> size = anyMember().hub().call(id, true, Integer.class, TIMEOUT);
		this.world.runUntil(size::isDone, TIMEOUT);
		int expected = RestorePlan.entries(this.cluster.store(), id).size();
		int actual = size.exceptionally((failure) -> -1).getNow(-1);
		check(actual == expected, "%s has replied %d instead of %d".formatted(id, actual, expected));
	}

	private SimulatedMember anyMember() {
		List<SimulatedMember> members = this.cluster.upMembers();
		return members.get(this.random.nextInt(members.size()));
	}

	private static void check(boolean condition, String description) {
		if (!condition) {
			throw new Violation("D13", description);
		}
	}

}
