/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import java.util.Locale;

import io.micrometer.observation.Observation;

/**
 * The outcomes of an observed activity, which are the values of the {@code outcome} key.
 *
 * @since 0.1.0
 */
public enum ObservationOutcome {

	/**
	 * The activity has succeeded.
	 */
	SUCCESS,

	/**
	 * The activity has succeeded for some processes and failed for others.
	 */
	PARTIAL,

	/**
	 * The activity has failed.
	 */
	FAILURE,

	/**
	 * The activity is still in progress.
	 */
	UNKNOWN;

	private final String value = name().toLowerCase(Locale.ROOT);

	/**
	 * Return the outcome of an observation.
	 * @param context the context of the observation
	 * @return the outcome, or {@link #UNKNOWN} if the observation has not ended
	 */
	public static ObservationOutcome of(Observation.ContextView context) {
		return context.getOrDefault(ObservationOutcome.class, UNKNOWN);
	}

	/**
	 * Return the outcome of an operation on several processes.
	 * @param done the number of processes for which the operation succeeded
	 * @param failed the number of processes for which it failed
	 * @return the outcome
	 */
	public static ObservationOutcome of(int done, int failed) {
		return (failed == 0) ? SUCCESS : (done == 0) ? FAILURE : PARTIAL;
	}

	@Override
	public String toString() {
		return this.value;
	}

}
