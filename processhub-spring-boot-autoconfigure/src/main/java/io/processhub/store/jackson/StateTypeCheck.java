/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.PropertyWriter;

import org.springframework.util.ClassUtils;

import io.processhub.store.NamedValues;
import io.processhub.value.ValueRefusedException;

/**
 * Checks a state type up front for fields whose declared type can never be stored. Such a
 * field does no harm while it is {@code null}, so most findings are only warnings. It is
 * an error if the state fields of a process contain a JDK interface such as {@code Lock}
 * or {@code Supplier}.
 */
final class StateTypeCheck {

	private final Plans plans;

	private final Warnings warnings;

	private final Set<JavaType> checked = new HashSet<>();

	private String application = "";

	StateTypeCheck(Plans plans, Warnings warnings) {
		this.plans = plans;
		this.warnings = warnings;
	}

	void check(Type type) {
		JsonMapper mapper = this.plans.mappers().released();
		if (type instanceof NamedValues named) {
			String[] parts = named.owner().getPackageName().split("\\.");
			this.application = String.join(".", Arrays.copyOf(parts, Math.min(parts.length, 2))) + ".";
			named.types()
				.forEach((name, part) -> check(mapper.constructType(part), Position.ROOT.property(name), true));
		}
		else {
			check(mapper.constructType(type), Position.ROOT, false);
		}
	}

	private void check(@Nullable JavaType type, Position position, boolean strict) {
		if (type == null || type.isPrimitive() || !this.checked.add(type)) {
			return;
		}
		Class<?> raw = type.getRawClass();
		if (type.isContainerType() || type.isReferenceType()) {
			check(type.getKeyType(), position, strict);
			check(type.getContentType(), position, strict);
		}
		else if (DataTypes.isNeverData(raw)) {
			report(Doubt.NOT_DATA, type, position, strict && type.isAbstract());
		}
		else if (!NameableClasses.isJdk(raw) && !type.isAbstract() && !DataTypes.hasDedicatedSerializer(type)
				&& Surrogate.forDeclared(raw) == null) {
			checkClass(type, position, strict && raw.getName().startsWith(this.application)
					&& !DataTypes.hasJacksonAnnotation(raw.getAnnotations()));
		}
	}

	private void checkClass(JavaType type, Position position, boolean strict) {
		Class<?> raw = type.getRawClass();
		JsonMapper mapper = this.plans.mappers().released();
		Iterator<PropertyWriter> properties;
		try {
			properties = mapper._serializationContext().findValueSerializer(type).properties();
		}
		catch (JacksonException | IllegalArgumentException ex) {
			report(Doubt.NOT_DATA, type, position, false);
			return;
		}
		if (!ClassUtils.isInnerClass(raw) && !this.plans.mappers().isReadable(raw)) {
			report(Doubt.NO_CONSTRUCTOR, type, position, false);
			return;
		}
		properties.forEachRemaining((property) -> {
			AnnotatedMember member = property.getMember();
			if (member != null && !BeanShape.hasOwnForm(member)) {
				check(property.getType(), position.property(property.getName()),
						strict && !DataTypes.hasJacksonAnnotation(member.annotations().toArray(Annotation[]::new)));
			}
		});
	}

	private void report(Doubt reason, JavaType type, Position position, boolean error) {
		ValueRefusedException refusal = reason.refuse(type.getRawClass().getTypeName(), position, null);
		if (isReadByModule(type.getRawClass())) {
			return;
		}
		if (error) {
			throw refusal;
		}
		this.warnings.unusable(refusal);
	}

	private boolean isReadByModule(Class<?> type) {
		try {
			return this.plans.mappers().modules().reads(type);
		}
		catch (RuntimeException ex) {
			// The application's Jackson modules cannot be created yet if one of them
			// depends on a hub. Assume that none of them deserializes the type
			return false;
		}
	}

}
