/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.logging;

import org.jspecify.annotations.Nullable;

/**
 * Describes exceptions safely. An exception from user code may throw from its own
 * methods, have an endless chain of causes, or have a very long message.
 */
public final class ErrorText {

	/**
	 * The length at which descriptions are truncated.
	 */
	public static final int MAX_LENGTH = 8192;

	private static final int KEPT_LENGTH = 300;

	private static final int MAX_CAUSES = 50;

	private ErrorText() {
	}

	/**
	 * Return the {@code toString()} of an exception, which is normally its class name and
	 * message.
	 */
	public static String of(Throwable error) {
		try {
			return truncate(String.valueOf(error.toString()));
		}
		catch (RuntimeException | Error ex) {
			return describeUnreadable(error, ex);
		}
	}

	/**
	 * Return the class name and message of an exception, followed by the message of its
	 * root cause unless that is already included.
	 */
	public static String withRoot(Throwable error) {
		String text = of(error);
		String root = rootMessage(error);
		return text.contains(root) ? text : text + " (" + root + ")";
	}

	/**
	 * Return the message of an exception, or its class name if it has no message.
	 */
	public static String message(Throwable error) {
		try {
			String message = error.getMessage();
			return (message != null) ? truncate(message) : error.getClass().getName();
		}
		catch (RuntimeException | Error ex) {
			return describeUnreadable(error, ex);
		}
	}

	/**
	 * Return the message of the root cause of an exception, or its class name if it has
	 * no message.
	 */
	public static String rootMessage(Throwable error) {
		Throwable root = error;
		for (int i = 0; i < MAX_CAUSES; i++) {
			Throwable cause = causeOf(root);
			if (cause == null || cause == error) {
				break;
			}
			root = cause;
		}
		return message(root);
	}

	private static @Nullable Throwable causeOf(Throwable error) {
		try {
			return error.getCause();
		}
		catch (RuntimeException | Error ex) {
			return null;
		}
	}

	private static String describeUnreadable(Throwable error, Throwable why) {
		return "%s (its message is unreadable: %s)".formatted(error.getClass().getName(), why.getClass().getName());
	}

	/**
	 * Omit the middle of a message that is far longer than any description, because it
	 * quotes oversized input. The remedy is at the end of a message.
	 */
	public static String abbreviate(String message) {
		return (message.length() > 2 * MAX_LENGTH)
				? message.substring(0, KEPT_LENGTH) + " … " + message.substring(message.length() - KEPT_LENGTH)
				: message;
	}

	private static String truncate(String text) {
		return (text.length() > MAX_LENGTH) ? text.substring(0, MAX_LENGTH) + "…" : text;
	}

}
