/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.jackson.JsonNodeDeserializer;
import tools.jackson.databind.deser.jdk.AtomicReferenceDeserializer;
import tools.jackson.databind.ext.jdk8.Jdk8OptionalDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalDoubleDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalIntDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalLongDeserializer;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.ArrayType;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.MapType;
import tools.jackson.databind.type.ReferenceType;

/**
 * Decorates every deserializer so that it applies the hints that {@link HintedParser} has
 * merged into the tokens. Documents without hints are read without this module.
 */
final class HintModule extends SimpleModule {

	private static final long serialVersionUID = 1L;

	private final transient Mappers mappers;

	HintModule(Mappers mappers) {
		this.mappers = mappers;
		setDeserializerModifier(new HintModifier(mappers));
	}

	@Override
	public void setupModule(SetupContext context) {
		super.setupModule(context);
		context.addDeserializers(new Unmodified(this.mappers));
	}

	/**
	 * Supplies the deserializers for JSON trees and reference types. Jackson does not
	 * apply a {@link HintModifier} to its built-in deserializers for these types.
	 */
	private record Unmodified(Mappers mappers) implements Deserializers {

		@Override
		public ValueDeserializer<?> findTreeNodeDeserializer(JavaType type, DeserializationConfig config,
				BeanDescription.Supplier description) {
			return new HintDeserializer(JsonNodeDeserializer.getDeserializer(type.getRawClass()), type, false,
					this.mappers);
		}

		@Override
		public @Nullable ValueDeserializer<?> findReferenceDeserializer(ReferenceType type,
				DeserializationConfig config, BeanDescription.Supplier description, TypeDeserializer typeIds,
				ValueDeserializer<?> content) {
			if (type.hasRawClass(Optional.class)) {
				return new Jdk8OptionalDeserializer(type, null, typeIds, content);
			}
			if (type.hasRawClass(AtomicReference.class)) {
				return new AtomicReferenceDeserializer(type, null, typeIds, content);
			}
			return type.hasRawClass(OptionalInt.class) ? new OptionalIntDeserializer()
					: type.hasRawClass(OptionalLong.class) ? new OptionalLongDeserializer()
							: type.hasRawClass(OptionalDouble.class) ? new OptionalDoubleDeserializer() : null;
		}

		@Override
		public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
			return false;
		}

	}

	/**
	 * Decorates the deserializers of values and keys.
	 */
	private static final class HintModifier extends ValueDeserializerModifier {

		private static final long serialVersionUID = 1L;

		private final transient Mappers mappers;

		HintModifier(Mappers mappers) {
			this.mappers = mappers;
		}

		@Override
		public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config,
				BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
			return decorate(description.getType(), deserializer);
		}

		@Override
		public ValueDeserializer<?> modifyEnumDeserializer(DeserializationConfig config, JavaType type,
				BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
			return decorate(type, deserializer);
		}

		@Override
		public ValueDeserializer<?> modifyReferenceDeserializer(DeserializationConfig config, ReferenceType type,
				BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
			return decorate(type, deserializer);
		}

		@Override
		public ValueDeserializer<?> modifyArrayDeserializer(DeserializationConfig config, ArrayType type,
				BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
			return decorate(type, deserializer);
		}

		@Override
		public ValueDeserializer<?> modifyCollectionDeserializer(DeserializationConfig config, CollectionType type,
				BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
			return decorate(type, deserializer);
		}

		@Override
		public ValueDeserializer<?> modifyMapDeserializer(DeserializationConfig config, MapType type,
				BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
			return decorate(type, deserializer);
		}

		private ValueDeserializer<?> decorate(JavaType type, ValueDeserializer<?> deserializer) {
			return new HintDeserializer(deserializer, type, true, this.mappers);
		}

		@Override
		public KeyDeserializer modifyKeyDeserializer(DeserializationConfig config, JavaType type,
				KeyDeserializer deserializer) {
			KeyModule.KeyCodec keys = this.mappers.keys();
			return new KeyDeserializer() {

				@Override
				public @Nullable Object deserializeKey(String name, DeserializationContext context) {
					return name.startsWith(HintedParser.KEY_MARK)
							? keys.readKey(name.substring(HintedParser.KEY_MARK.length()), type)
							: deserializer.deserializeKey(name, context);
				}

			};
		}

	}

}
