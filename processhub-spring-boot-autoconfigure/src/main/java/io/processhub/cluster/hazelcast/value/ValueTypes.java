/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.io.Serializable;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.AbstractMap;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

import io.processhub.ProcessReference;
import io.processhub.cluster.hazelcast.value.InstanceSerialization.Serializer;
import io.processhub.value.SortedContainers;

/**
 * Decides once per class how its objects are written.
 */
final class ValueTypes {

	private static final Set<Class<?>> SCALARS = Set.of(UUID.class, Class.class, Date.class, BigInteger.class,
			BigDecimal.class, LocalDate.class, LocalTime.class, LocalDateTime.class, OffsetDateTime.class);

	/**
	 * Serializable value classes of libraries that are written by their fields, so that
	 * they need not be allowed for Java deserialization.
	 */
	private static final List<String> LIBRARY_VALUES = List.of("kotlin.", "org.springframework.data.domain.",
			"org.springframework.data.geo.", "org.springframework.data.jpa.domain.JpaSort");

	private static final List<Class<?>> MUTABLE = List.of(Date.class, Calendar.class, BitSet.class, Appendable.class);

	private final InstanceSerialization serialization;

	private final AllowedClasses allowed;

	private final Map<Class<?>, ValueType> types = new ConcurrentHashMap<>();

	ValueTypes(InstanceSerialization serialization, AllowedClasses allowed) {
		this.serialization = serialization;
		this.allowed = allowed;
	}

	ValueType of(Class<?> type) {
		ValueType known = this.types.get(type);
		return (known != null) ? known : this.types.computeIfAbsent(type, this::analyze);
	}

	/**
	 * Return whether a received object of a class may be created by setting its fields.
	 * This is allowed for every class that a node of this or an earlier release sends
	 * field by field.
	 */
	boolean mayBeCreatedFromParts(Class<?> type) {
		return type.isRecord() || !Serializable.class.isAssignableFrom(type) || isLibraryValue(type)
				|| this.allowed.isListed(type.getName()) || of(type).form() == Form.PARTS;
	}

	private ValueType analyze(Class<?> type) {
		Serializer serializer = this.serialization.serializerOf(type);
		boolean handle = Proxy.isProxyClass(type) || ProcessReference.class.isAssignableFrom(type);
		boolean byFields = type.isRecord() || (ClassTraits.hasOnlyOwnFields(type) && !ClassTraits.hasJavaHooks(type));
		return new ValueType(form(type, serializer, byFields), serializer, isMutable(type), handle, byFields);
	}

	private Form form(Class<?> type, Serializer serializer, boolean byFields) {
		Form structural = structuralForm(type);
		if (structural != null) {
			return structural;
		}
		if (serializer == Serializer.CONFIGURED && !type.isHidden()) {
			return Form.CONFIGURED;
		}
		Form builtIn = builtInForm(type);
		if (builtIn != null) {
			return builtIn;
		}
		boolean compact = serializer == Serializer.COMPACT;
		if (!compact && this.allowed.isSerializable(type)) {
			return Form.JAVA;
		}
		if (ValueAdapter.of(type) != null) {
			return Form.ADAPTED;
		}
		boolean collection = isListSetOrMap(type);
		boolean permitted = compact ? !(collection && ClassTraits.hasTransientFields(type))
				: byFields && this.allowed.isListed(type.getName());
		if (type.isRecord() || ((permitted || isLibraryValue(type)) && ClassTraits.hasOnlyOwnFields(type))) {
			return Form.PARTS;
		}
		if (collection) {
			return SortedContainers.isSorted(type) ? Form.SORTED_VIEW : Form.LIBRARY_COLLECTION;
		}
		return (serializer == Serializer.BUILT_IN) ? Form.CONFIGURED : Form.REFUSED;
	}

	private static @Nullable Form structuralForm(Class<?> type) {
		if (Enum.class.isAssignableFrom(type)) {
			return Form.ENUM;
		}
		if (Object[].class.isAssignableFrom(type)) {
			return Form.ARRAY;
		}
		if (JdkContainers.contains(type)) {
			return Form.CONTAINER;
		}
		if (PlainCollections.contains(type)) {
			return Form.PLAIN_COLLECTION;
		}
		if (SortedContainers.isSorted(type) && PlainCollections.isView(type)) {
			return Form.SORTED_VIEW;
		}
		if (Map.Entry.class.isAssignableFrom(type) && !ClassParts.isOfApplication(type)
				&& type != AbstractMap.SimpleEntry.class) {
			return Form.ENTRY;
		}
		return (type == Optional.class) ? Form.OPTIONAL : null;
	}

	private static @Nullable Form builtInForm(Class<?> type) {
		if (type == String.class) {
			return Form.STRING;
		}
		if (ClassUtils.isPrimitiveWrapper(type) || type.isArray() || SCALARS.contains(type)) {
			return Form.SCALAR;
		}
		return TextValues.contains(type) ? Form.TEXT : JsonTrees.isNode(type) ? Form.JSON_TREE : null;
	}

	private static boolean isLibraryValue(Class<?> type) {
		return LIBRARY_VALUES.stream().anyMatch(type.getName()::startsWith);
	}

	static boolean isListSetOrMap(Class<?> type) {
		return List.class.isAssignableFrom(type) || Set.class.isAssignableFrom(type)
				|| Map.class.isAssignableFrom(type);
	}

	private static boolean isMutable(Class<?> type) {
		if (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
			return type.getName().startsWith("java.") && type.getEnclosingClass() == null;
		}
		return type.isArray() || type.getName().startsWith("java.util.concurrent.atomic.")
				|| MUTABLE.stream().anyMatch((each) -> each.isAssignableFrom(type))
				|| (!Enum.class.isAssignableFrom(type) && ClassTraits.hasMutableFields(type));
	}

}
