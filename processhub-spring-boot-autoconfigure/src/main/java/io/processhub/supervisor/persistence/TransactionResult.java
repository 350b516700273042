/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

/**
 * The effect of a handler's transactions on its changes to the state.
 */
public enum TransactionResult {

	/**
	 * No transaction around the handler has included the state.
	 */
	NONE,

	/**
	 * The transaction around the handler has committed, so the message counts as handled
	 * even if an exception has followed.
	 */
	COMMITTED,

	/**
	 * The transaction around the handler has rolled back, and the changes that the
	 * handler made to the state have been reverted.
	 */
	ROLLED_BACK,

	/**
	 * The transaction has rolled back, and any state changes that an AOP advice or an
	 * event listener made afterwards have been reverted too. The message must fail, even
	 * if the handler has returned normally.
	 */
	DISCARDED,

	/**
	 * A transaction that included the state may or may not have committed. The instance
	 * has been fenced, and the next instance loads the state from the store.
	 */
	UNKNOWN

}
