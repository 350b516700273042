/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.Map;
import java.util.stream.Collectors;

/**
 * Thrown when an instance cannot begin with the state that was handed over to it: its
 * class has changed so much that this node cannot read it, or the instance refuses it.
 * Another node may be able to go on with it.
 *
 * @since 0.1.0
 */
public final class UnopenedStateException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	public UnopenedStateException(String message, Throwable cause) {
		super(message, cause);
	}

	/**
	 * Return the processes that failed for this reason.
	 * @param failures why processes did not start, by process id
	 * @return the failures of this kind
	 */
	public static Map<String, Throwable> among(Map<String, Throwable> failures) {
		return failures.entrySet()
			.stream()
			.filter((failure) -> failure.getValue() instanceof UnopenedStateException)
			.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
	}

}
