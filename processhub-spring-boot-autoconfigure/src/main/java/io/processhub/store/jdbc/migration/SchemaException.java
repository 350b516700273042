/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if the tables of the store cannot be used or migrated.
 *
 * @since 0.1.0
 */
public final class SchemaException extends IllegalStateException {

	private final String property;

	private final String problem;

	private final String remedy;

	SchemaException(String property, String problem, String remedy, @Nullable Throwable cause) {
		super(problem + " " + remedy, cause);
		this.property = property;
		this.problem = problem;
		this.remedy = remedy;
	}

	/**
	 * Return the configuration property that has most to do with the problem.
	 * @return the name of the property, or an empty string if there is none
	 */
	public String getProperty() {
		return this.property;
	}

	/**
	 * Return the description of the problem.
	 * @return the description of the problem
	 */
	public String getProblem() {
		return this.problem;
	}

	/**
	 * Return the remedy for the user.
	 * @return the description of the remedy
	 */
	public String getRemedy() {
		return this.remedy;
	}

}
