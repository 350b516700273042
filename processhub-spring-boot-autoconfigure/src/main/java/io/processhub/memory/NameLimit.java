/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

import org.springframework.util.Assert;

/**
 * The limit for the keys and names that an application chooses at run time, unless a
 * column of the database sets a lower one. They are sent and stored with each call or
 * state, and often come from the clients of the application.
 */
public final class NameLimit {

	public static final int MAX_LENGTH = 4096;

	private NameLimit() {
	}

	/**
	 * Check that a key or name is neither empty nor too long.
	 * @param parameter the name of the parameter, for the error message
	 * @throws IllegalArgumentException if the value is not valid
	 */
	public static void check(String parameter, String value) {
		Assert.isTrue(value == null || value.length() <= MAX_LENGTH,
				() -> "'%s' must not be longer than %d characters, but has %d".formatted(parameter, MAX_LENGTH,
						value.length()));
		Assert.hasText(value, () -> "'%s' must not be empty".formatted(parameter));
	}

}
