/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs a plan with a number of {@link Seeds}, and asserts that no run violates an
 * invariant.
 */
final class SimulationCheck {

	private static final int SHRINKING_RUNS = Integer.getInteger("simulation.shrink", 300);

	private SimulationCheck() {
	}

	/**
	 * Run a plan, and print the share of the cases that each invariant has checked.
	 * @param seeds the number of seeds, unless a system property overrides it
	 * @return the shares
	 */
	static Coverage assertInvariants(String name, SimulationPlan plan, int seeds) {
		List<SimulationRun.Result> results = Seeds.of(seeds).parallel().mapToObj((seed) -> run(plan, seed)).toList();
		Coverage coverage = new Coverage();
		results.forEach((result) -> coverage.add(result.coverage()));
		List<SimulationRun.Result> failed = results.stream().filter((result) -> result.failure() != null).toList();
		System.out.printf("Simulation of %s: %d seeds, %d failed. Checked: %s%n", name, results.size(), failed.size(),
				coverage);
		assertThat(failed.stream().limit(1).map((result) -> describe(result, plan)).toList())
			.as("the first of the failed seeds %s", failed.stream().map((result) -> result.course().seed()).toList())
			.isEmpty();
		return coverage;
	}

	private static SimulationRun.Result run(SimulationPlan plan, long seed) {
		SimulationRun.Result result = SimulationRun.of(plan.course(seed), plan);
		if (result.failure() != null) {
			// Report at once, because a long run may be cancelled
			System.out.printf("Seed %d failed: %s%n", seed, result.failure());
		}
		return result;
	}

	private static String describe(SimulationRun.Result result, SimulationPlan plan) {
		SimulationRun.Result shortest = new Shrinker(plan, result, SHRINKING_RUNS).shrink();
		return """
				Seed %d failed: %s
				Shrunk to %d actions of %d, with %d processes: %s
				  %s
				""".formatted(result.course().seed(), result.failure(), shortest.course().actions().size(),
				result.course().actions().size(), shortest.course().processes(), shortest.failure(),
				String.join("\n  ", shortest.trace()));
	}

}
