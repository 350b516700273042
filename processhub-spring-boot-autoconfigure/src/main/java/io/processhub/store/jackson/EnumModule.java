/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import io.processhub.cluster.PayloadCodec;
import io.processhub.memory.LimitedOutputStream;
import io.processhub.memory.SizeLimit;

/**
 * Supports the two JSON formats of enums that have labels, that is, that override
 * {@code toString()}. Such an enum is written by name, whereas earlier releases wrote the
 * label. Each stored document records which format it uses, because the label of one
 * constant may be the name of another.
 */
final class EnumModule extends SimpleModule {

	private static final long serialVersionUID = 1L;

	EnumModule() {
		setSerializerModifier(new LabelDetector());
	}

	@Override
	public void setupModule(SetupContext context) {
		super.setupModule(context);
		context.addHandler(new NameFallback());
	}

	static Object constant(Class<?> type, String name) {
		return find(type, name).or(() -> constants(type).filter((constant) -> hasAlias(constant, name)).findFirst())
			.orElseThrow(
					() -> new IllegalStateException("The enum %s has no constant %s".formatted(type.getName(), name)));
	}

	private static boolean hasAlias(Enum<?> constant, String name) {
		Field field = ReflectionUtils.findField(constant.getDeclaringClass(), constant.name());
		return field != null && FormerNamesModule.aliasesOf(field).contains(name);
	}

	private static Optional<Enum<?>> find(Class<?> type, String name) {
		return constants(type).filter((constant) -> constant.name().equals(name)).findFirst();
	}

	private static Stream<Enum<?>> constants(Class<?> type) {
		return Enum.class.isAssignableFrom(type) && type != Enum.class
				? Arrays.stream((type.isEnum() ? type : type.getSuperclass()).getEnumConstants())
					.map((constant) -> (Enum<?>) constant)
				: Stream.empty();
	}

	/**
	 * An output buffer that records whether it contains an enum that overrides
	 * {@code toString()}. The document must then be flagged as using enum names.
	 */
	static final class Output extends LimitedOutputStream {

		private boolean labels;

		Output() {
			super(SizeLimit.current(PayloadCodec.MAX_SIZE));
		}

		boolean hasLabels() {
			return this.labels;
		}

	}

	/**
	 * Installs a {@link ReportingSerializer} for each enum that overrides
	 * {@code toString()}.
	 */
	private static final class LabelDetector extends ValueSerializerModifier {

		private static final long serialVersionUID = 1L;

		@Override
		public ValueSerializer<?> modifyEnumSerializer(SerializationConfig config, JavaType type,
				BeanDescription.Supplier description, ValueSerializer<?> serializer) {
			return hasLabels(type) ? new ReportingSerializer(serializer) : serializer;
		}

		@Override
		public ValueSerializer<?> modifyKeySerializer(SerializationConfig config, JavaType type,
				BeanDescription.Supplier description, ValueSerializer<?> serializer) {
			return hasLabels(type) ? new ReportingSerializer(serializer) : serializer;
		}

		private static boolean hasLabels(JavaType type) {
			// Check whether toString() is overridden, not whether its result differs from
			// name(). The two may be equal now and differ in a later version of the enum
			return constants(type.getRawClass())
				.anyMatch((constant) -> ClassUtils.getMethod(constant.getClass(), "toString")
					.getDeclaringClass() != Enum.class);
		}

	}

	/**
	 * Records in the {@link Output} that an enum which overrides {@code toString()} has
	 * been written. Jackson's {@code DelegatingSerializer} is not available in Jackson
	 * 3.0.
	 */
	private static final class ReportingSerializer extends ValueSerializer<Object> {

		private final ValueSerializer<Object> delegate;

		@SuppressWarnings("unchecked")
		ReportingSerializer(ValueSerializer<?> delegate) {
			this.delegate = (ValueSerializer<Object>) delegate;
		}

		@Override
		public void resolve(SerializationContext context) {
			this.delegate.resolve(context);
		}

		@Override
		public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
			return new ReportingSerializer(this.delegate.createContextual(context, property));
		}

		@Override
		public boolean isEmpty(SerializationContext context, Object value) {
			return this.delegate.isEmpty(context, value);
		}

		@Override
		public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
			report(generator);
			this.delegate.serialize(value, generator, context);
		}

		@Override
		public void serializeWithType(Object value, JsonGenerator generator, SerializationContext context,
				TypeSerializer types) {
			report(generator);
			this.delegate.serializeWithType(value, generator, context, types);
		}

		private static void report(JsonGenerator generator) {
			if (generator.streamWriteOutputTarget() instanceof Output output) {
				output.labels = true;
			}
		}

	}

	/**
	 * Looks a constant up by name if the stored text matches the {@code toString()} of no
	 * constant. The value may have been written before the enum overrode that method.
	 */
	private static final class NameFallback extends DeserializationProblemHandler {

		@Override
		public Object handleWeirdStringValue(DeserializationContext context, Class<?> type, String text,
				String failure) {
			return find(type, text).map(Object.class::cast).orElse(NOT_HANDLED);
		}

		@Override
		public Object handleWeirdKey(DeserializationContext context, Class<?> type, String text, String failure) {
			return handleWeirdStringValue(context, type, text, failure);
		}

	}

}
