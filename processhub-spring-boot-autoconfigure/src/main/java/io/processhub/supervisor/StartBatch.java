/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Collects the results of processes that are started together, and defines how a failed
 * start is treated.
 */
final class StartBatch {

	private final BatchResults<Throwable> failures = new BatchResults<>();

	private final boolean onTrial;

	private final boolean stateKept;

	private volatile boolean restartOnFailure;

	StartBatch(boolean restartOnFailure) {
		this(restartOnFailure, false, false);
	}

	private StartBatch(boolean restartOnFailure, boolean onTrial, boolean stateKept) {
		this.restartOnFailure = restartOnFailure;
		this.onTrial = onTrial;
		this.stateKept = stateKept;
	}

	/**
	 * Create a batch whose caller holds on to the state of each process until that
	 * process is up.
	 * @param restartOnFailure whether a process that fails to start is restarted
	 */
	static StartBatch ofKeptStates(boolean restartOnFailure) {
		return new StartBatch(restartOnFailure, false, true);
	}

	/**
	 * Create a batch whose processes continue on another node if they fail to start.
	 */
	static StartBatch onTrial() {
		return new StartBatch(false, true, true);
	}

	/**
	 * Return whether the messages of a process that fails to start are forwarded to
	 * another instance.
	 */
	boolean isOnTrial() {
		return this.onTrial;
	}

	/**
	 * Return whether the caller of the start still holds the state of the processes. A
	 * failure to restore a state is then reported to the caller instead of retried.
	 */
	boolean isStateKept() {
		return this.stateKept;
	}

	/**
	 * From now on, restart a process that fails to start instead of reporting it.
	 */
	void enableRestarts() {
		this.restartOnFailure = true;
	}

	/**
	 * Return whether a process that fails to start is restarted as after a crash.
	 */
	boolean restartsOnFailure() {
		return this.restartOnFailure;
	}

	void expect() {
		this.failures.expect();
	}

	/**
	 * Count down one process that has no failure to report.
	 */
	void started() {
		this.failures.skip();
	}

	void failed(String id, Throwable error) {
		this.failures.add(id, error);
	}

	/**
	 * Declare that no more processes will be added.
	 * @return a stage that completes with the failures by process id when all processes
	 * are up or have failed
	 */
	CompletionStage<Map<String, Throwable>> seal() {
		return this.failures.seal();
	}

}
