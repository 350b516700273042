/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import io.processhub.annotation.Durability;
import io.processhub.strategy.partition.StaticQuorum;

/**
 * A cluster with {@link Workflows}, database outages and the standard faults, whose nodes
 * are all restarted once.
 */
class WorkflowsPlan extends SimulationPlan {

	/**
	 * Return a plan with a quorum and overlapping partitions.
	 */
	static SimulationPlan withQuorum() {
		return new QuorumPlan(Durability.STORE, 3, new StaticQuorum(2, true)) {

			@Override
			boolean callsRequesters() {
				return true;
			}

			@Override
			Course course(long seed) {
				return faultsOf(super.course(seed));
			}

			@Override
			boolean hasWorkflows() {
				return true;
			}

		};
	}

	/**
	 * Return a plan with {@code when-store-fails: cluster}.
	 */
	static SimulationPlan withOutageCopies() {
		return new WorkflowsPlan() {

			@Override
			boolean callsRequesters() {
				return true;
			}

			@Override
			boolean copiesDuringOutages() {
				return true;
			}

		};
	}

	/**
	 * Remove the usual workload, which other plans cover and which takes most of the
	 * time.
	 */
	private static Course faultsOf(Course course) {
		return course.with(course.actions().stream().filter((action) -> action.kind().isFault()).toList())
			.withProcesses(2);
	}

	@Override
	Course course(long seed) {
		return faultsOf(super.course(seed));
	}

	@Override
	Durability durability() {
		return Durability.STORE;
	}

	@Override
	boolean hasWorkflows() {
		return true;
	}

	@Override
	boolean hasOutages() {
		return true;
	}

	@Override
	boolean copiesDuringOutages() {
		return false;
	}

}
