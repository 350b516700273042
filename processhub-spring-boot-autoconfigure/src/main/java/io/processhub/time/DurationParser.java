/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.time;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Parses the durations that users write in annotation attributes, properties and
 * requests. The formats are those of Spring Boot, such as {@code 10s} and {@code PT10S},
 * without two forms that are easily misread: Spring Boot takes {@code 7} for 7
 * milliseconds and {@code 1M} for a minute.
 */
public final class DurationParser {

	private static final Pattern SIMPLE = Pattern.compile("([+-]?\\d+)([a-zA-Z]{0,2})");

	/**
	 * Matches an ISO-8601 value with an M before its time part, where M means months.
	 */
	private static final Pattern ISO_MONTHS = Pattern.compile("[+-]?P[^T]*\\dM.*", Pattern.CASE_INSENSITIVE);

	private static final Map<String, ChronoUnit> UNITS = Map.of("ns", ChronoUnit.NANOS, "us", ChronoUnit.MICROS, "ms",
			ChronoUnit.MILLIS, "s", ChronoUnit.SECONDS, "m", ChronoUnit.MINUTES, "h", ChronoUnit.HOURS, "d",
			ChronoUnit.DAYS);

	private DurationParser() {
	}

	/**
	 * Parse a duration, ignoring surrounding whitespace.
	 * @throws IllegalArgumentException if the text is not valid. The message has the
	 * value, the cause and the remedy, and no final period
	 */
	public static Duration parse(String text) {
		return parse(text, null);
	}

	/**
	 * Parse a duration whose declaration may state the unit of a plain number.
	 * @see #parse(String)
	 */
	public static Duration parse(String text, @Nullable ChronoUnit declaredUnit) {
		String value = text.strip();
		if (ISO_MONTHS.matcher(value).matches()) {
			throw new IllegalArgumentException(("'%s' counts months, which have no fixed length. "
					+ "Use days, such as 30d, or write minutes as in 1m or PT1M")
				.formatted(value));
		}
		try {
			Matcher simple = SIMPLE.matcher(value);
			return simple.matches() ? parseSimple(simple.group(1), simple.group(2), declaredUnit)
					: Duration.parse(value);
		}
		catch (DateTimeException ex) {
			throw notADuration(value, ex);
		}
		catch (NumberFormatException | ArithmeticException ex) {
			throw new IllegalArgumentException("'%s' is out of range. Use a smaller number".formatted(value), ex);
		}
	}

	private static Duration parseSimple(String number, String suffix, @Nullable ChronoUnit declaredUnit) {
		long amount = Long.parseLong(number);
		if (suffix.isEmpty()) {
			if (declaredUnit == null && amount != 0) {
				throw new IllegalArgumentException(
						"'%1$s' has no unit. Add ms, s, m, h or d, as in %1$ss or %1$sd".formatted(number));
			}
			return (declaredUnit != null) ? Duration.of(amount, declaredUnit) : Duration.ZERO;
		}
		ChronoUnit unit = UNITS.get(suffix.toLowerCase(Locale.ROOT));
		if (unit == null) {
			throw notADuration(number + suffix, null);
		}
		if (suffix.startsWith("M")) {
			String remedy = (unit == ChronoUnit.MINUTES) ? "Write %sm for minutes, or use days, such as 30d for a month"
					: "Write %sms for milliseconds";
			throw new IllegalArgumentException("'%s%s' has an upper-case M, which can be read as months. %s"
				.formatted(number, suffix, remedy.formatted(number)));
		}
		return Duration.of(amount, unit);
	}

	private static IllegalArgumentException notADuration(String value, @Nullable Exception cause) {
		return new IllegalArgumentException(
				"'%s' is not a duration. Use a duration such as 500ms, 10s, 2m or PT10S".formatted(value), cause);
	}

}
