/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.logging;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Log} that escapes the control characters in its messages. Process ids, keys
 * and the messages of exceptions can come from the clients of an application, and a line
 * break in them would begin what looks like another log entry.
 */
public final class EscapingLog implements Log {

	private final Log delegate;

	private EscapingLog(Log delegate) {
		this.delegate = delegate;
	}

	public static Log of(Class<?> type) {
		return of(type.getName());
	}

	public static Log of(String name) {
		return new EscapingLog(LogFactory.getLog(name));
	}

	/**
	 * Replace control characters and line separators with their Java escape sequences.
	 * Backslashes are left alone, so that escaping a text twice changes nothing.
	 * @return the same string if it has no such character
	 */
	public static String escape(String text) {
		int first = 0;
		while (first < text.length() && !isControl(text.charAt(first))) {
			first++;
		}
		if (first == text.length()) {
			return text;
		}
		StringBuilder escaped = new StringBuilder(text.length() + 16).append(text, 0, first);
		for (int i = first; i < text.length(); i++) {
			char character = text.charAt(i);
			switch (character) {
				case '\n' -> escaped.append("\\n");
				case '\r' -> escaped.append("\\r");
				case '\t' -> escaped.append("\\t");
				default -> escaped.append(isControl(character) ? "\\u%04x".formatted((int) character) : character);
			}
		}
		return escaped.toString();
	}

	private static boolean isControl(char character) {
		return Character.isISOControl(character) || character == 0x2028 || character == 0x2029;
	}

	private static String text(@Nullable Object message) {
		return escape(String.valueOf(message));
	}

	@Override
	public boolean isTraceEnabled() {
		return this.delegate.isTraceEnabled();
	}

	@Override
	public void trace(@Nullable Object message) {
		trace(message, null);
	}

	@Override
	public void trace(@Nullable Object message, @Nullable Throwable error) {
		if (isTraceEnabled()) {
			this.delegate.trace(text(message), error);
		}
	}

	@Override
	public boolean isDebugEnabled() {
		return this.delegate.isDebugEnabled();
	}

	@Override
	public void debug(@Nullable Object message) {
		debug(message, null);
	}

	@Override
	public void debug(@Nullable Object message, @Nullable Throwable error) {
		if (isDebugEnabled()) {
			this.delegate.debug(text(message), error);
		}
	}

	@Override
	public boolean isInfoEnabled() {
		return this.delegate.isInfoEnabled();
	}

	@Override
	public void info(@Nullable Object message) {
		info(message, null);
	}

	@Override
	public void info(@Nullable Object message, @Nullable Throwable error) {
		if (isInfoEnabled()) {
			this.delegate.info(text(message), error);
		}
	}

	@Override
	public boolean isWarnEnabled() {
		return this.delegate.isWarnEnabled();
	}

	@Override
	public void warn(@Nullable Object message) {
		warn(message, null);
	}

	@Override
	public void warn(@Nullable Object message, @Nullable Throwable error) {
		if (isWarnEnabled()) {
			this.delegate.warn(text(message), error);
		}
	}

	@Override
	public boolean isErrorEnabled() {
		return this.delegate.isErrorEnabled();
	}

	@Override
	public void error(@Nullable Object message) {
		error(message, null);
	}

	@Override
	public void error(@Nullable Object message, @Nullable Throwable error) {
		if (isErrorEnabled()) {
			this.delegate.error(text(message), error);
		}
	}

	@Override
	public boolean isFatalEnabled() {
		return this.delegate.isFatalEnabled();
	}

	@Override
	public void fatal(@Nullable Object message) {
		fatal(message, null);
	}

	@Override
	public void fatal(@Nullable Object message, @Nullable Throwable error) {
		if (isFatalEnabled()) {
			this.delegate.fatal(text(message), error);
		}
	}

}
