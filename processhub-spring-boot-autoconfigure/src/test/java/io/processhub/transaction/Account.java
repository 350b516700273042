/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.transaction;

import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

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
	 * Adds an entry without a transaction if the handler runs on a certain thread, and
	 * replies whether it does.
	 *
	 * @param thread the name of the thread, or {@code null} to add the entry on any
	 * @param entry the entry, or {@code null} to add none
	 */
	record NoteIfOn(@Nullable String thread, @Nullable String entry) {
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
