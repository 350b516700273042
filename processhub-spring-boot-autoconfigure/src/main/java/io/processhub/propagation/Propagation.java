/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.propagation;

import java.util.HashMap;
import java.util.Map;

/**
 * Takes the values of a thread that go with what it sends, and gives them to the thread
 * that handles it. Thread-safe.
 *
 * @since 0.1.0
 */
public interface Propagation {

	/**
	 * Nothing goes along.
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
	 * Return the values of the calling thread that go with what it sends.
	 * @return the values by name
	 */
	Map<String, Object> capture();

	/**
	 * Return those of the values that go with what is stored: text, which can be read
	 * after all nodes were down, and does not expire.
	 * @return the values by their names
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
	 * Give the calling thread the values of a sender.
	 * @param values the values by name
	 * @return takes them away again
	 */
	Scope open(Map<String, Object> values);

	/**
	 * Let the log know which process the calling thread works for.
	 * @param hub the hub id
	 * @param processId the process id
	 * @return lets it forget that
	 */
	Scope label(String hub, String processId);

	/**
	 * What a thread has until this is closed. Closing it never fails.
	 */
	@FunctionalInterface
	interface Scope extends AutoCloseable {

		/**
		 * Nothing.
		 */
		Scope NONE = () -> {
		};

		@Override
		void close();

	}

}
