/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.propagation;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Captures thread-local values from the sender of a message, and sets them on the thread
 * that handles the message. Thread-safe.
 */
public interface Propagation {

	/**
	 * Propagates nothing.
	 */
	Propagation NONE = new Propagation() {

		@Override
		public Map<String, Object> capture() {
			return Map.of();
		}

		@Override
		public Scope open(Map<String, Object> values) {
			return Scope.NONE;
		}

		@Override
		public Scope label(String hub, String processId) {
			return Scope.NONE;
		}

	};

	/**
	 * Capture the propagated values of the calling thread, by name.
	 */
	Map<String, Object> capture();

	/**
	 * Capture only the {@code String} values, by name. Only these are persisted, because
	 * a string can still be read after a full cluster restart and does not expire.
	 */
	default Map<String, String> captureTexts() {
		Map<String, String> texts = new HashMap<>();
		capture().forEach((name, value) -> {
			if (value instanceof String text) {
				texts.put(name, text);
			}
		});
		return texts.isEmpty() ? Map.of() : texts;
	}

	/**
	 * Set the values captured from a sender on the calling thread. The thread keeps its
	 * {@linkplain #label label}.
	 * @return a scope that restores the previous values
	 */
	Scope open(Map<String, Object> values);

	/**
	 * Wrap an executor so that its tasks run with the values that the calling thread has
	 * now.
	 */
	default Executor bind(Executor executor) {
		return executor;
	}

	/**
	 * Wrap an executor so that its tasks run with the given values.
	 */
	default Executor bind(Executor executor, Map<String, Object> values) {
		return executor;
	}

	/**
	 * Add the hub id and the process id to the logging context (MDC) of the calling
	 * thread.
	 * @return a scope that restores the previous logging context
	 */
	Scope label(String hub, String processId);

	/**
	 * Restores the previous values of a thread when it is closed. Closing never fails.
	 */
	@FunctionalInterface
	interface Scope extends AutoCloseable {

		/**
		 * A scope that restores nothing.
		 */
		Scope NONE = () -> {
		};

		@Override
		void close();

	}

}
