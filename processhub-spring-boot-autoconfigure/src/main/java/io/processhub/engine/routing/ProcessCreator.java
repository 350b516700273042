/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.util.concurrent.CompletionStage;

import io.processhub.ProcessSpec;

/**
 * Starts a process that receives a message before it exists.
 */
@FunctionalInterface
public interface ProcessCreator {

	/**
	 * Start a process, unless another node has started it in the meantime.
	 * @return a stage that completes when the process is in the registry
	 */
	CompletionStage<?> create(ProcessSpec spec);

}
