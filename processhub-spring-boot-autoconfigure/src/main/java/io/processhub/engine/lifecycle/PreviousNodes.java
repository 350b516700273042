/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import org.jspecify.annotations.Nullable;

import io.processhub.directory.ProcessRecord;

/**
 * Tells which nodes the instances of a batch were assigned to before this node.
 */
@FunctionalInterface
public interface PreviousNodes {

	/**
	 * Knows no previous node.
	 */
	PreviousNodes UNKNOWN = (record) -> null;

	/**
	 * Return the id of the previous node, or {@code null} if there is none or it is
	 * unknown.
	 * @param record the record that assigns the instance to this node
	 */
	@Nullable String of(ProcessRecord record);

}
