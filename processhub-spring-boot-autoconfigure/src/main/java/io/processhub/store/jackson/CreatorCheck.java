/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.deser.CreatorProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.introspect.AnnotatedWithParams;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.PropertyWriter;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Checks that the constructor which Jackson calls would restore an instance unchanged. A
 * constructor that only assigns its arguments always does. Any other constructor is
 * tested by calling it with the current property values of the instance, provided that
 * they are immutable or can be copied.
 */
final class CreatorCheck {

	private final @Nullable ValueInstantiator instantiator;

	private final @Nullable AnnotatedWithParams creator;

	private final @Nullable BeanPropertyWriter[] arguments;

	private final @Nullable Object[] defaults;

	private final boolean trusted;

	private final Supplier<Optional<Object>> prototype = SingletonSupplier.of(() -> Optional.ofNullable(create()));

	private final boolean hasUnknownContainers;

	CreatorCheck(@Nullable BeanDeserializerBase reader, BeanSerializerBase writer) {
		this.instantiator = (reader instanceof BeanDeserializer) ? reader.getValueInstantiator() : null;
		this.creator = (this.instantiator != null) ? this.instantiator.getWithArgsCreator() : null;
		this.arguments = new BeanPropertyWriter[(this.creator != null) ? this.creator.getParameterCount() : 0];
		this.defaults = (this.creator != null) ? Constructors.defaults((Executable) this.creator.getMember())
				: new Object[0];
		boolean containers = false;
		for (Iterator<PropertyWriter> each = writer.properties(); each.hasNext() && reader != null;) {
			BeanPropertyWriter property = (BeanPropertyWriter) each.next();
			if (reader.findProperty(property.getFullName()) instanceof CreatorProperty parameter
					&& this.creator != null) {
				this.arguments[parameter.getCreatorIndex()] = property;
			}
			else {
				containers |= property.getType() != null && property.getType().isContainerType();
			}
		}
		this.trusted = this.creator == null || onlyAssigns(this.creator);
		this.hasUnknownContainers = containers && !this.trusted && prototype() == null;
	}

	private boolean onlyAssigns(AnnotatedWithParams creator) {
		List<Field> fields = new ArrayList<>();
		for (BeanPropertyWriter argument : this.arguments) {
			Field field = (argument != null && argument.getMember() != null)
					? ReflectionUtils.findField(creator.getDeclaringClass(), argument.getMember().getName()) : null;
			if (field == null) {
				return false;
			}
			fields.add(field);
		}
		return creator.getMember() instanceof Constructor<?> constructor
				&& Constructors.onlyAssigns(constructor, fields);
	}

	/**
	 * Return an instance whose fields have their initial values, if one can be created.
	 */
	@Nullable Object prototype() {
		return this.prototype.get().orElse(null);
	}

	private @Nullable Object create() {
		AnnotatedWithParams constructor = (this.creator != null || this.instantiator == null) ? this.creator
				: this.instantiator.getDefaultCreator();
		return (constructor != null) ? Constructors.callWithDefaults(constructor) : null;
	}

	/**
	 * Return whether the constructor is certain to restore the given instance unchanged.
	 */
	boolean restores(Object value) {
		if (this.trusted || this.creator == null) {
			return true;
		}
		if (this.hasUnknownContainers) {
			return false;
		}
		@Nullable Object[] copies = this.defaults.clone();
		for (int i = 0; i < copies.length; i++) {
			BeanPropertyWriter argument = this.arguments[i];
			Object part = (argument != null) ? BeanShape.Property.get(argument, value) : null;
			if (part != null) {
				copies[i] = isolate(part);
				if (copies[i] == null) {
					return false;
				}
			}
		}
		Object created = Constructors.call(this.creator, copies);
		for (BeanPropertyWriter argument : this.arguments) {
			if (created == null || (argument != null
					&& !isSame(BeanShape.Property.get(argument, value), BeanShape.Property.get(argument, created)))) {
				return false;
			}
		}
		return true;
	}

	private static boolean isSame(@Nullable Object value, @Nullable Object created) {
		if (value instanceof Collection || value instanceof Map) {
			return created != null && ContainerKind.of(value).isLike(ContainerKind.of(created))
					&& value.equals(created);
		}
		return Objects.equals(value, created);
	}

	/**
	 * Return a value that is safe to pass to a constructor: the value itself if it is
	 * immutable, a copy if it is a plain list, set or map of immutable elements, and
	 * otherwise {@code null}.
	 */
	private static @Nullable Object isolate(Object value) {
		if (isImmutable(value)) {
			return value;
		}
		boolean flat = (value instanceof Map<?, ?> map) ? areImmutable(map.keySet()) && areImmutable(map.values())
				: value instanceof Collection<?> elements && areImmutable(elements);
		return (flat && ContainerKind.of(value).isPlain()) ? ContainerKind.of(value).create(value) : null;
	}

	private static boolean areImmutable(Collection<?> values) {
		return values.stream().allMatch((value) -> value == null || isImmutable(value));
	}

	private static boolean isImmutable(Object value) {
		return value instanceof Enum || DataTypes.isImmutable(value.getClass());
	}

}
