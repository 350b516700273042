/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.bind;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Rejects a hub that is defined by accident through environment variables. A variable
 * name cannot express a hub id with hyphens, underscores or upper-case letters, so a
 * variable that is meant for such a hub would silently define another hub. Any other hub
 * that only variables define, beside hubs that are configured elsewhere, may be
 * deliberate and causes a warning.
 */
public final class EnvironmentVariableHubCheck {

	private static final Log logger = LogFactory.getLog(EnvironmentVariableHubCheck.class);

	private static final ConfigurationPropertyName HUBS = ConfigurationPropertyName.of("processhub.hubs");

	private static final String PREFIX = "PROCESSHUB_HUBS_";

	/**
	 * Matches hub ids such as {@code my-hub} or {@code myHub}, which a user may try to
	 * spell in the name of an environment variable. That does not work, because the id
	 * contains an upper-case letter, an underscore or a hyphen.
	 */
	private static final Pattern UNADDRESSABLE_ID = Pattern.compile("[A-Za-z0-9_-]*[A-Z_-][A-Za-z0-9_-]*");

	private EnvironmentVariableHubCheck() {
	}

	public static void check(Environment environment, Collection<String> hubs) {
		Map<String, List<String>> variables = variables(environment, new TreeSet<>());
		for (String hub : hubs) {
			if (variables.containsKey(hub) || !UNADDRESSABLE_ID.matcher(hub).matches()) {
				continue;
			}
			variables.forEach((other, names) -> names.stream()
				.filter((variable) -> isMeantFor(hub, variable))
				.findFirst()
				.ifPresent((variable) -> reject(variable, other, hub)));
		}
		describeAdditionalHubs(environment).forEach(logger::warn);
	}

	/**
	 * Describe each hub that environment variables add to the hubs of the other property
	 * sources. A hub whose {@code primary} property is set counts as deliberate.
	 */
	public static List<String> describeAdditionalHubs(Environment environment) {
		Set<String> others = new TreeSet<>();
		List<String> descriptions = new ArrayList<>();
		variables(environment, others).forEach((hub, names) -> {
			String primary = PREFIX + hub + "_PRIMARY";
			if (!others.isEmpty() && !names.isEmpty() && names.stream().noneMatch(primary::equalsIgnoreCase)) {
				descriptions.add(("The environment variable '%s' defines an additional hub '%s' beside %s. Unless "
						+ "another hub is marked as primary, a hub 'default' gets the process types that name no hub. "
						+ "Correct the hub id in the variable, or set '%s' if you want the additional hub.")
					.formatted(names.get(0), hub, Suggestions.list(others), primary.toUpperCase(Locale.ROOT)));
			}
		});
		return descriptions;
	}

	private static void reject(String variable, String other, String hub) {
		throw new InvalidHubPropertyException("processhub.hubs",
				"The environment variable '%s' defines a hub '%s', but is probably meant for the hub '%s'."
					.formatted(variable, other, hub),
				("Variables can only name hubs whose ids consist of lower-case letters and digits. Put a placeholder "
						+ "into the properties of '%s', such as 'call-timeout: ${CALL_TIMEOUT:30s}', and set that "
						+ "variable instead.")
					.formatted(hub),
				null);
	}

	/**
	 * Return the names of the environment variables that configure each hub, keyed by hub
	 * id. Only hubs that are configured exclusively through environment variables are
	 * included.
	 * @param mentionedElsewhere receives the ids of the other hubs
	 */
	private static Map<String, List<String>> variables(Environment environment, Set<String> mentionedElsewhere) {
		Map<String, List<String>> variables = new LinkedHashMap<>();
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
			if (source instanceof IterableConfigurationPropertySource iterable) {
				Object underlying = source.getUnderlyingSource();
				iterable.stream()
					.filter(HUBS::isAncestorOf)
					.map((name) -> name.getElement(HUBS.getNumberOfElements(), Form.ORIGINAL))
					.distinct()
					.forEach((hub) -> {
						if (underlying instanceof SystemEnvironmentPropertySource system) {
							variables.put(hub, names(system, hub));
						}
						else {
							mentionedElsewhere.add(hub);
						}
					});
			}
		}
		variables.keySet().removeAll(mentionedElsewhere);
		return variables;
	}

	private static List<String> names(SystemEnvironmentPropertySource source, String hub) {
		String prefix = PREFIX + hub.toUpperCase(Locale.ROOT) + "_";
		return source.getSource()
			.keySet()
			.stream()
			.filter((name) -> name.toUpperCase(Locale.ROOT).startsWith(prefix))
			.sorted()
			.toList();
	}

	/**
	 * Return whether the variable name begins with the hub id, ignoring the common
	 * prefix, case and separators. For example, {@code PROCESSHUB_HUBS_MY_HUB_PRIMARY} is
	 * meant for the hub {@code my-hub}.
	 */
	private static boolean isMeantFor(String hub, String variable) {
		String id = hub.toLowerCase(Locale.ROOT).replaceAll("[_-]", "");
		StringBuilder words = new StringBuilder();
		for (String word : variable.substring(PREFIX.length()).toLowerCase(Locale.ROOT).split("_")) {
			if (words.append(word).toString().equals(id)) {
				return true;
			}
		}
		return false;
	}

}
