/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Calendar;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.type.TypeFactory;

import io.processhub.value.ValueRefusedException;

/**
 * Checks that the keys of a map survive a round trip as JSON property names. If a key
 * would not, it gets a type hint that contains the key as a separate JSON document.
 */
final class KeyPlan {

	private static final Set<Class<?>> EXACT = Set.of(String.class, Boolean.class, Character.class, Byte.class,
			Short.class, Integer.class, Long.class, BigInteger.class, BigDecimal.class, UUID.class, LocalDate.class,
			Instant.class);

	private final JavaType declared;

	private final JavaType singleton;

	private final Mappers mappers;

	private final boolean exact;

	private final boolean writtenAsJson;

	private final boolean takesStrings;

	private final Map<Object, Boolean> constants = new ConcurrentHashMap<>();

	private final Map<Object, Boolean> releasedConstants = new ConcurrentHashMap<>();

	KeyPlan(JavaType declared, Mappers mappers) {
		TypeFactory types = mappers.current().getTypeFactory();
		Class<?> raw = declared.getRawClass();
		this.declared = declared;
		this.singleton = types.constructMapType(LinkedHashMap.class, declared, types.constructType(Integer.class));
		this.mappers = mappers;
		this.exact = EXACT.contains(raw);
		this.takesStrings = raw == String.class || raw == Object.class || raw == CharSequence.class;
		this.writtenAsJson = !this.exact && !declared.hasGenericTypes()
				&& mappers.current()
					._serializationContext()
					.findKeySerializer(declared, null) instanceof KeyModule.JsonKeySerializer;
	}

	/**
	 * Check a key, and record a type hint if it needs one.
	 * @return whether the key is a string that is used unchanged as the property name
	 */
	boolean inspect(@Nullable Object key, Position map, int index, Inspection inspection) {
		if (key instanceof String && this.takesStrings) {
			return true;
		}
		if (key == null || !isKept(key, inspection.isReleasedForm())) {
			Position position = map.child(Position.Step.KEY, key, index);
			try {
				inspection.hint(position, this.mappers.keys().writeKey(key, this.declared));
			}
			catch (ValueRefusedException ex) {
				throw position.locate(ex);
			}
		}
		return false;
	}

	private boolean isKept(Object key, boolean releasedForm) {
		if ((this.exact || (this.writtenAsJson && !releasedForm)) && this.declared.hasRawClass(key.getClass())) {
			return true;
		}
		if (key instanceof Enum) {
			return (releasedForm ? this.releasedConstants : this.constants).computeIfAbsent(key,
					(constant) -> isReadBack(constant, releasedForm));
		}
		return isReadBack(key, releasedForm);
	}

	private boolean isReadBack(Object key, boolean releasedForm) {
		if (key instanceof Collection || key instanceof Map || key instanceof Calendar || key instanceof JsonNode) {
			// Report these keys as not restorable from the property name, so that they
			// always get a type hint. A trial round trip would prove nothing, because
			// their equals method ignores their class, ordering or time zone
			return false;
		}
		Object copy = this.mappers.copy(new LinkedHashMap<>(Map.of(key, 0)), this.singleton, releasedForm);
		Object read = (copy instanceof Map<?, ?> map) ? map.keySet().iterator().next() : null;
		return read != null && read.getClass() == key.getClass() && key.equals(read);
	}

}
