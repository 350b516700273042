/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.bind;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.util.StringUtils;

import io.processhub.directory.Ids;

/**
 * Validates property values, throwing an {@link InvalidHubPropertyException} for an
 * invalid one.
 */
public final class PropertyChecks {

	private PropertyChecks() {
	}

	public static void positive(String property, @Nullable Duration value) {
		if (value != null && (value.isZero() || value.isNegative())) {
			throw new InvalidHubPropertyException(property, DurationStyle.SIMPLE.print(value),
					"Use a duration longer than 0, such as 500ms or 10s.");
		}
	}

	public static void notNegative(String property, @Nullable Duration value) {
		if (value != null && value.isNegative()) {
			throw new InvalidHubPropertyException(property, DurationStyle.SIMPLE.print(value),
					"Use a duration of 0 or longer, such as 500ms or 10s.");
		}
	}

	public static void atLeast(String property, @Nullable Integer value, int min) {
		if (value != null && value < min) {
			throw new InvalidHubPropertyException(property, value, "Use a whole number of %d or more.".formatted(min));
		}
	}

	public static void between(String property, int value, int min, int max) {
		if (value < min || value > max) {
			throw new InvalidHubPropertyException(property, value,
					"Use a whole number from %d to %d.".formatted(min, max));
		}
	}

	public static void between(String property, double value, double min, double max) {
		if (!(value >= min && value <= max)) {
			throw new InvalidHubPropertyException(property, value, "Use a number from %s to %s.".formatted(min, max));
		}
	}

	public static void positiveFraction(String property, double value) {
		if (!(value > 0 && value <= 1)) {
			throw new InvalidHubPropertyException(property, value, "Use a number greater than 0, and 1 at most.");
		}
	}

	public static <T> T present(String property, @Nullable T value, String action) {
		if (value == null) {
			throw new InvalidHubPropertyException(property, "The property '%s' has no value.".formatted(property),
					action, null);
		}
		return value;
	}

	public static void resolved(String property, String value) {
		// Check for "${", because Spring Boot's binder leaves an unresolvable placeholder
		// in the value instead of failing
		if (value.contains("${")) {
			throw new InvalidHubPropertyException(property, value,
					"Set the variable that it refers to, which is not set here, or leave the property out.");
		}
	}

	public static void noSurroundingWhitespace(String property, String id) {
		if (Ids.hasSurroundingWhitespace(id)) {
			throw new InvalidHubPropertyException(property, id,
					"Use an id that does not begin or end with a blank, because it would look like another one.");
		}
	}

	public static String hasText(String property, @Nullable String value) {
		if (!StringUtils.hasText(value)) {
			throw new InvalidHubPropertyException(property, "The property '%s' has no value.".formatted(property),
					"Give it one.", null);
		}
		return value;
	}

	/**
	 * Describe where a property was set, as a suffix for an error message.
	 */
	public static String origin(ConfigurationProperty property) {
		return (property.getOrigin() != null) ? "\n\n    Origin: %s".formatted(property.getOrigin()) : "";
	}

}
