/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

import io.processhub.value.ContainerViews;
import io.processhub.value.SortedContainers;
import io.processhub.value.ValueRefusedException;

/**
 * Compares a value with its deserialized copy, and refuses the value at the first part
 * that differs.
 */
final class ReadBackComparison {

	private final Plans plans;

	private final Inspection inspection;

	private final Map<Object, Object> compared = new IdentityHashMap<>();

	/**
	 * The names that {@code @JsonIgnoreProperties} lists on the property whose value is
	 * being compared. The properties of that value with these names, typically back
	 * references, are not compared.
	 */
	private Set<String> ignored = Set.of();

	ReadBackComparison(Plans plans, Inspection inspection) {
		this.plans = plans;
		this.inspection = inspection;
	}

	/**
	 * Compare a part of the value with the corresponding part of the copy.
	 * @param outer provides the reason and remedy for the exception, unless the
	 * inspection has recorded a {@link Doubt} for this part itself
	 * @throws ValueRefusedException if the two differ
	 */
	void compare(@Nullable Object value, @Nullable Object read, Position position, Doubt outer) {
		if (value == read || (value != null && read != null && this.compared.put(value, read) == read)) {
			return;
		}
		Doubt own = (value != null) ? this.inspection.doubtAbout(value) : null;
		Doubt doubt = (own != null) ? own : outer;
		boolean same = false;
		try {
			same = value != null && read != null && isSame(value, read, position, doubt, own != null);
		}
		finally {
			if (!same) {
				this.compared.remove(value);
			}
		}
		if (!same) {
			throw doubt.refuse(value, position, null);
		}
	}

	private boolean isSame(Object value, Object read, Position position, Doubt doubt, boolean doubted) {
		if (value instanceof Map<?, ?> map && read instanceof Map<?, ?> other) {
			return hasSameKind(map, other, position, doubt) && hasSameEntries(map, other, position, doubt);
		}
		if (value instanceof Collection<?> elements && read instanceof Collection<?> other) {
			return hasSameKind(elements, other, position, doubt) && hasSameElements(elements, other, position, doubt);
		}
		if (value.getClass() != read.getClass()) {
			return (doubted || NameableClasses.isJdk(value.getClass())) && value.equals(read)
					&& !(doubt == Doubt.UNNAMED && losesFieldsOfSubclass(value, read));
		}
		if (value instanceof Object[] elements) {
			return hasSameElements(Arrays.asList(elements), Arrays.asList((Object[]) read), position, doubt);
		}
		if (value instanceof Optional || value instanceof AtomicReference) {
			compare(DataTypes.content(value), DataTypes.content(read), position, doubt);
			return true;
		}
		Surrogate surrogate = Surrogate.of(value.getClass());
		if (surrogate != null) {
			compare(surrogate.writer().apply(value), surrogate.writer().apply(read), position, doubt);
			return true;
		}
		return NameableClasses.isJdk(value.getClass()) ? isSameJdkObject(value, read)
				: isSameObject(value, read, position, doubt);
	}

	/**
	 * Return whether the copy is of a superclass that lacks a field with a value. An
	 * inherited {@code equals} method does not compare such a field.
	 */
	private static boolean losesFieldsOfSubclass(Object value, Object read) {
		return read.getClass().isInstance(value) && DataTypes.ownFields(value.getClass())
			.stream()
			.anyMatch((field) -> !field.getDeclaringClass().isInstance(read) && DataTypes.isSet(field, value));
	}

	private boolean isSameJdkObject(Object value, Object read) {
		Class<?> type = value.getClass();
		if (DataTypes.hasEquals(type) || type.isArray()) {
			return Objects.deepEquals(value, read);
		}
		if (value instanceof Pattern pattern && pattern.flags() != ((Pattern) read).flags()) {
			return false;
		}
		return type == Object.class || value instanceof Lock || value instanceof ReadWriteLock
				|| value instanceof StampedLock
				|| (DataTypes.hasDedicatedSerializer(typeOf(value)) && hasSameJson(value, read));
	}

	private boolean isSameObject(Object value, Object read, Position position, Doubt doubt) {
		Class<?> type = value.getClass();
		boolean fromModule = !this.inspection.isReleasedForm() && this.plans.mappers().modules().handles(type);
		BeanShape shape = (fromModule || value instanceof JsonNode) ? null : this.plans.shape(typeOf(value));
		if (shape != null) {
			Set<String> outer = this.ignored;
			try {
				for (BeanShape.Property property : shape.properties()) {
					String name = property.writer().getName();
					JsonIgnoreProperties ignoring = property.writer().getAnnotation(JsonIgnoreProperties.class);
					this.ignored = (ignoring != null) ? Set.copyOf(List.of(ignoring.value())) : Set.of();
					if (outer.contains(name)) {
						warnIfLost(property.get(value), property.get(read), position.property(name));
					}
					else if (!shape.isIgnored(property) || this.inspection.ignored().isKept(value, name)) {
						compare(property.get(value), property.get(read), position.property(name), doubt);
					}
				}
			}
			finally {
				this.ignored = outer;
			}
			compareFields(shape.shadowed(), value, read, position, doubt);
			return true;
		}
		boolean hasEquals = DataTypes.hasEquals(type);
		if (hasEquals ? value.equals(read) : !fromModule && hasSameJson(value, read)) {
			return true;
		}
		compareFields(DataTypes.ownFields(type), value, read, position, doubt);
		return !(value instanceof Enum);
	}

	private void warnIfLost(@Nullable Object value, @Nullable Object read, Position position) {
		if (value != null && (read == null || (ObjectUtils.isEmpty(read) && mayHaveContent(value)))) {
			this.inspection.warnings().leftOut(position, "the enclosing property ignores it");
		}
	}

