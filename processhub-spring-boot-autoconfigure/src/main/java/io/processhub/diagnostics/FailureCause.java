/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;

/**
 * The attributes by which dead letters are grouped.
 *
 * @param message the name of the message
 * @param exception the class of the exception
 * @param pattern the text of the exception, with an asterisk in place of each id or
 * number, or {@code null} if the cause covers every text
 */
public record FailureCause(String message, String exception, @Nullable String pattern) {

	private static final int MAX_PATTERN_LENGTH = 500;

	private static final List<String> STATUS_PREFIXES = List.of("HTTP ", "status ", "status: ", "status code ");

	public static FailureCause of(MessageInfo letter) {
		String error = Objects.requireNonNullElse(letter.error(), "");
		String exception = exceptionOf(letter);
		String text = error.substring(Math.min(exception.length() + 1, error.length())).strip();
		return new FailureCause(letter.name(), exception, mask(text, letter.processId()));
	}

	static String exceptionOf(MessageInfo message) {
		String error = Objects.requireNonNullElse(message.error(), "");
		int end = 0;
		while (end < error.length() && error.charAt(end) != ':' && error.charAt(end) > ' ') {
			end++;
		}
		return error.substring(0, end);
	}

	// Regular expressions would take longer than the database needs to return the rows
	private static String mask(String text, String recipient) {
		StringBuilder pattern = new StringBuilder(Math.min(text.length(), MAX_PATTERN_LENGTH));
		char[] characters = text.toCharArray();
		int start = 0;
		while (start < text.length() && pattern.length() < MAX_PATTERN_LENGTH) {
			int end = start;
			boolean variable = false;
			while (isInWord(characters, end)) {
				char character = characters[end++];
				variable |= character == '@' || (character >= '0' && character <= '9');
			}
			int endOfId = endOfId(text, characters, start, recipient);
			end = Math.max(Math.max(end, endOfId), start + 1);
			if (endOfId > start || (variable && !isHttpStatus(text, start, end))) {
				pattern.append('*');
			}
			else {
				pattern.append(characters, start, end - start);
			}
			start = end;
		}
		return pattern.toString();
	}

	/**
	 * Return the end of the quoted value or the id of the recipient that begins at an
	 * index, or 0 if none begins there.
	 */
	private static int endOfId(String text, char[] characters, int start, String recipient) {
		if (characters[start] == '\'' && (start == 0 || !isInWord(characters, start - 1))) {
			return text.indexOf('\'', start + 1) + 1;
		}
		int end = start + recipient.length();
		return (text.startsWith(recipient, start) && !isInWord(characters, end)) ? end : 0;
	}

	private static boolean isInWord(char[] text, int index) {
		if (index >= text.length) {
			return false;
		}
		char character = text[index];
		return switch (character) {
			case '-', '_', '@', '+' -> true;
			case '.', ',' -> index + 1 < text.length && Character.isLetterOrDigit(text[index + 1]);
			default -> (character >= 'a' && character <= 'z') || Character.isLetterOrDigit(character);
		};
	}

	private static boolean isHttpStatus(String text, int start, int end) {
		return end - start == 3 && STATUS_PREFIXES.stream()
			.anyMatch((prefix) -> text.regionMatches(true, start - prefix.length(), prefix, 0, prefix.length()));
	}

	public FailureCause withAnyText() {
		return new FailureCause(this.message, this.exception, null);
	}

	/**
	 * Return an id that is the same on every node: the FNV-1a hash of the attributes.
	 */
	public String id() {
		String text = this.message + "\n" + this.exception + ((this.pattern != null) ? "\n" + this.pattern : "");
		long hash = 0xcbf29ce484222325L;
		for (int i = 0; i < text.length(); i++) {
			hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
		}
		return HexFormat.of().toHexDigits(hash);
	}

}
