/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.logging;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Logs exceptions from user code safely. A method of such an exception, such as
 * {@code getMessage()}, may itself throw, and most loggers propagate that failure. If
 * that happens, this class logs the message again without the stack trace.
 */
public final class SafeLog {

	private SafeLog() {
	}

	public static void warn(Log log, String text, @Nullable Throwable error) {
		try {
			log.warn(text, error);
		}
		catch (RuntimeException | Error ex) {
			log.warn(withText(text, error));
		}
	}

	public static void error(Log log, String text, @Nullable Throwable error) {
		try {
			log.error(text, error);
		}
		catch (RuntimeException | Error ex) {
			log.error(withText(text, error));
		}
	}

	private static String withText(String text, @Nullable Throwable error) {
		return (error != null) ? text + ": " + ErrorText.of(error) : text;
	}

}
