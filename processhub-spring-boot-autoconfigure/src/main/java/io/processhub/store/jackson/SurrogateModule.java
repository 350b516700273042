/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.deser.std.StdDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.Serializers;
import tools.jackson.databind.ser.ValueSerializerModifier;

/**
 * Jackson module that stores library classes such as Spring Data's {@code Page} as
 * records (see {@link Surrogate}). It also makes Jackson use the declared type arguments
 * of a field when it serializes any generic class.
 */
final class SurrogateModule extends SimpleModule {

	private static final long serialVersionUID = 1L;

	@Override
	public void setupModule(SetupContext context) {
		super.setupModule(context);
		context.addSerializers(new Writers());
		context.addDeserializers(new Readers());
		context.addSerializerModifier(new TypeArguments());
	}

	/**
	 * Provides serializers that convert a value to its surrogate record and write that.
	 */
	private static final class Writers implements Serializers {

		@Override
		public @Nullable ValueSerializer<?> findSerializer(SerializationConfig config, JavaType type,
				BeanDescription.Supplier description, JsonFormat.Value format) {
			Surrogate surrogate = Surrogate.of(type.getRawClass());
			if (surrogate == null) {
				return null;
			}
			JavaType form = surrogate.formOf(type, config.getTypeFactory());
			return new ValueSerializer<>() {

				@Override
				public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
					context.findValueSerializer(form).serialize(surrogate.writer().apply(value), generator, context);
				}

			};
		}

	}

	/**
	 * Provides deserializers that read a surrogate record and convert it to the value.
	 */
	private static final class Readers implements Deserializers {

		@Override
		public @Nullable ValueDeserializer<?> findBeanDeserializer(JavaType type, DeserializationConfig config,
				BeanDescription.Supplier description) {
			Surrogate surrogate = Surrogate.forDeclared(type.getRawClass());
			if (surrogate == null) {
				return null;
			}
			JavaType form = surrogate.formOf(type, config.getTypeFactory());
			return new StdDeserializer<>(type) {

				@Override
				public Object deserialize(JsonParser parser, DeserializationContext context) {
					return surrogate.reader().apply(context.readValue(parser, form));
				}

			};
		}

		@Override
		public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
			return Surrogate.forDeclared(type) != null;
		}

	}

	/**
	 * Keeps the type arguments of fields, which Jackson does only for containers. Without
	 * them, the elements of a {@code Page<Shape>} would lack their type ids.
	 */
	private static final class TypeArguments extends ValueSerializerModifier {

		private static final long serialVersionUID = 1L;

		@Override
		public List<BeanPropertyWriter> changeProperties(SerializationConfig config,
				BeanDescription.Supplier description, List<BeanPropertyWriter> properties) {
			properties.stream()
				.filter((property) -> property.getType().hasGenericTypes() && !property.getType().isContainerType()
						&& !property.getType().isReferenceType())
				.forEach((property) -> property.setNonTrivialBaseType(property.getType()));
			return properties;
		}

	}

}
