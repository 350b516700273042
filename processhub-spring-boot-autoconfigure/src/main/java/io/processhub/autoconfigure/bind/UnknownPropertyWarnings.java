/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.bind;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.boot.env.PropertySourceInfo;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Warns about properties that nothing is bound to, and suggests the nearest valid name.
 * Spring Boot's binder rejects unknown properties from most sources, but ignores them in
 * environment variables and system properties. Values are never logged, because they may
 * be secrets.
 */
public final class UnknownPropertyWarnings {

	private static final Log logger = LogFactory.getLog(UnknownPropertyWarnings.class);

	/**
	 * Matches the variables that Kubernetes defines for a service whose name begins with
	 * {@code processhub}, in the form {@code NAME=value}.
	 */
	private static final Pattern SERVICE_LINK = Pattern
		.compile("\\w+_(SERVICE_HOST=|SERVICE_PORT[_=]|PORT_\\d+_(TCP|UDP|SCTP)|PORT=(tcp|udp|sctp)://).*");

	private final List<? extends EnumerablePropertySource<?>> sources;

	private final ConfigurationPropertyName root;

	private final ResolvableType type;

	private final Set<String> warnings = new LinkedHashSet<>();

	private UnknownPropertyWarnings(ConfigurableEnvironment environment, ConfigurationPropertyName root,
			Class<?> type) {
		this.sources = environment.getPropertySources()
			.stream()
			.filter(EnumerablePropertySource.class::isInstance)
			.map((source) -> (EnumerablePropertySource<?>) source)
			.toList();
		this.root = root;
		this.type = ResolvableType.forClass(type);
	}

	/**
	 * Log a warning for each unknown property below a prefix.
	 * @param root the prefix
	 * @param type the class that has been bound from the prefix
	 */
	public static void warn(Environment environment, ConfigurationPropertyName root, Class<?> type) {
		if (environment instanceof ConfigurableEnvironment configurable) {
			UnknownPropertyWarnings check = new UnknownPropertyWarnings(configurable, root, type);
			check.sources.stream().filter(UnknownPropertyWarnings::isLenient).forEach(check::check);
			check.warnings.forEach(logger::warn);
		}
	}

	/**
	 * Return whether the binder ignores the unknown properties of a source.
	 */
	private static boolean isLenient(EnumerablePropertySource<?> source) {
		ConfigurationPropertySource adapted = ConfigurationPropertySource.from(source);
		return adapted != null && !new UnboundElementsSourceFilter().apply(adapted);
	}

	private void check(EnumerablePropertySource<?> source) {
		boolean variable = source instanceof SystemEnvironmentPropertySource;
		String prefix = (source instanceof PropertySourceInfo info && info.getPrefix() != null)
				? info.getPrefix().toLowerCase(Locale.ROOT) + "_" : "";
		for (String name : source.getPropertyNames()) {
			String lowerCase = name.toLowerCase(Locale.ROOT);
			if (lowerCase.startsWith(prefix + "processhub")
					&& !(variable && SERVICE_LINK.matcher(name + "=" + source.getProperty(name)).matches())) {
				String dotted = variable ? lowerCase.substring(prefix.length()).replace('_', '.') : name;
				check(name, elements(ConfigurationPropertyName.adapt(dotted, '.'), Form.UNIFORM), variable, prefix);
			}
		}
	}

	private void check(String name, List<String> words, boolean variable, String prefix) {
		List<String> parent = elements(this.root, Form.DASHED);
		List<String> start = spellings(parent, variable)
			.filter((each) -> words.size() > each.size() && withoutDashes(words.subList(0, each.size())).equals(each))
			.findFirst()
			.orElse(null);
		if (start == null) {
			return;
		}
		List<String> nearest = PropertyMatch.nearest(this.type, words.subList(start.size(), words.size()))
			.map((match) -> Stream.concat(parent.stream(), match.elements().stream()).toList())
			.orElse(null);
		if ((nearest != null && spellings(nearest, variable).anyMatch(withoutDashes(words)::equals))
				|| isUsedInPlaceholder(name)) {
			return;
		}
		String advice = (nearest != null) ? "Did you mean '%s'?".formatted(format(nearest, variable, prefix))
				: alternatives(words.subList(start.size(), words.size()));
		this.warnings.add("The %s '%s' is ignored, because ProcessHub has no such property. %s"
			.formatted(variable ? "environment variable" : "property", name, advice));
	}

	private String alternatives(List<String> words) {
		PropertyNames names = PropertyNames.alternativesTo(this.root, this.type,
				this.root.append(ConfigurationPropertyName.adapt(String.join(".", words), '.')));
		return names.valid().isEmpty() ? "Correct or remove it."
				: "The properties under '%s' are %s.".formatted(names.parent(), Suggestions.list(names.valid()));
	}

	private boolean isUsedInPlaceholder(String name) {
		Pattern placeholder = Pattern.compile("\\$\\{" + Pattern.quote(name) + "[:}]");
		return this.sources.stream()
			.flatMap((source) -> Arrays.stream(source.getPropertyNames()).map(source::getProperty))
			.anyMatch((value) -> value instanceof CharSequence text && placeholder.matcher(text).find());
	}

	/**
	 * Return the ways in which a name can be written. An environment variable either
	 * omits all dashes, or replaces all of them with underscores.
	 */
	private static Stream<List<String>> spellings(List<String> name, boolean variable) {
		List<String> split = name.stream().flatMap((element) -> Arrays.stream(element.split("-"))).toList();
		return variable ? Stream.of(withoutDashes(name), split) : Stream.of(withoutDashes(name));
	}

	private static List<String> withoutDashes(List<String> name) {
		return name.stream().map((element) -> element.replace("-", "")).toList();
	}

	private static String format(List<String> name, boolean variable, String prefix) {
		return variable ? (prefix + String.join("_", withoutDashes(name))).toUpperCase(Locale.ROOT)
				: String.join(".", name).replaceAll("\\.(\\d+)(?=\\.|$)", "[$1]");
	}

	private static List<String> elements(ConfigurationPropertyName name, Form form) {
		return IntStream.range(0, name.getNumberOfElements()).mapToObj((i) -> name.getElement(i, form)).toList();
	}

}
