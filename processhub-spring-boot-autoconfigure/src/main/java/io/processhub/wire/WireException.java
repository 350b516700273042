/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.wire;

/**
 * Thrown when bytes from the network are malformed or corrupted.
 */
public class WireException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	public WireException(String message) {
		super(message);
	}

}
