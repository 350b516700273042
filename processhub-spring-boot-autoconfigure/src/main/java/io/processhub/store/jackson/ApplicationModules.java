/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.util.TokenBuffer;

import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * The Jackson modules of the application. They are used only for classes that the codec
 * could not deserialize without them, so a module that is added for a web API does not
 * change how other values are stored. A {@link TypeHints type hint} marks each part of a
 * value that was written with these modules.
 */
final class ApplicationModules {

	private final JsonMapper standard;

	private final Supplier<Optional<JsonMapper>> mapper;

	private final Map<Class<?>, Boolean> handled = new ConcurrentHashMap<>();

	/**
	 * Create a new {@code ApplicationModules}.
	 * @param standard the mapper without these modules
	 * @param modules supplies the modules when a class first needs them
	 */
	ApplicationModules(JsonMapper standard, Supplier<? extends Collection<? extends JacksonModule>> modules) {
		this.standard = standard;
		this.mapper = SingletonSupplier.of(() -> Optional.of(modules.get())
			.filter((found) -> !found.isEmpty())
			.map((found) -> standard.rebuild()
				.addModules(found)
				.disable(EnumFeature.WRITE_ENUMS_USING_TO_STRING, EnumFeature.READ_ENUMS_USING_TO_STRING)
				.build()));
	}

	boolean handles(Class<?> type) {
		Boolean known = this.handled.get(type);
		if (known == null) {
			known = needsModule(type) && supertypes(type).anyMatch(this::reads);
			this.handled.put(type, known);
		}
		return known;
	}

	private static Stream<Class<?>> supertypes(Class<?> type) {
		return Stream.concat(Stream.<Class<?>>iterate(type, (each) -> each != Object.class, Class::getSuperclass),
				ClassUtils.getAllInterfacesForClassAsSet(type).stream());
	}

	private boolean needsModule(Class<?> type) {
		if (type.isInterface() || type.isPrimitive() || type == Object.class || Surrogate.of(type) != null
				|| DataTypes.hasDedicatedSerializer(this.standard.constructType(type))) {
			return false;
		}
		return NameableClasses.isJdk(type) || !isReadable(this.standard, type)
				|| AllocationModule.needsOtherArguments(type)
				|| DataTypes.fields(type).map(Field::getType).anyMatch(DataTypes::isNeverData);
	}

	/**
	 * Return whether the application's modules provide the deserializer for a class:
	 * either the class cannot be read without them, or they replace its deserializer.
	 */
	boolean reads(Class<?> type) {
		return this.mapper.get()
			.filter((mapper) -> isReadable(mapper, type))
			.filter((mapper) -> !isReadable(this.standard, type)
					|| deserializer(mapper, type).getClass() != deserializer(this.standard, type).getClass())
			.isPresent();
	}

	static boolean isReadable(JsonMapper mapper, Class<?> type) {
		try {
			ValueDeserializer<?> deserializer = deserializer(mapper, type);
			return (deserializer instanceof BeanDeserializerBase bean)
					? AllocationModule.canCreate(bean.getValueInstantiator())
					: !(deserializer instanceof AbstractDeserializer);
		}
		catch (JacksonException | IllegalArgumentException ex) {
			return false;
		}
	}

	private static ValueDeserializer<?> deserializer(JsonMapper mapper, Class<?> type) {
		return mapper._deserializationContext().findContextualValueDeserializer(mapper.constructType(type), null);
	}

	@Nullable Object read(TokenBuffer json, JavaType type) {
		return mapper().readerFor(type).readValue(json);
	}

	private JsonMapper mapper() {
		return this.mapper.get()
			.orElseThrow(() -> new IllegalStateException("The value needs a JacksonModule bean, and there is none"));
	}

	/**
	 * Return a module for the codec's own mapper, which delegates to the application's
	 * modules when it writes a class that needs them.
	 */
	JacksonModule forwardingModule() {
		return new SimpleModule(getClass().getName()).setSerializerModifier(new ValueSerializerModifier() {

			@Override
			public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier description,
					ValueSerializer<?> serializer) {
				return handles(description.getBeanClass()) ? new ForwardingSerializer() : serializer;
			}

		});
	}

	/**
	 * Writes a value with the mapper that has the application's modules.
	 */
	private final class ForwardingSerializer extends ValueSerializer<Object> {

		@Override
		public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
			mapper().writeValue(generator, value);
		}

	}

}
