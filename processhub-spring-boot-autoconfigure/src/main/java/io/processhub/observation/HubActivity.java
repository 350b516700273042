/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import java.util.Locale;

/**
 * The kinds of activity that are observed, which are the values of the {@code kind} key.
 *
 * @since 0.1.0
 */
public enum HubActivity {

	/**
	 * A message that expects a reply.
	 */
	CALL,

	/**
	 * A one-way message.
	 */
	SEND,

	/**
	 * A message that a timer of the process delivers.
	 */
	TIMER,

	/**
	 * A requested start of processes.
	 */
	START,

	/**
	 * The migration of processes to another node.
	 */
	MIGRATION,

	/**
	 * The failover of processes from a lost node.
	 */
	TAKEOVER;

	private final String value = name().toLowerCase(Locale.ROOT);

	@Override
	public String toString() {
		return this.value;
	}

}
