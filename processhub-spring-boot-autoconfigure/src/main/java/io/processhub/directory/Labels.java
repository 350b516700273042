/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.directory;

import java.util.Collection;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The labels that a process requires of its node. A label is written as
 * {@code name=value}, or as a name alone, which matches any value except {@code false}.
 */
public final class Labels {

	/**
	 * Describes the syntax of a label, for use in error messages.
	 */
	public static final String SYNTAX_HINT = "Write 'name' or 'name=value', each with up to 63 letters, digits, '-', '_', '.' or '/'";

	private static final String WORD = "[\\p{L}\\p{N}._/-]{1,63}";

	private static final Pattern LABEL = Pattern.compile(WORD + "(=" + WORD + ")?");

	private Labels() {
	}

	public static boolean isValid(String label) {
		return LABEL.matcher(label).matches();
	}

	/**
	 * Return whether a node has all required labels.
	 * @param required the required labels
	 * @param present the label values of the node, by name
	 */
	public static boolean areSatisfiedBy(Collection<String> required, Map<String, String> present) {
		for (String label : required) {
			int separator = label.indexOf('=');
			String value = present.get((separator < 0) ? label : label.substring(0, separator));
			if (value == null || ((separator < 0) ? value.equalsIgnoreCase("false")
					: !value.equals(label.substring(separator + 1)))) {
				return false;
			}
		}
		return true;
	}

	/**
	 * Describe a node with the given labels for use in a message, for example "a node
	 * with the label 'gpu'".
	 */
	public static String describe(Collection<String> labels) {
		return labels.stream()
			.collect(Collectors.joining("', '",
					(labels.size() == 1) ? "a node with the label '" : "a node with the labels '", "'"));
	}

}
