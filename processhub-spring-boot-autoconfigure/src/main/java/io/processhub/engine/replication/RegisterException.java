/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import io.processhub.engine.protocol.FailureCode;

/**
 * Signals that an attempt to acquire a register has failed.
 */
final class RegisterException extends RuntimeException {

	private final Reason reason;

	RegisterException(Reason reason, String message) {
		super(message, null, false, false);
		this.reason = reason;
	}

	static RegisterException retry(String message) {
		return new RegisterException(Reason.TRANSIENT, message);
	}

	static Reason reasonOf(Throwable failure) {
		return (FailureCode.unwrap(failure) instanceof RegisterException ex) ? ex.reason : Reason.TRANSIENT;
	}

	enum Reason {

		/** A node has not replied, or another node has competed for the register. */
		TRANSIENT,

		/** The newest state may be on nodes that are missing. */
		UNREACHABLE,

		/** The process was stopped, or another instance has started. */
		SUPERSEDED

	}

}
