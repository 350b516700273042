/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.retry;

import java.io.IOException;
import java.util.List;
import java.util.Set;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A process that adds an entry to its state, and then runs the action for that entry.
 */
interface Notebook {

	List<String> add(String entry) throws IOException;

	Mono<Integer> addReactively(String entry);

	/**
	 * Run the action without adding the entry.
	 */
	void check(String entry) throws IOException;

	Flux<String> watch();

	View view();

	record View(List<String> entries, Set<String> reminders) {

	}

	/**
	 * A message whose handler returns the result of the action.
	 */
	record Add(String entry) {

	}

	/**
	 * Run the action in a read-only handler.
	 *
	 * @param entry the name of the action
	 */
	record Inspect(String entry) {

	}

}
