/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;

/**
 * A step of a transfer. The first takes the money from an account, the second takes a fee
 * to another, and the third the rest to a third. Everything about it follows from its
 * numbers, so the test knows what each account must have.
 *
 * @param transfer the number of the transfer, which is also its amount: a balance that is
 * wrong by one transfer tells which
 * @param step which step, from 0
 */
record Leg(long transfer, int step) {

	static final List<String> ACCOUNTS = IntStream.range(0, 24)
		.mapToObj((number) -> ((number < 8) ? "awake-" : "sleepy-") + number)
		.toList();

	private static final int STEPS = 3;

	private static final long FEE = 1;

	static Stream<Leg> allOf(long transfer) {
		return IntStream.range(0, STEPS).mapToObj((step) -> new Leg(transfer, step));
	}

	String account() {
		return ACCOUNTS.get(choose(Trait.ACCOUNT, ACCOUNTS.size()));
	}

	long amount() {
		return switch (this.step) {
			case 0 -> -this.transfer;
			case 1 -> FEE;
			default -> this.transfer - FEE;
		};
	}

	/**
	 * Return whether its handler has a transaction, in which it writes a row.
	 */
	boolean needsRow() {
		return choose(Trait.ROW, 3) == 0;
	}

	boolean endsTransfer() {
		return this.step == STEPS - 1;
	}

	Leg next() {
		return new Leg(this.transfer, this.step + 1);
	}

	/**
	 * Return a number with which a lost leg and a doubled one do not cancel out.
	 */
	long fingerprint() {
		return new SplittableRandom(this.transfer * STEPS + this.step).nextLong();
	}

	/**
	 * Send this to its account. With a key, it is sent twice.
	 */
	void send(ProcessHubOperations hub) {
		Object message = needsRow() ? new WithRow(this) : this;
		SendOptions options = SendOptions.durable();
		if (choose(Trait.DELAY, 10) == 0) {
			options = options.after(Duration.ofMillis(300));
		}
		if (choose(Trait.KEY, 5) == 0) {
			options = options.key(this.transfer + "/" + this.step);
			hub.send(account(), message, options);
		}
		hub.send(account(), message, options);
	}

	private int choose(Trait trait, int choices) {
		return new SplittableRandom(fingerprint() + trait.ordinal()).nextInt(choices);
	}

	private enum Trait {

		ACCOUNT, ROW, DELAY, KEY

	}

	/**
	 * The message for the handler with a transaction.
	 *
	 * @param leg what it books
	 */
	record WithRow(Leg leg) {

	}

}
