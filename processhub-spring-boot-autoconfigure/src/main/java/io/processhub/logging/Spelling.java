/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.logging;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/**
 * Finds the name that a user probably meant, for suggestions in warnings and errors.
 */
public final class Spelling {

	private Spelling() {
	}

	/**
	 * Return the known name that is most similar to the given one, unless all of them
	 * differ by more than a typo.
	 */
	public static Optional<String> nearest(String name, Collection<String> known) {
		String given = name.toLowerCase(Locale.ROOT);
		return known.stream()
			.filter((candidate) -> distance(given, candidate) <= tolerance(candidate))
			.min(Comparator.comparingInt((candidate) -> distance(given, candidate)));
	}

	/**
	 * Return the greatest {@linkplain #distance distance} from a name that still counts
	 * as a typo.
	 */
	public static int tolerance(String name) {
		return Math.max(2, name.length() / 3);
	}

	/**
	 * Return the Levenshtein distance between two strings.
	 */
	public static int distance(String from, String to) {
		int[] row = new int[to.length() + 1];
		for (int j = 0; j <= to.length(); j++) {
			row[j] = j;
		}
		for (int i = 1; i <= from.length(); i++) {
			int diagonal = row[0];
			row[0] = i;
			for (int j = 1; j <= to.length(); j++) {
				int replaced = diagonal + ((from.charAt(i - 1) == to.charAt(j - 1)) ? 0 : 1);
				diagonal = row[j];
				row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
			}
		}
		return row[to.length()];
	}

}
