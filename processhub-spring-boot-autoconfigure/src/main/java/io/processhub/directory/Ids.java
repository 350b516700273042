/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.directory;

/**
 * Detects leading and trailing whitespace, which makes an id look like a different id.
 */
public final class Ids {

	private static final String INVISIBLE = "\u200b\ufeff";

	private Ids() {
	}

	/**
	 * Return whether a string begins or ends with whitespace, including non-breaking and
	 * zero-width spaces.
	 */
	public static boolean hasSurroundingWhitespace(String text) {
		return !text.isEmpty() && (isBlank(text.charAt(0)) || isBlank(text.charAt(text.length() - 1)));
	}

	private static boolean isBlank(char character) {
		return Character.isWhitespace(character) || Character.isSpaceChar(character)
				|| INVISIBLE.indexOf(character) >= 0;
	}

}
