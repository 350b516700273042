/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.bind;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Binds the arguments of the processes that are configured for one hub.
 * <p>
 * Spring Boot binds a list entirely from the first property source that contains it.
 * Arguments are read from that same source only, because the same index in another source
 * could refer to a different process.
 */
public final class StaticArguments {

	private final TypedBinder typedBinder;

	private final Environment environment;

	private final ConfigurationPropertyName name;

	private final @Nullable IterableConfigurationPropertySource source;

	private final Binder binder;

	public StaticArguments(TypedBinder typedBinder, Environment environment, String hub) {
		this.typedBinder = typedBinder;
		this.environment = environment;
		this.name = TypedBinder.name(environment, hub).append("processes");
		this.source = source(environment, this.name.append("[0]"));
		this.binder = new Binder((this.source != null) ? List.of(this.source) : List.of(),
				new PropertySourcesPlaceholdersResolver(environment));
	}

	private static @Nullable IterableConfigurationPropertySource source(Environment environment,
			ConfigurationPropertyName first) {
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
			if (source instanceof IterableConfigurationPropertySource iterable
					&& source.containsDescendantOf(first) == ConfigurationPropertyState.PRESENT) {
				return iterable;
			}
		}
		return null;
	}

	/**
	 * Bind the argument of a configured process.
	 * @param index the position of the process in the {@code processes} list
	 * @param type the argument class of the process type
	 * @return the argument, or {@code null} if there is none
	 */
	public @Nullable Object bind(int index, Class<?> type) {
		ConfigurationPropertyName argument = this.name.append("[" + index + "]").append("argument");
		if (isMissing(argument, type)) {
			return defaults(argument, type);
		}
		if (type == Object.class) {
			return asWritten(argument);
		}
		Object bound = this.binder
			.bind(argument, Bindable.of(type), this.typedBinder.handler(type, BindHandler.DEFAULT))
			.orElse(null);
		UnknownPropertyWarnings.warn(this.environment, argument, type);
		return bound;
	}

	/**
	 * Create the argument of a process that is declared by the {@code id} attribute of
	 * {@code @HubProcess} and therefore has no configured argument.
	 * @return an instance of the argument class with its default values, or {@code null}
	 * if the class has no bindable properties
	 */
	public @Nullable Object ofBean(String id, String processType, Class<?> type) {
		try {
			return defaults(this.name, type);
		}
		catch (BindException ex) {
			throw new InvalidHubPropertyException(this.name.toString(),
					"The process '%s' needs an argument, because the defaults of %s are not valid: %s.".formatted(id,
							type.getName(), NestedExceptionUtils.getMostSpecificCause(ex).getMessage()),
					"Take the id out of the @HubProcess annotation of type '%s', and give id, type and argument under '%s'."
						.formatted(processType, this.name),
					ex);
		}
	}

	private @Nullable Object defaults(ConfigurationPropertyName property, Class<?> type) {
		boolean hasProperties = !BeanUtils.isSimpleProperty(type) && !type.isInterface()
				&& !type.getName().startsWith("java.");
		return hasProperties ? new Binder().bindOrCreate(property, Bindable.of(type),
				this.typedBinder.handler(type, BindHandler.DEFAULT)) : null;
	}

	private boolean isMissing(ConfigurationPropertyName argument, Class<?> type) {
		if (!children(argument).isEmpty()) {
			return false;
		}
		String text = text(argument);
		return text == null || (!StringUtils.hasText(text) && !type.isAssignableFrom(String.class));
	}

	private @Nullable Object asWritten(ConfigurationPropertyName part) {
		List<ConfigurationPropertyName> children = children(part);
		if (children.isEmpty()) {
			return isEmptyMap(part) ? Map.of() : text(part);
		}
		if (children.get(0).isLastElementIndexed() && children.contains(part.append("[0]"))) {
			List<@Nullable Object> list = new ArrayList<>();
			for (int i = 0; i < children.size(); i++) {
				list.add(asWritten(part.append("[" + i + "]")));
			}
			return list;
		}
		Map<String, @Nullable Object> map = new LinkedHashMap<>();
		children.forEach((child) -> map.put(child.getLastElement(Form.ORIGINAL), asWritten(child)));
		return map;
	}

	/**
	 * Return whether a property was written as an empty map in YAML. Spring Boot's YAML
	 * loader turns such a map into an empty string. Unlike a real empty string, that
	 * value has no {@code Origin} (position in the file).
	 */
	private boolean isEmptyMap(ConfigurationPropertyName part) {
		ConfigurationPropertySource source = this.source;
		ConfigurationProperty property = (source != null) ? source.getConfigurationProperty(part) : null;
		return source != null && property != null
				&& source.getUnderlyingSource() instanceof OriginTrackedMapPropertySource
				&& property.getOrigin() instanceof PropertySourceOrigin origin && origin.getOrigin() == null;
	}

	private @Nullable String text(ConfigurationPropertyName part) {
		return this.binder.bind(part, Bindable.of(String.class)).orElse(null);
	}

	private List<ConfigurationPropertyName> children(ConfigurationPropertyName parent) {
		int length = parent.getNumberOfElements() + 1;
		return (this.source == null) ? List.of()
				: this.source.stream()
					.filter(parent::isAncestorOf)
					.map((descendant) -> descendant.chop(length))
					.distinct()
					.toList();
	}

}
