/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.jdk.JDKKeySerializers;

import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

import io.processhub.value.ValueRefusedException;

/**
 * Writes a map key as JSON if Jackson could not parse its {@code toString()} form, as
 * with records.
 */
final class KeyModule extends SimpleModule {

	private static final long serialVersionUID = 1L;

	private final transient JsonMapper standard;

	private final transient KeyCodec codec;

	/**
	 * Create a new {@code KeyModule}.
	 * @param standard the mapper without this module
	 * @param codec writes and reads a key as a document
	 */
	KeyModule(JsonMapper standard, KeyCodec codec) {
		this.standard = standard;
		this.codec = codec;
		setDefaultNullKeySerializer(new ValueSerializer<>() {

			@Override
			public void serialize(@Nullable Object key, JsonGenerator generator, SerializationContext context) {
				generator.writeName("null");
			}

		});
	}

	@Override
	public void setupModule(SetupContext context) {
		super.setupModule(context);
		context.addKeyDeserializers((type, config, description) -> findDeserializer(type));
		context.addSerializerModifier(new ValueSerializerModifier() {

			@Override
			public ValueSerializer<?> modifyKeySerializer(SerializationConfig config, JavaType type,
					BeanDescription.Supplier description, ValueSerializer<?> serializer) {
				boolean json = serializer instanceof JDKKeySerializers.Default
						&& !NameableClasses.isJdk(type.getRawClass()) && !DataTypes.hasDedicatedSerializer(type)
						&& (hasGeneratedText(type) || fromText(type) == null);
				if (json) {
					return new JsonKeySerializer(type, KeyModule.this.codec);
				}
				boolean container = type.isTypeOrSubTypeOf(Iterable.class) || type.isTypeOrSubTypeOf(Map.class);
				return (container && serializer instanceof JDKKeySerializers.Default) ? new ContainerKeySerializer()
						: serializer;
			}

		});
	}

	private @Nullable KeyDeserializer findDeserializer(JavaType type) {
		KeyDeserializer fromText = fromText(type);
		if (fromText != null && !hasGeneratedText(type)) {
			return null;
		}
		return new KeyDeserializer() {

			@Override
			public @Nullable Object deserializeKey(String name, DeserializationContext context) {
				return (fromText == null || name.startsWith("{")) ? KeyModule.this.codec.readKey(name, type)
						: fromText.deserializeKey(name, context);
			}

		};
	}

	private @Nullable KeyDeserializer fromText(JavaType type) {
		try {
			return this.standard._deserializationContext().findKeyDeserializer(type, null);
		}
		catch (JacksonException | IllegalArgumentException ex) {
			return null;
		}
	}

	/**
	 * Return whether a type is a record with a compiler-generated {@code toString()}. The
	 * compiler declares that method {@code final}, which is how it is recognized.
	 */
	private static boolean hasGeneratedText(JavaType type) {
		return type.isRecordType()
				&& Modifier.isFinal(ClassUtils.getMethod(type.getRawClass(), "toString").getModifiers());
	}

	/**
	 * Converts a map key to and from a separate JSON document.
	 */
	interface KeyCodec {

		String writeKey(@Nullable Object key, JavaType type);

		@Nullable Object readKey(String document, JavaType type);

	}

	/**
	 * Writes a map key as a property name that contains the key's JSON document.
	 */
	static final class JsonKeySerializer extends ValueSerializer<Object> {

		private final JavaType type;

		private final KeyCodec codec;

		JsonKeySerializer(JavaType type, KeyCodec codec) {
			this.type = type;
			this.codec = codec;
		}

		@Override
		public void serialize(Object key, JsonGenerator generator, SerializationContext context) {
			try {
				generator.writeName(this.codec.writeKey(key, this.type));
			}
			catch (ValueRefusedException ex) {
				throw new RefusedKeyException(key, ex);
			}
		}

	}

	/**
	 * Writes the {@code toString()} of a map key that is itself a collection or a map.
	 * Such a key is restored from its type hint rather than from this text, so a failure
	 * of {@code toString()} is tolerated.
	 */
	private static final class ContainerKeySerializer extends ValueSerializer<Object> {

		@Override
		public void serialize(Object key, JsonGenerator generator, SerializationContext context) {
			generator.writeName(textOf(key));
		}

		private static String textOf(Object key) {
			try {
				return key.toString();
			}
			catch (RuntimeException ex) {
				return ObjectUtils.identityToString(key);
			}
		}

	}

	/**
	 * Propagates the {@link ValueRefusedException} for a map key through Jackson. It
	 * remembers the key, because Jackson adds the key to the path of its own exception
	 * for some maps but not for others.
	 */
	static final class RefusedKeyException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		private final String name;

		RefusedKeyException(Object key, ValueRefusedException refusal) {
			super(refusal.inEntry(key));
			this.name = String.valueOf(key);
		}

		/**
		 * Return the position of the map that contains the refused key. Jackson reports
		 * either the position of that map or the position of the key's entry in it.
		 */
		Position mapAt(Position position) {
			boolean entry = position.step() == Position.Step.NAMED_ENTRY && this.name.equals(position.label());
			return entry ? Objects.requireNonNull(position.parent()) : position;
		}

	}

}
