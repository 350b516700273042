/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;

import io.processhub.simulation.Action.Kind;

/**
 * A course of actions over a simulated cluster.
 *
 * @param seed the seed of everything that the actions leave to chance
 * @param nodes the number of nodes to begin with
 * @param processes the number of processes to begin with
 * @param actions what is done, in its order
 */
record Course(long seed, int nodes, int processes, List<Action> actions) {

	private static final int MILLIS = 60_000;

	private static final int FAULTS = 20;

	private static final int WORK = 500;

	private static final int FEW_PROCESSES = 24;

	private static final List<Kind> STANDARD_FAULTS = List.copyOf(EnumSet.range(Kind.JOIN, Kind.FAILING_HANDLERS));

	private static final List<Kind> PARTITIONS = List.of(Kind.SPLIT, Kind.SPLIT, Kind.PAUSE, Kind.PARTIAL_SPLIT,
			Kind.ONE_WAY_SPLIT, Kind.COMEBACK, Kind.SHATTER);

	private static final List<Kind> NODE_LOSSES = List.of(Kind.RESTART, Kind.RESTART, Kind.CRASH, Kind.LEAVE);

	private static final List<Kind> MINOR_FAULTS = List.of(Kind.DELAY, Kind.LOSS, Kind.DUPLICATE, Kind.REORDER,
			Kind.ONE_WAY, Kind.SKEW, Kind.SLOW_HANDLERS, Kind.FAILING_HANDLERS);

	/**
	 * Return the standard course of a seed: five nodes, two hundred processes, sixty
	 * seconds, twenty faults.
	 */
	static Course standard(long seed) {
		Random random = new Random(seed * 0x9E3779B97F4A7C15L + 1);
		List<Action> actions = new ArrayList<>();
		for (int i = 0; i < WORK; i++) {
			actions.add(Action.work(random.nextInt(MILLIS), random));
		}
		for (int i = 0; i < FAULTS; i++) {
			actions.add(Action.fault(random.nextInt(MILLIS), STANDARD_FAULTS, random));
		}
		actions.sort(Comparator.comparingInt(Action::millis));
		return new Course(seed, 5, 200, actions);
	}

	/**
	 * Return a course in which a few processes get many calls, while partitions, node
	 * losses and minor faults overlap.
	 */
	static Course partitions(long seed, int nodes) {
		Random random = new Random(seed * 0x9E3779B97F4A7C15L + 2);
		List<Action> actions = requests(random);
		for (List<Kind> kinds : List.of(PARTITIONS, NODE_LOSSES, MINOR_FAULTS)) {
			for (int i = 2 + random.nextInt(3); i > 0; i--) {
				actions.add(Action.fault(random.nextInt(MILLIS - 10_000), kinds, random));
			}
		}
		actions.sort(Comparator.comparingInt(Action::millis));
		return new Course(seed, nodes, FEW_PROCESSES, actions);
	}

	/**
	 * Return a course in which a few processes get many calls during the faults of the
	 * standard course, which include joins and leaves.
	 */
	static Course churn(long seed) {
		List<Action> actions = requests(new Random(seed * 0x9E3779B97F4A7C15L + 3));
		Course standard = standard(seed);
		standard.actions().stream().filter((action) -> action.kind().isFault()).forEach(actions::add);
		actions.sort(Comparator.comparingInt(Action::millis));
		return standard.with(actions).withProcesses(FEW_PROCESSES);
	}

	private static List<Action> requests(Random random) {
		List<Action> actions = new ArrayList<>();
		for (int i = 0; i < 2 * WORK; i++) {
			actions.add(Action.request(random.nextInt(MILLIS), random));
		}
		return actions;
	}

	Course with(List<Action> fewer) {
		return new Course(this.seed, this.nodes, this.processes, fewer);
	}

	Course withProcesses(int count) {
		return new Course(this.seed, this.nodes, count, this.actions);
	}

}
