/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Something that is not as it was released.
 *
 * @param name what it is
 * @param before how it was released
 * @param after how it is, or what has happened to it
 */
record Difference(String name, String before, String after) {

	/**
	 * The names of what may differ.
	 */
	private static final Set<String> ACCEPTED = accepted();

	/**
	 * Return what is gone or has another value; what is new is no difference.
	 * @param before the released values by name
	 * @param after the present ones
	 * @return the differences
	 */
	static List<Difference> between(Map<String, String> before, Map<String, String> after) {
		return before.entrySet()
			.stream()
			.filter((entry) -> !entry.getValue().equals(after.get(entry.getKey())))
			.map((entry) -> new Difference(entry.getKey(), entry.getValue(),
					after.getOrDefault(entry.getKey(), "gone")))
			.toList();
	}

	/**
	 * Check that there is no difference but those that
	 * {@code accepted-differences.properties} gives a reason for.
	 * @param differences what differs
	 */
	static void assertNone(List<Difference> differences) {
		Stream<Difference> unexpected = differences.stream()
			.filter((difference) -> !ACCEPTED.contains(difference.name()));
		assertThat(unexpected).as("Released API must stay: keep it, and deprecate it if there is a replacement")
			.isEmpty();
	}

	private static Set<String> accepted() {
		Properties reasons = new Properties();
		try (InputStream input = Difference.class.getResourceAsStream("/accepted-differences.properties")) {
			reasons.load(input);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		assertThat(reasons.values()).as("reasons of accepted differences").doesNotContain("");
		return reasons.stringPropertyNames();
	}

	@Override
	public String toString() {
		return "%n%s%n  was %s%n  now %s".formatted(this.name, this.before, this.after);
	}

}
