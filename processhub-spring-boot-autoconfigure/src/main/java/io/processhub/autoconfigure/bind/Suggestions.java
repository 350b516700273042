/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.bind;

import java.util.Collection;
import java.util.stream.Collectors;

import io.processhub.logging.Spelling;

/**
 * Formats name lists and "Did you mean" suggestions for error messages.
 */
public final class Suggestions {

	private Suggestions() {
	}

	public static String list(Collection<String> names) {
		return names.stream().sorted().map((name) -> "'" + name + "'").collect(Collectors.joining(", "));
	}

	public static String didYouMean(String name, Collection<String> known) {
		return Spelling.nearest(name, known).map((candidate) -> "Did you mean '" + candidate + "'? ").orElse("");
	}

}
