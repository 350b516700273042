/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.ArrayType;

/**
 * Reads every empty {@code byte[]} as a new array. Jackson returns one shared array, of
 * which a set or a map would keep only one occurrence.
 */
final class EmptyBytesModule extends SimpleModule {

	private static final long serialVersionUID = 1L;

	EmptyBytesModule() {
		setDeserializerModifier(new ValueDeserializerModifier() {

			@Override
			public ValueDeserializer<?> modifyArrayDeserializer(DeserializationConfig config, ArrayType type,
					BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
				return type.hasRawClass(byte[].class) ? new EmptyBytesDeserializer(deserializer) : deserializer;
			}

		});
	}

	/**
	 * Returns a new empty array in place of Jackson's shared one.
	 */
	private static final class EmptyBytesDeserializer extends DelegatingDeserializer {

		EmptyBytesDeserializer(ValueDeserializer<?> delegate) {
			super(delegate);
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
			return new EmptyBytesDeserializer(delegate);
		}

		@Override
		public @Nullable Object deserialize(JsonParser json, DeserializationContext context) {
			Object value = super.deserialize(json, context);
			return (value instanceof byte[] bytes && bytes.length == 0) ? new byte[0] : value;
		}

	}

}
