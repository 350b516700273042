/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.load;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The loads that run {@link Workflows}.
 */
public final class WorkflowLoads implements Verifiable {

	private final AtomicLong count = new AtomicLong();

	private final LongAdder results = new LongAdder();

	private final Workflows workflows;

	private final LoadContext context;

	WorkflowLoads(Workflows workflows, LoadContext context) {
		this.workflows = workflows;
		this.context = context;
	}

	public Load plain(int callers) {
		// The first workflow also starts the task queues
		run(false);
		return Load.timed(callers, () -> run(false));
	}

	public Load withTimeouts(int callers) {
		return Load.timed(callers, () -> run(true));
	}

	public Load beforeBackup() {
		run(false);
		// Removes the rows that earlier turns have deleted
		this.context.jdbc().execute("VACUUM");
		return Load.counted(this.context.size(200), () -> run(false));
	}

	/**
	 * Run workflows one at a time while a snapshot is held.
	 * @param earlier the number of workflows between the snapshot and the turn
	 */
	public Load duringBackup(int earlier) {
		Load load = beforeBackup();
		Runnable release = this.context.holdSnapshot();
		Load.repeat(64, this.context.size(earlier), () -> run(false));
		return load.withCleanup(release);
	}

	private void run(boolean timeouts) {
		long input = this.count.incrementAndGet();
		String id = "workflow-" + input;
		long result = timeouts ? this.workflows.runWithTimeouts(id, input) : this.workflows.run(id, input);
		Assert.state(result == Workflows.step(Workflows.step(Workflows.step(input))),
				() -> id + " has the wrong result " + result);
		this.results.add(result);
	}

	@Override
	public String verify() {
		assertThat(this.context.queryNumber("SELECT COALESCE((%s), 0)".formatted(this.workflows.resultsQuery())))
			.as("sum of the stored results")
			.isEqualTo(this.results.sum());
		return this.count + " workflows";
	}

}
