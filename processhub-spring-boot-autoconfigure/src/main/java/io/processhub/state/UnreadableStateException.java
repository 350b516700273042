/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.Map;
import java.util.stream.Collectors;

/**
 * Thrown when an instance cannot start with the state that was handed over to it. Either
 * the class has changed so much that this node cannot read the state, or the instance
 * rejects it. Another node may still be able to use the state.
 */
public final class UnreadableStateException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	public UnreadableStateException(String message, Throwable cause) {
		super(message, cause);
	}

	/**
	 * Return the start failures that are of this type.
	 * @param failures the start failures, by process id
	 */
	public static Map<String, Throwable> filter(Map<String, Throwable> failures) {
		return failures.entrySet()
			.stream()
			.filter((failure) -> failure.getValue() instanceof UnreadableStateException)
			.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
	}

}
