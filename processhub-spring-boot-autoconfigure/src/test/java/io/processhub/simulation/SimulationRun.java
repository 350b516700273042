/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageStatus;

/**
 * Runs a course of actions over a simulated cluster, and checks the invariants on the way
 * and when all is quiet.
 */
final class SimulationRun {

	private static final Duration QUIET = Duration.ofSeconds(45);

	private static final Duration OBSERVATION_INTERVAL = Duration.ofMillis(250);

	private final Course course;

	private final SimulatedWorld world;

	private final SimulatedCluster cluster;

	private final Workload workload;

	private final QuietCheck quietCheck;

	private final Faults faults;

	private long quietMillis;

	private SimulationRun(Course course, SimulationPlan plan) {
		this.course = course;
		this.world = new SimulatedWorld(course.seed());
		this.cluster = new SimulatedCluster(this.world, plan);
		this.workload = new Workload(this.cluster, course.processes());
		this.faults = new Faults(this.cluster, this.workload, course.nodes());
		this.quietCheck = new QuietCheck(this.cluster, this.workload);
	}

	/**
	 * Run a course.
	 * @return what came of it
	 */
	static Result of(Course course, SimulationPlan plan) {
		SimulationRun run = new SimulationRun(course, plan);
		Throwable failure = null;
		try {
			run.run();
		}
		catch (Violation | RuntimeException ex) {
			failure = ex;
		}
		return new Result(course, failure, run.cluster.trace(), run.world.fingerprint(), run.world.steps(),
				run.world.millis(), run.quietMillis, run.cluster.network().traffic().messages(),
				run.cluster.network().traffic().bytes(), run.cluster.ledger().coverage());
	}

	private void run() {
		observe();
		for (int i = 0; i < this.course.nodes(); i++) {
			this.faults.join();
			this.world.run(this.world.random(Concern.MEMBERSHIP).between(0, 300_000));
		}
		this.world.run(Duration.ofSeconds(3));
		this.workload.startAll();
		this.world.run(Duration.ofSeconds(2));
		long begin = this.world.millis();
		if (this.cluster.plan().hasOutages()) {
			outages(begin + 60_000);
		}
		if (this.cluster.plan().usesMemberList()) {
			this.cluster.memberList().failUntil(begin + 60_000);
		}
		if (this.cluster.plan().hasAccounts()) {
			this.cluster.accounts().payUntil(begin + 60_000);
		}
		if (this.cluster.plan().hasWorkflows()) {
			this.cluster.workflows().runUntil(begin + 60_000);
		}
		if (this.cluster.plan().hasLamps()) {
			this.cluster.lamps().callUntil(begin + 60_000);
		}
		this.cluster.plan().beginFurtherWork(this.cluster, begin + 60_000);
		int restart = this.cluster.plan().isStored() ? this.course.actions().size() * 2 / 3 : -1;
		for (Action action : this.course.actions()) {
			advance(begin + action.millis());
			if (restart-- == 0) {
				restartAll();
			}
			sampleQuorums();
			if (action.kind().isFault()) {
				this.faults.inject(action);
			}
			else {
				this.workload.act(action);
			}
		}
		advance(begin + 61_000);
		quiet();
	}

	private void observe() {
		this.cluster.observe();
		this.faults.observe();
		if (this.cluster.plan().hasWorkflows()) {
			// These courses have too few actions at which to sample
			sampleQuorums();
		}
		this.world.at(OBSERVATION_INTERVAL, this::observe);
	}

	private void sampleQuorums() {
		this.cluster.members().forEach(SimulatedMember::partitionedMillis);
		this.cluster.members().forEach((member) -> member.hearsTooFew(StrategiesPlan.SILENCE_MILLIS));
	}

	/**
	 * Let the store be away now and then.
	 */
	private void outages(long end) {
		this.world.at(this.world.random(Concern.STORE).between(1_000_000, 10_000_000), () -> {
			Duration length = this.world.random(Concern.STORE).between(500_000, 8_000_000);
			if (this.world.millis() + length.toMillis() < end) {
				this.cluster.note("the store is away for %d ms".formatted(length.toMillis()));
				this.workload.excuseTimeouts((int) length.toMillis());
				this.cluster.store().away(true);
				this.world.at(length, () -> {
					this.cluster.store().away(false);
					outages(end);
				});
			}
		});
	}

