/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a value from another node does not match the classes of this node. The
 * message is addressed to the developer who has changed the class.
 */
final class UnreadableValueException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	UnreadableValueException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
