/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.util.Collection;
import java.util.concurrent.CompletionStage;

/**
 * Observes the removal of processes from the store by this node. Must not block.
 */
public interface RemovalListener {

	/**
	 * Called before the rows of processes that were running are removed.
	 * @return a stage that completes normally when the removal may begin
	 */
	CompletionStage<?> beforeRemoval(Collection<String> ids);

	/**
	 * Called after the commit, unless its reply is lost or the node crashes.
	 */
	void afterRemoval(Collection<String> ids);

}
