/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.bind;

import java.beans.PropertyDescriptor;
import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.BindConstructorProvider;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.ResolvableType;

/**
 * The valid property names directly below one prefix. Used to suggest alternatives in the
 * error message for an unknown property.
 *
 * @param parent the prefix
 * @param valid the valid names, or an empty set if the parent has no fixed names
 * @param list whether the parent is a list, whose entries have indexes rather than names
 */
public record PropertyNames(ConfigurationPropertyName parent, Set<String> valid, boolean list) {

	/**
	 * Find the names that would have been valid in place of an unknown property.
	 * @param root the prefix from which the class is bound
	 * @param type the class that is bound
	 * @param unknown the name of the unknown property, which is below {@code root}
	 */
	public static PropertyNames alternativesTo(ConfigurationPropertyName root, ResolvableType type,
			ConfigurationPropertyName unknown) {
		ConfigurationPropertyName parent = root;
		ResolvableType current = type;
		while (parent.getNumberOfElements() < unknown.getNumberOfElements()) {
			ConfigurationPropertyName next = unknown.chop(parent.getNumberOfElements() + 1);
			ResolvableType below = below(current, parent, next);
			if (below == null) {
				break;
			}
			parent = next;
			current = below;
		}
		return new PropertyNames(parent, names(current).keySet(),
				current.isArray() || Collection.class.isAssignableFrom(current.toClass()));
	}

	/**
	 * Return the bindable property names of a class, in dashed form.
	 */
	public static Collection<String> of(ResolvableType type) {
		return names(type).keySet();
	}

	private static @Nullable ResolvableType below(ResolvableType type, ConfigurationPropertyName parent,
			ConfigurationPropertyName next) {
		if (Map.class.isAssignableFrom(type.toClass())) {
			return type.asMap().getGeneric(1);
		}
		if (next.isLastElementIndexed()) {
			return type.isArray() ? type.getComponentType() : type.as(Collection.class).getGeneric(0);
		}
		return names(type).entrySet()
			.stream()
			.filter((each) -> parent.append(each.getKey()).equals(next))
			.map(Map.Entry::getValue)
			.findFirst()
			.orElse(null);
	}

	static Map<String, ResolvableType> names(ResolvableType type) {
		Map<String, ResolvableType> names = new LinkedHashMap<>();
		Class<?> current = type.toClass();
		if (current.getName().startsWith("java.") || current.isPrimitive() || current.isEnum() || current.isArray()) {
			return names;
		}
		Constructor<?> constructor = BindConstructorProvider.DEFAULT.getBindConstructor(Bindable.of(current), false);
		if (constructor != null) {
			Parameter[] parameters = constructor.getParameters();
			for (int i = 0; i < parameters.length; i++) {
				Name name = parameters[i].getAnnotation(Name.class);
				names.put((name != null) ? name.value() : DataObjectPropertyName.toDashedForm(parameters[i].getName()),
						ResolvableType.forConstructorParameter(constructor, i));
			}
			return names;
		}
		for (PropertyDescriptor property : BeanUtils.getPropertyDescriptors(current)) {
			if (property.getWriteMethod() != null) {
				names.put(DataObjectPropertyName.toDashedForm(property.getName()),
						ResolvableType.forMethodParameter(property.getWriteMethod(), 0));
			}
			else if (property.getReadMethod() != null
					&& !BeanUtils.isSimpleProperty(property.getReadMethod().getReturnType())) {
				// The binder populates a nested object or a collection through its getter
				names.put(DataObjectPropertyName.toDashedForm(property.getName()),
						ResolvableType.forMethodReturnType(property.getReadMethod()));
			}
		}
		return names;
	}

}
