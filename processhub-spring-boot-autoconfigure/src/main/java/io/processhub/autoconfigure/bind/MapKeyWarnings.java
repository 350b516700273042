/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.bind;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Warns about map keys from which Spring Boot's binder drops characters. Unless a key is
 * enclosed in brackets, the binder keeps only ASCII letters, digits, hyphens and
 * underscores.
 */
public final class MapKeyWarnings {

	private static final Log logger = LogFactory.getLog(MapKeyWarnings.class);

	private static final Pattern DROPPED = Pattern.compile("[^A-Za-z0-9._-]");

	/**
	 * Matches one element of a property name. Text in brackets is a single element, even
	 * if it contains dots.
	 */
	private static final Pattern PART = Pattern.compile("\\[[^\\]]*\\]|[^.\\[]+");

	/**
	 * Matches the name of a {@code metadata} or {@code properties} map. These maps have
	 * string values, so the whole rest of a property name is one key, even if it contains
	 * dots.
	 */
	private static final Pattern STRING_MAP_PREFIX = Pattern.compile(".*\\.(metadata|properties)");

	private MapKeyWarnings() {
	}

	/**
	 * Log a warning for each map key under {@code processhub.hubs} from which the binder
	 * drops characters. The warning suggests the bracket notation.
	 */
	public static void warn(Environment environment) {
		Set<String> warnings = new LinkedHashSet<>();
		if (environment instanceof ConfigurableEnvironment configurable) {
			for (PropertySource<?> source : configurable.getPropertySources()) {
				if (source instanceof EnumerablePropertySource<?> enumerable
						&& !(source instanceof SystemEnvironmentPropertySource)) {
					for (String name : enumerable.getPropertyNames()) {
						if (name.startsWith("processhub.hubs.")) {
							find(name, warnings);
						}
					}
				}
			}
		}
		warnings.forEach(logger::warn);
	}

	private static void find(String name, Set<String> warnings) {
		Matcher parts = PART.matcher(name);
		while (parts.find()) {
			int from = parts.start();
			boolean whole = from > 0 && STRING_MAP_PREFIX.matcher(name.substring(0, from - 1)).matches();
			String key = whole ? name.substring(from) : parts.group();
			if (!key.startsWith("[") && DROPPED.matcher(key).find()) {
				warnings.add("The key '%s' under '%s' is read as '%s'. Write \"[%s]\" to keep all of its characters"
					.formatted(key, name.substring(0, from - 1), DROPPED.matcher(key).replaceAll(""), key));
			}
			if (whole) {
				return;
			}
		}
	}

}
