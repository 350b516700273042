/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Collects the results of processes that are started together, and defines how a failed
 * start is treated.
 */
final class StartBatch {

	private static final Consumer<String> NO_CALLBACK = (id) -> {
	};

	private final BatchResults<Throwable> failures = new BatchResults<>();

	private final boolean onTrial;

	private final boolean stateKept;

	private final Consumer<String> onStarted;

	private volatile boolean restartOnFailure;

	StartBatch(boolean restartOnFailure) {
		this(restartOnFailure, false, false, NO_CALLBACK);
	}

	private StartBatch(boolean restartOnFailure, boolean onTrial, boolean stateKept, Consumer<String> onStarted) {
		this.restartOnFailure = restartOnFailure;
		this.onTrial = onTrial;
		this.stateKept = stateKept;
		this.onStarted = onStarted;
	}

	/**
	 * Create a batch for a caller that keeps its own copy of each initial state until the
	 * process is up. A process that cannot restore its state is therefore reported as
	 * failed, and never restarted.
	 * @param restartOnFailure whether a process is restarted after any other start
	 * failure
	 */
	static StartBatch ofKeptStates(boolean restartOnFailure) {
		return new StartBatch(restartOnFailure, false, true, NO_CALLBACK);
	}

	/**
	 * Create a batch like {@link #ofKeptStates}, without restarts, that reports each
	 * process as soon as it has started.
	 */
	static StartBatch reportingTo(Consumer<String> onStarted) {
		return new StartBatch(false, false, true, onStarted);
	}

	/**
	 * Create a batch whose processes continue on another node if they fail to start.
	 */
	static StartBatch onTrial() {
		return new StartBatch(false, true, true, NO_CALLBACK);
	}

	/**
	 * Return whether the messages of a process that fails to start are forwarded to
	 * another instance.
	 */
	boolean isOnTrial() {
		return this.onTrial;
	}

	/**
	 * Return whether the code that requested the start keeps its own copy of each initial
	 * state. If so, a failure to restore a state is reported to that code instead of
	 * being retried.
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
	 * Record that the batch need no longer wait for one of its processes, and that there
	 * is no failure to report for it.
	 */
	void started(String id) {
		this.onStarted.accept(id);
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
