/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.CreatorProperty;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.type.LogicalType;
import tools.jackson.databind.type.TypeFactory;

import org.springframework.util.ClassUtils;

import io.processhub.value.ContainerWrapper;
import io.processhub.value.StoredNames;

/**
 * Deserializes a part of a value according to its {@link TypeHints type hint}, or as its
 * declared type if it has no hint. A hint is ignored if its class is no longer assignable
 * to the declared type.
 */
final class HintDeserializer extends DelegatingDeserializer {

	private static final Object HINTED_CONTAINERS = new Object();

	private static final Object NULL_PART = new Object();

	private final JavaType declared;

	private final boolean canFill;

	private final Mappers mappers;

	HintDeserializer(ValueDeserializer<?> delegate, JavaType declared, boolean canFill, Mappers mappers) {
		super(delegate);
		this.declared = declared;
		this.canFill = canFill;
		this.mappers = mappers;
	}

	/**
	 * Return whether a container was created from a type hint, rather than from its
	 * declared type.
	 */
	static boolean isHinted(Object container, DeserializationContext context) {
		return context.getAttribute(HINTED_CONTAINERS) instanceof Set<?> hinted && hinted.contains(container);
	}

	@Override
	protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
		return new HintDeserializer(delegate, this.declared, this.canFill, this.mappers);
	}

	@Override
	public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
		JavaType type = Objects.requireNonNullElse(context.getContextualType(), this.declared);
		return new HintDeserializer(context.handleSecondaryContextualization(this._delegatee, property, type), type,
				!(property instanceof CreatorProperty), this.mappers);
	}

	@Override
	public @Nullable Object getNullValue(DeserializationContext context) {
		// Jackson calls this method after a deserializer has returned null. Keep the null
		// if the part has the NULL hint, instead of substituting an empty value such as
		// Optional.empty()
		boolean hinted = context.getAttribute(NULL_PART) instanceof JsonParser json
				&& json.hasToken(JsonToken.VALUE_EMBEDDED_OBJECT)
				&& json.getEmbeddedObject() instanceof HintedParser.Part part && part.hint().equals(TypeHints.NULL);
		return hinted ? null : super.getNullValue(context);
	}

	@Override
	public @Nullable Object deserializeWithType(JsonParser json, DeserializationContext context,
			TypeDeserializer typeIds) {
		return json.hasToken(JsonToken.VALUE_EMBEDDED_OBJECT) ? deserialize(json, context)
				: super.deserializeWithType(json, context, typeIds);
	}

	@Override
	public @Nullable Object deserialize(JsonParser json, DeserializationContext context) {
		if (json.hasToken(JsonToken.VALUE_EMBEDDED_OBJECT)
				&& json.getEmbeddedObject() instanceof HintedParser.Part part) {
			if (part.hint().equals(TypeHints.NULL)) {
				context.setAttribute(NULL_PART, json);
				return null;
			}
			try (JsonParser tokens = part.tokens().asParserOnFirstToken(context)) {
				return part.content() ? readContent(tokens, context) : read(part, tokens, context);
			}
		}
		if (json.hasToken(JsonToken.VALUE_NULL)) {
			return getNullValue(context);
		}
		// Parse a float from its text, because a buffered token would be rounded twice:
		// to a double and then to a float
		if (json.hasToken(JsonToken.VALUE_NUMBER_FLOAT)
				&& ClassUtils.resolvePrimitiveIfNecessary(handledType()) == Float.class) {
			return Float.valueOf(json.getString());
		}
		if (json.isExpectedStartArrayToken() && handledType() == float[].class) {
			Float[] boxed = context.readValue(json, Float[].class);
			float[] numbers = new float[boxed.length];
			IntStream.range(0, boxed.length).forEach((i) -> numbers[i] = boxed[i]);
			return numbers;
		}
		if (JsonNode.class.isAssignableFrom(handledType()) && json.currentToken().isStructStart()) {
			try (JsonParser plain = HintedParser.withoutParts(json).asParserOnFirstToken(context)) {
				return super.deserialize(plain, context);
			}
		}
		if (handledType() == Object.class && logicalType() == LogicalType.Untyped
				&& json.currentToken().isStructStart()) {
			return readElements(json, context);
		}
		return super.deserialize(json, context);
	}

	private @Nullable Object readContent(JsonParser json, DeserializationContext context) {
		Object value = this.declared.isReferenceType() ? super.deserialize(json, context) : deserialize(json, context);
		// Clear the marker that deserialize() sets for a value with the NULL hint.
		// Otherwise getNullValue() would apply that hint to a later, unrelated null,
		// because the nested parser stays on the marked value
		context.setAttribute(NULL_PART, null);
		return value;
	}

	private @Nullable Object read(HintedParser.Part part, JsonParser json, DeserializationContext context) {
		if (part.hint().equals(TypeHints.FILL)) {
			return this.canFill ? ContainerModule.asContent(readElements(json, context)) : deserialize(json, context);
		}
		String[] words = part.hint().split(" ", 2);
		String detail = (words.length > 1) ? words[1] : null;
		if (admitsOnlyItself() && !StoredNames.all(this.declared.getRawClass()).contains(words[0])) {
			return deserialize(json, context);
		}
		ContainerWrapper wrapper = ContainerWrapper.named(words[0]);
		Class<?> standard = (wrapper != null) ? wrapper.type() : ContainerKind.standard(words[0]);
		Class<?> type = (standard != null) ? standard
				: this.mappers.allowed().find(words[0], this.declared.getRawClass());
		if (!ClassUtils.isAssignable(this.declared.getRawClass(), type)) {
			return deserialize(json, context);
		}
		if (standard != null) {
			JavaType key = DataTypes.containerParameters(context.getTypeFactory(), this.declared,
					json.hasToken(JsonToken.START_OBJECT))[0];
			return remember(new ContainerHints(this.mappers.allowed(), key.getRawClass()).create(part.hint(),
					readElements(json, context)), context);
		}
		Scalars.Scalar scalar = Scalars.named(words[0]);
		if (detail != null && (scalar != null || type.isEnum())) {
			return (scalar != null) ? scalar.parser().apply(detail) : EnumModule.constant(type, detail);
		}
		JavaType actual = DataTypes.specialize(context.getTypeFactory(), this.declared, type);
		if (TypeHints.MODULE.equals(detail)) {
			return this.mappers.modules().read(part.tokens(), actual);
		}
		ValueDeserializer<Object> reader = context.findContextualValueDeserializer(actual, null);
		Object value = json.hasToken(JsonToken.VALUE_NULL) ? reader.getNullValue(context)
				: reader.deserialize(json, context);
		return actual.isContainerType() ? remember(value, context) : value;
	}

	/**
	 * Return whether the declared type alone determines the class of the value. The class
	 * in a hint is then not loaded, so it need not exist any more.
	 */
	private boolean admitsOnlyItself() {
		return (this.declared.isFinal() && !this.declared.isArrayType() && !this.declared.isPrimitive())
				|| this.declared.isTypeOrSubTypeOf(JsonNode.class);
	}

	private Object readElements(JsonParser json, DeserializationContext context) {
		TypeFactory types = context.getTypeFactory();
		boolean map = json.hasToken(JsonToken.START_OBJECT);
		JavaType[] parameters = DataTypes.containerParameters(types, this.declared, map);
		JavaType plain = map ? types.constructMapType(LinkedHashMap.class, parameters[0], parameters[1])
				: types.constructCollectionType(ArrayList.class, parameters[0]);
		// Reuse the declared content type, because it carries the deserializers that
		// annotations have specified
		return context.findContextualValueDeserializer(plain.withContentType(parameters[map ? 1 : 0]), null)
			.deserialize(json, context);
	}

	@SuppressWarnings("unchecked")
	private static Object remember(Object container, DeserializationContext context) {
		if (context.getAttribute(HINTED_CONTAINERS) == null) {
			context.setAttribute(HINTED_CONTAINERS, Collections.newSetFromMap(new IdentityHashMap<>()));
		}
		((Set<Object>) context.getAttribute(HINTED_CONTAINERS)).add(container);
		return container;
	}

}
