/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.retry;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.context.annotation.Import;

import io.processhub.process.ProcessContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application with {@link Notebook notebooks}, and the actions that a test has
 * prepared for their entries.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@Import({ NotebookProcess.Plain.class, NotebookProcess.Stored.class, NotebookProcess.Replicated.class,
		NotebookProcess.Copied.class, NotebookProcess.WithHandover.class })
class NotebookApplication {

	private final Map<String, Action> actions = new ConcurrentHashMap<>();

	/**
	 * Prepare an action for the next handler of an entry.
	 */
	void once(String entry, Action action) {
		this.actions.put(entry, action);
	}

	void assertAllActionsHaveRun() {
		Set<String> left = Set.copyOf(this.actions.keySet());
		this.actions.clear();
		assertThat(left).isEmpty();
	}

	@Nullable Object run(String entry, ProcessContext context) throws IOException {
		Action action = this.actions.remove(entry);
		return (action != null) ? action.run(context) : null;
	}

	static Object decline() throws IOException {
		throw new IOException("Declined");
	}

	interface Action {

		Object run(ProcessContext context) throws IOException;

	}

}