	private void advance(long millis) {
		long end = millis * 1_000_000 - this.world.now();
		if (end > 0) {
			this.world.runUntil(() -> this.cluster.ledger().violation() != null, Duration.ofNanos(end));
			throwViolation();
		}
	}

	private void throwViolation() {
		Violation violation = this.cluster.ledger().violation();
		if (violation != null) {
			throw violation;
		}
	}

	private void quiet() {
		this.cluster.quiet();
		long from = this.world.millis();
		long end = from + QUIET.toMillis();
		// What was done last has to end first
		advance(from + 7000);
		if (this.cluster.plan().hasRooms()) {
			this.workload.rooms().declareForGood();
			end += 20_000;
		}
		if (this.cluster.plan().hasWorkflows()) {
			// The limits of a queue slow down the work on its backlog
			end += 60_000;
		}
		while (this.world.millis() < end && !this.quietCheck.isSettled()) {
			this.cluster.quorum().resetIfNeeded();
			advance(this.world.millis() + 500);
			if (this.cluster.plan().hasAccounts() && this.world.millis() >= end && awaitsLastRun()) {
				// The last run of a message begins a minute after the loss of a node
				end = Math.max(end, from + QUIET.toMillis() + 60_000);
			}
		}
		this.quietMillis = this.world.millis() - from;
		// What is wrong in secret has time to come out
		advance(this.world.millis() + 16_000);
		// A round of reconciliation may be under way
		this.world.runUntil(this.quietCheck::isSettled, Duration.ofSeconds(1));
		throwViolation();
		this.quietCheck.check();
		this.cluster.workflows().outcomes().check();
		this.cluster.workflows().children().check();
		if (this.cluster.plan() instanceof JournalCheck.Plan) {
			new JournalCheck(this.cluster.store()).check();
		}
		this.workload.readAll();
		throwViolation();
	}

	private boolean awaitsLastRun() {
		return this.cluster.store()
			.reliableMessages()
			.listAfter("sim", MessageStatus.WAITING, "", Integer.MAX_VALUE)
			.stream()
			.anyMatch((message) -> message.starts() == 2);
	}

	/**
	 * End all nodes at the same time, and start others.
	 */
	private void restartAll() {
		if (this.cluster.plan().hasOutages()) {
			// What is acknowledged in an outage is lost with all nodes
			this.cluster.store().stay();
			this.world.run(Duration.ofSeconds(3));
		}
		this.cluster.note("crash of all");
		this.cluster.members().stream().filter(SimulatedMember::isAlive).forEach(this.cluster::crash);
		this.cluster.ledger().answered().allNodesLost();
		this.cluster.workflows().limits().allNodesLost();
		this.cluster.lamps().allNodesLost();
		this.world.run(Duration.ofSeconds(1));
		this.faults.startAgain();
		this.world.run(Duration.ofSeconds(3));
	}

	/**
	 * What came of a course.
	 *
	 * @param course the course
	 * @param failure what went wrong, or {@code null}
	 * @param trace what happened, one line each
	 * @param fingerprint differs if two runs took different courses
	 * @param steps the number of events
	 * @param millis the virtual time that it took
	 * @param quietMillis how much of it until all was at rest after the last fault
	 * @param messages the number of messages on the network
	 * @param bytes the number of bytes on the network
	 * @param coverage the share of the cases that were checked
	 */
	record Result(Course course, @Nullable Throwable failure, List<String> trace, long fingerprint, long steps,
			long millis, long quietMillis, long messages, long bytes, Coverage coverage) {

		/**
		 * Return what the failure is about, so that it can be told from others.
		 */
		String symptom() {
			if (this.failure == null) {
				return "";
			}
			return (this.failure instanceof Violation violation) ? violation.invariant()
					: this.failure.getClass().getSimpleName();
		}

	}

}
