/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.StdDeserializer;
import tools.jackson.databind.module.SimpleModule;

import io.processhub.value.Singletons;

/**
 * Deserializes a singleton class, such as a Kotlin {@code object}, to its only instance.
 */
final class SingletonModule extends SimpleModule {

	private static final long serialVersionUID = 1L;

	SingletonModule() {
		setDeserializerModifier(new SingletonModifier());
	}

	static boolean isSingleton(Class<?> type) {
		return instance(type) != null;
	}

	private static @Nullable Object instance(Class<?> type) {
		if (DataTypes.fields(type).findAny().isPresent() || !Arrays.stream(type.getDeclaredConstructors())
			.map(Constructor::getModifiers)
			.allMatch(Modifier::isPrivate)) {
			return null;
		}
		return Singletons.instanceOf(type);
	}

	/**
	 * Replaces the deserializers of singleton classes.
	 */
	private static final class SingletonModifier extends ValueDeserializerModifier {

		private static final long serialVersionUID = 1L;

		@Override
		public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier type,
				ValueDeserializer<?> deserializer) {
			Object instance = instance(type.getBeanClass());
			return (instance != null) ? new Singleton(instance) : deserializer;
		}

	}

	/**
	 * Skips the stored JSON and returns the singleton instance.
	 */
	private static final class Singleton extends StdDeserializer<Object> {

		private final Object instance;

		Singleton(Object instance) {
			super(instance.getClass());
			this.instance = instance;
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			parser.skipChildren();
			return this.instance;
		}

	}

}
