/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

/**
 * Why a durable message has not been handled yet.
 *
 * @since 0.1.0
 */
public enum MessageStatus {

	/**
	 * It is due, and its process runs or starts on demand.
	 */
	WAITING,

	/**
	 * Its time has not come, or that of its next attempt.
	 */
	DELAYED,

	/**
	 * It is due, but nobody has started its process, or that has failed. It is handled
	 * once the process runs.
	 */
	STUCK,

	/**
	 * Its last attempt has failed. It is kept until it is repeated or dropped.
	 */
	FAILED

}
