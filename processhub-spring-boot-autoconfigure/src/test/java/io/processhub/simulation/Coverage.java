/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Counts, for each check, the cases that have occurred and the cases in which the check
 * could have failed. The others fall under a documented limit of the product.
 */
final class Coverage {

	private final long[] occurred = new long[Check.values().length];

	private final long[] checked = new long[Check.values().length];

	void occurred(Check check) {
		this.occurred[check.ordinal()]++;
	}

	void checked(Check check) {
		this.checked[check.ordinal()]++;
	}

	void count(Check check, boolean checked) {
		occurred(check);
		if (checked) {
			checked(check);
		}
	}

	void add(Coverage other) {
		for (int i = 0; i < this.occurred.length; i++) {
			this.occurred[i] += other.occurred[i];
			this.checked[i] += other.checked[i];
		}
	}

	/**
	 * Return the checked share of the cases, which is 0 if there were none.
	 */
	double percent(Check check) {
		return 100.0 * this.checked[check.ordinal()] / Math.max(1, this.occurred[check.ordinal()]);
	}

	@Override
	public String toString() {
		return Arrays.stream(Check.values())
			.filter((check) -> this.occurred[check.ordinal()] > 0)
			.map((check) -> String.format(Locale.ROOT, "%s %.1f %% of %d %s", check.invariants, percent(check),
					this.occurred[check.ordinal()], check.cases))
			.collect(Collectors.joining("; "));
	}

	/**
	 * The checks that have exemptions.
	 */
	enum Check {

		/** An instance starts with the state of its predecessor. */
		CONTINUITY("I4", "restarts"),

		/** A call reaches a handler once. */
		HANDLED_ONCE("I4", "answered calls"),

		/** A message that was sent without a reply reaches its handler. */
		DELIVERED("I4", "sent messages"),

		/** An answered change is in the last state of its process. */
		DURABLE("D1/D9", "answered changes"),

		/** An instance starts with all answered changes. */
		RESTORED("D3", "restarts"),

		/** A change is applied once. */
		APPLIED_ONCE("D4", "answered changes"),

		/** A reply reflects all replies that preceded its call. */
		FRESH("D8", "answered calls"),

		/** A request has the outcomes that its recipient has caused. */
		OUTCOMES("D11", "requests"),

		/** A task is compared with all running and recent tasks of its queue. */
		LIMITS("D12", "task starts");

		private final String invariants;

		private final String cases;

		Check(String invariants, String cases) {
			this.invariants = invariants;
			this.cases = cases;
		}

	}

}