	private static boolean mayHaveContent(Object value) {
		return IgnoredParts.isUnloaded(value) || !ObjectUtils.isEmpty(value);
	}

	private void compareFields(List<Field> fields, Object value, Object read, Position position, Doubt doubt) {
		for (Field field : fields) {
			compare(ReflectionUtils.getField(field, value), ReflectionUtils.getField(field, read),
					position.property(field.getName()), doubt);
		}
	}

	private JavaType typeOf(Object value) {
		return this.plans.mappers().current().constructType(value.getClass());
	}

	private boolean hasSameJson(Object value, Object read) {
		JsonMapper mapper = this.plans.mappers().current();
		try {
			return Arrays.equals(mapper.writeValueAsBytes(value), mapper.writeValueAsBytes(read));
		}
		catch (JacksonException ex) {
			return false;
		}
	}

	private boolean hasSameKind(Object value, Object read, Position position, Doubt doubt) {
		if (ContainerKind.isSubclass(value.getClass()) && !hasSameFields(value, read, position, doubt)) {
			return false;
		}
		ContainerKind kind = ContainerKind.of(value);
		if (this.inspection.isFilled(value) || kind.isPlain() || kind.is(LinkedList.class)
				|| (ContainerViews.hasFixedOrder(value) && ContainerKind.of(read).isPlain())) {
			return true;
		}
		Comparator<?> order = SortedContainers.comparatorOf(read);
		if (!Comparators.areAlike(kind.comparator(), order) || !Comparators.agrees(order, value)) {
			return false;
		}
		if (value instanceof Queue && !NameableClasses.isJdk(value.getClass())
				&& !ContainerKind.isSubclass(value.getClass()) && !kind.isLike(ContainerKind.of(read))) {
			// Refuse a third-party queue that is read back as another kind, because it
			// would lose its special behavior, such as a capacity
			return false;
		}
		if (!kind.isLike(ContainerKind.of(read)) && !kind.isOfEnums()) {
			this.inspection.warnings().replaced(value, read, position);
		}
		return true;
	}

	private boolean hasSameFields(Object value, Object read, Position position, Doubt doubt) {
		List<Field> fields = DataTypes.ownFields(value.getClass())
			.stream()
			.filter((field) -> !(this.inspection.isFilled(value) && Modifier.isFinal(field.getModifiers())))
			.toList();
		if (value.getClass() == read.getClass()) {
			compareFields(fields, value, read, position, doubt);
			return true;
		}
		return fields.stream().noneMatch((field) -> DataTypes.isSet(field, value));
	}

	private boolean hasSameElements(Collection<?> elements, Collection<?> read, Position position, Doubt doubt) {
		if (elements.size() != read.size()) {
			return false;
		}
		Class<?> inner = ContainerKind.of(elements).type();
		if (Stream.of(Set.class, Map.class, PriorityQueue.class, PriorityBlockingQueue.class)
			.anyMatch((unordered) -> unordered.isInstance(elements) || unordered.isAssignableFrom(inner))) {
			List<Part> parts = new ArrayList<>();
			elements.forEach((element) -> parts.add(new Part(element, null, position.element(parts.size()))));
			return hasSameParts(parts, read.stream().map((element) -> new Part(element, null, position)).toList(),
					doubt);
		}
		Iterator<?> others = read.iterator();
		int index = 0;
		for (Object element : elements) {
			compare(element, others.next(), position.element(index++), doubt);
		}
		return true;
	}

	private boolean hasSameEntries(Map<?, ?> entries, Map<?, ?> read, Position position, Doubt doubt) {
		if (entries.size() != read.size()) {
			return false;
		}
		return hasSameParts(partsOf(entries, position), partsOf(read, position), doubt);
	}

	private static List<Part> partsOf(Map<?, ?> map, Position position) {
		List<Part> parts = new ArrayList<>();
		map.forEach((key, value) -> parts
			.add(new Part(key, value, position.child(Position.Step.ENTRY, key, parts.size()))));
		return parts;
	}

	/**
	 * Compare the elements or entries of two containers regardless of their order. If
	 * exactly one deserialized entry has a key equal to that of an original entry, the
	 * two are compared. The remaining entries are paired by an {@link ElementMatcher}.
	 */
	private boolean hasSameParts(List<Part> parts, List<Part> copies, Doubt doubt) {
		Map<@Nullable Object, List<Part>> byKey = new LinkedHashMap<>();
		copies.forEach((copy) -> byKey.computeIfAbsent(copy.key(), (key) -> new ArrayList<>(1)).add(copy));
		List<Part> unequal = new ArrayList<>();
		for (Part part : parts) {
			List<Part> equal = byKey.get(part.key());
			if (equal != null && equal.size() == 1) {
				compareParts(part, equal.remove(0), doubt);
			}
			else {
				unequal.add(part);
			}
		}
		ElementMatcher<Part> counterparts = new ElementMatcher<>(byKey.values().stream().flatMap(List::stream).toList(),
				(part, copy) -> compareParts(part, copy, doubt), doubt);
		return unequal.stream().allMatch(counterparts::pair);
	}

	private void compareParts(Part part, Part copy, Doubt doubt) {
		compare(part.key(), copy.key(), part.position(), doubt);
		compare(part.value(), copy.value(), part.position(), doubt);
	}

	/**
	 * An entry of a map, or an element of a collection. An element is held in
	 * {@code key}, and has no {@code value}.
	 */
	private record Part(@Nullable Object key, @Nullable Object value, Position position) {

	}

}
