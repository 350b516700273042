/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import io.processhub.value.ValueRefusedException;

/**
 * How the values of one class are kept in one {@link TypeSlot}. A plan is derived once
 * from Jackson's serializers and deserializers, and the first value that uses it is read
 * back to confirm it.
 */
abstract class Plan {

	private volatile boolean confirmed;

	/**
	 * Record the type hints that the JSON of a value needs, and visit the parts of the
	 * value.
	 * @param value the value
	 * @param position where it is
	 * @param inspection collects the results
	 * @throws ValueRefusedException if the value cannot be kept
	 */
	abstract void inspect(Object value, Position position, Inspection inspection);

	/**
	 * Return whether the value is a JSON object whose reader ignores further members.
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
	 * Return a plan for values that are kept only if they are equal when read back.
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
	 * The body of a plan.
	 */
	@FunctionalInterface
	interface Action {

		void inspect(Object value, Position position, Inspection inspection);

	}

}
