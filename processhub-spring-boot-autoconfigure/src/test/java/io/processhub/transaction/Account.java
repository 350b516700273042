/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.transaction;

import java.util.List;
import java.util.Set;

/**
 * A stored process that adds an entry to its state and then runs the {@link Script} of
 * that entry.
 */
interface Account {

	/**
	 * Add an entry in a read-write transaction.
	 */
	void book(String entry) throws Objection;

	/**
	 * Add an entry in a read-only transaction.
	 */
	void inspect(String entry) throws Objection;

	/**
	 * Add an entry without a transaction.
	 */
	void note(String entry) throws Objection;

	View view();

	/**
	 * The message for {@link #book(String)}.
	 */
	record Book(String entry) {
	}

	/**
	 * Runs the script of an entry in a read-write transaction, and adds the entry in a
	 * callback of the returned future.
	 */
	record BookLater(String entry) {
	}

	/**
	 * Adds an entry in a read-write transaction, and replies with a receipt.
	 *
	 * @param entry the entry
	 * @param mutable whether the receipt is wrapped in a list
	 */
	record BookWithReceipt(String entry, boolean mutable) {
	}

	/**
	 * The message for {@link #note(String)}.
	 */
	record Note(String entry) {
	}

	/**
	 * Runs the script of an entry in a read-only handler with a read-write transaction.
	 */
	record Audit(String entry) {
	}

	/**
	 * The fields of an account, and the names of its reminders.
	 */
	record View(List<String> entries, int count, Set<String> reminders) {
	}

	/**
	 * A checked exception, on which Spring commits.
	 */
	class Objection extends Exception {

		private static final long serialVersionUID = 1L;

		public Objection(String message) {
			super(message);
		}

	}

	record BookWithMono(String entry) {
	}

	record BookWithFlux(String entry) {
	}

}
