/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.integration;

import java.io.IOException;
import java.net.InetAddress;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessReference;

/**
 * What customers do with a process.
 */
interface Cart extends Choice<EnumSet<DayOfWeek>> {

	void add(String item) throws SoldOutException;

	void add(String item, int count) throws SoldOutException;

	int count();

	Optional<String> last();

	CompletableFuture<String> checkOut(String address);

	EnumMap<DayOfWeek, Integer> days(EnumSet<DayOfWeek> days);

	void fail(String how);

	void print(String file) throws IOException, SQLException;

	int countOf(List<Cart> others);

	ProcessReference echo(ProcessReference reference);

	default boolean isEmpty() {
		return count() == 0;
	}

	/**
	 * An exception with a field of its own.
	 */
	final class SoldOutException extends Exception {

		private static final long serialVersionUID = 1L;

		private final int left;

		private final List<Offer> offers;

		private final Timestamp since = new Timestamp(1);

		SoldOutException(String item, int left) {
			super(item + " is sold out", new IllegalStateException("The shelf is empty"));
			this.left = left;
			this.offers = List.of(new Offer(item + "-2", left));
		}

		List<Offer> offers() {
			return this.offers;
		}

		Timestamp since() {
			return this.since;
		}

		int left() {
			return this.left;
		}

	}

	/**
	 * What there is instead, which Java cannot serialize.
	 *
	 * @param item the item
	 * @param count how many
	 */
	record Offer(String item, int count) {

	}

	/**
	 * An exception with a field that cannot be sent.
	 */
	final class ThreadException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		private final transient @Nullable Thread hidden;

		private final Object thread;

		final InetAddress host = InetAddress.getLoopbackAddress();

		public ThreadException(String message) {
			super(message);
			this.hidden = Thread.currentThread();
			this.thread = Thread.currentThread();
		}

		@Override
		public String toString() {
			return super.toString() + " in " + this.thread + ((this.hidden != null) ? " here" : "");
		}

	}

}
