/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.bind;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.core.ResolvableType;
import org.springframework.util.StringUtils;

import io.processhub.time.DurationParser;

/**
 * Applies the {@link DurationParser} to properties. A converter cannot do this, because
 * it would also apply to the properties of the application, and because the binder falls
 * back to Spring Boot's converter if another one refuses a value.
 */
final class DurationValues {

	private DurationValues() {
	}

	/**
	 * Parse the value of a property whose target is a duration.
	 * @return the duration, or {@code null} if the value is blank
	 */
	static @Nullable Duration parse(ConfigurationProperty property, Bindable<?> target, BindContext context) {
		Object value = resolve(property, context);
		return (value instanceof Duration duration) ? duration : parse(value.toString(), property, target);
	}

	/**
	 * Check the value of a property if it is a comma-separated list of durations. The
	 * binder converts such a list in one step, so no handler sees its elements.
	 */
	static void checkElements(ConfigurationProperty property, Bindable<?> target, BindContext context) {
		ResolvableType type = target.getType();
		if ((type.isArray() ? type.getComponentType() : type.asCollection().getGeneric()).resolve() != Duration.class) {
			return;
		}
		Object value = resolve(property, context);
		if (value instanceof CharSequence || value instanceof Number) {
			for (String element : StringUtils.commaDelimitedListToStringArray(value.toString())) {
				parse(element, property, target);
			}
		}
	}

	/**
	 * Return the value of a property with its placeholders resolved.
	 */
	static Object resolve(ConfigurationProperty property, BindContext context) {
		return context.getBinder().bind(property.getName(), Bindable.of(Object.class)).orElseGet(property::getValue);
	}

	private static @Nullable Duration parse(String text, ConfigurationProperty property, Bindable<?> target) {
		DurationUnit unit = target.getAnnotation(DurationUnit.class);
		try {
			return text.isBlank() ? null : DurationParser.parse(text, (unit != null) ? unit.value() : null);
		}
		catch (IllegalArgumentException ex) {
			throw InvalidHubPropertyException.of(property, ex.getMessage() + ".");
		}
	}

}
