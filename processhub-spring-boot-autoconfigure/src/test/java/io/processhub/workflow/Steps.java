/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import org.jspecify.annotations.Nullable;

import io.processhub.process.ProcessContext;
import io.processhub.process.TaskContext;

/**
 * The code that a test inserts into handlers, tasks and projections, by the name of a
 * step.
 */
class Steps {

	private final Map<String, Step> steps = new ConcurrentHashMap<>();

	private final List<Run> runs = new CopyOnWriteArrayList<>();

	void on(String name, Step step) {
		this.steps.put(name, step);
	}

	void once(String name, Step step) {
		on(name, (run) -> {
			this.steps.remove(name);
			step.run(run);
		});
	}

	static Step throwing(Exception exception) {
		return (run) -> {
			throw exception;
		};
	}

	void run(String name, ProcessContext context) throws Exception {
		run(new Run(name, context.messageKey().orElse(""), context.attempt(), context));
	}

	void run(String name, TaskContext task) throws Exception {
		run(new Run(name, task.idempotencyKey(), task.attempt(), null));
	}

	void run(String name) {
		try {
			run(new Run(name, "", 1, null));
		}
		catch (Exception ex) {
			throwUndeclared(ex);
		}
	}

	/**
	 * Throw any exception as it is, as Kotlin code can.
	 */
	@SuppressWarnings("unchecked")
	private static <E extends Exception> void throwUndeclared(Exception exception) throws E {
		throw (E) exception;
	}

	private void run(Run run) throws Exception {
		this.runs.add(run);
		Step step = this.steps.get(run.name());
		if (step != null) {
			step.run(run);
		}
	}

	List<Run> runs(String name) {
		return this.runs.stream().filter((run) -> run.name().equals(name)).toList();
	}

	void clear() {
		this.steps.clear();
		this.runs.clear();
	}

	record Run(String name, String key, int attempt, @Nullable ProcessContext process) {

		ProcessContext context() {
			return Objects.requireNonNull(this.process);
		}
	}

	interface Step {

		void run(Run run) throws Exception;

	}

}
