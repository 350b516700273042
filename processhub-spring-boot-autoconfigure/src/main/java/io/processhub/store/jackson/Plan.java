/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import io.processhub.value.ValueRefusedException;

/**
 * A strategy that makes sure that values survive a round trip through JSON. Each plan
 * covers one combination of a run-time class and a declared type ({@link TypeSlot}), and
 * is derived once from Jackson's serializers and deserializers. The first value that uses
 * a plan is read back and compared, to confirm that the plan works.
 */
abstract class Plan {

	private volatile boolean confirmed;

	/**
	 * Record the type hints that the JSON of a value needs, and visit the parts of the
	 * value.
	 * @param value the value
	 * @param position the position of the value within the root value
	 * @param inspection collects the results
	 * @throws ValueRefusedException if the value would not survive a round trip
	 */
	abstract void inspect(Object value, Position position, Inspection inspection);

	/**
	 * Return whether the value is written as a JSON object whose deserializer ignores
	 * unknown properties, so that the type hints can be added to it as another property.
	 */
	boolean ignoresUnknownMembers() {
		return false;
	}

	final boolean isConfirmed() {
		return this.confirmed;
	}

	final void confirm() {
		this.confirmed = true;
	}

	static Plan of(Action action) {
		return new Plan() {

			@Override
			void inspect(Object value, Position position, Inspection inspection) {
				action.inspect(value, position, inspection);
			}

		};
	}

	/**
	 * Return a plan that records the given {@link Doubt} for every value. Each value is
	 * then read back when it is written, and is refused if the copy differs.
	 */
	static Plan doubting(Doubt doubt) {
		return of((value, position, inspection) -> inspection.doubt(value, position, doubt));
	}

	static Plan refusing(Doubt reason) {
		return of((value, position, inspection) -> {
			throw reason.refuse(value, position, null);
		});
	}

	/**
	 * The {@code inspect} method of a plan, as a lambda.
	 */
	@FunctionalInterface
	interface Action {

		void inspect(Object value, Position position, Inspection inspection);

	}

}
