/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.load;

import java.util.List;
import java.util.function.IntConsumer;

/**
 * A contender that runs durable tasks.
 */
public interface Tasks {

	/**
	 * The number of tasks with the same key that run at once.
	 */
	int CONCURRENCY = 8;

	/**
	 * Set the body of all tasks, which receives the number of the {@link Job}.
	 */
	void onExecution(IntConsumer body);

	/**
	 * Submit tasks, and wait until they have been committed.
	 */
	void submit(List<Job> jobs);

	/**
	 * Return a query for the number of stored tasks that have not been completed.
	 */
	String backlogQuery();

	record Job(String key, int number) {

	}

}
