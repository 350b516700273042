/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Type;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JacksonSerializable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.jsontype.TypeSerializer;

import io.processhub.store.NamedValues;

/**
 * A top-level part of a stored document: either the whole value, or one of its
 * {@link NamedValues}.
 */
final class RootPart {

	private final @Nullable String name;

	private final Position position;

	private final TypeSlot slot;

	private final Plans plans;

	private final boolean writtenAsDeclared;

	private final ObjectWriter writer;

	RootPart(@Nullable String name, Type type, Plans plans) {
		JavaType declared = plans.mappers().current().constructType(type);
		this.name = name;
		this.position = (name != null) ? Position.ROOT.property(name) : Position.ROOT;
		this.slot = plans.slot(declared, null);
		this.plans = plans;
		this.writtenAsDeclared = declared.isPrimitive() || declared.isContainerType() || declared.isReferenceType()
				|| plans.typeIds(this.slot) != null;
		// Use writer().forType() rather than writerFor(), so that elements are written by
		// their run-time classes
		this.writer = plans.mappers().current().writer().forType(declared);
	}

	TypeSlot slot() {
		return this.slot;
	}

	Position position() {
		return this.position;
	}

	@Nullable Object of(@Nullable Object root) {
		return (this.name != null && root instanceof Map<?, ?> values) ? values.get(this.name) : root;
	}

	/**
	 * Describe the collection or map in the process's state field, or return {@code null}
	 * if the field is not restored by filling its container.
	 */
	@Nullable InitialContainer initial(@Nullable Object root) {
		NamedValues.Filling filling = (this.name != null && root instanceof NamedValues.Values values)
				? values.getFilling(this.name) : null;
		Object container = (filling != null) ? of(root) : null;
		return (container != null)
				? new InitialContainer(ContainerKind.of(container), filling == NamedValues.Filling.REQUIRED, true)
				: null;
	}

	void write(@Nullable Object root, JsonGenerator generator, Inspection inspection) {
		Object value = of(root);
		try {
			if (this.name != null) {
				generator.writeName(this.name);
			}
			JavaType type = this.slot.type();
			ObjectWriter writer = inspection.isReleasedForm() ? this.plans.mappers().released().writer().forType(type)
					: this.writer;
			if (!inspection.ignored().isEmpty()) {
				writer = writer.withAttribute(IgnoredParts.class, inspection.ignored());
			}
			if (value == null || this.writtenAsDeclared || type.hasRawClass(value.getClass())) {
				writer.writeValue(generator, value);
			}
			else {
				writer.forType(Subtype.class)
					.writeValue(generator, new Subtype(value, this.plans.specialize(type, value.getClass())));
			}
		}
		catch (RuntimeException ex) {
			throw inspection.explain(ex, this.position, this.slot.type().toCanonical(), Doubt.NOT_DATA);
		}
	}

	/**
	 * Wraps a top-level value whose class is a subtype of the declared type. The wrapper
	 * makes Jackson write the value as it would write a field of the declared type: with
	 * the serializer of the run-time class, and without a type id.
	 */
	private record Subtype(Object value, JavaType type) implements JacksonSerializable {

		@Override
		public void serialize(JsonGenerator generator, SerializationContext context) {
			context.findPrimaryPropertySerializer(this.type, null).serialize(this.value, generator, context);
		}

		@Override
		public void serializeWithType(JsonGenerator generator, SerializationContext context, TypeSerializer typeIds) {
			serialize(generator, context);
		}

	}

}
