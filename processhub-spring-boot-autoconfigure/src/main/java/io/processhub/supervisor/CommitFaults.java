/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

/**
 * Lets a test discard the commit that follows a handler or a task, as if the node had
 * been killed just before it.
 */
public interface CommitFaults {

	CommitFaults NONE = new CommitFaults() {
	};

	/**
	 * The text of the exception that stands for a discarded commit.
	 */
	String REASON = "the test has discarded the commit";

	/**
	 * Return whether any fault is switched on.
	 */
	default boolean isActive() {
		return false;
	}

	/**
	 * Decide whether to discard the commit of a message that is about to be handled.
	 * @param messageId the id of a durable message, or 0 for a call
	 */
	default boolean losesCommit(String processId, Object message, long messageId) {
		return false;
	}

}
