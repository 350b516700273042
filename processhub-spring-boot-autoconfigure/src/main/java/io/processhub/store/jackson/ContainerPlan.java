/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

import io.processhub.value.ContainerProbes;
import io.processhub.value.ContainerViews;
import io.processhub.value.ContainerWrapper;
import io.processhub.value.StoredNames;

/**
 * The {@link Plan} for a collection or a map. It compares the {@link ContainerKind kind}
 * of the container with the kind that deserialization would produce, which depends on the
 * declared type or on the initializer of the field. If they differ, it records a type
 * hint.
 */
final class ContainerPlan extends Plan {

	private final Class<?> declared;

	private final NameableClasses allowed;

	private final @Nullable ContainerKind readAs;

	/**
	 * Deserializes an empty container of the declared type.
	 */
	private final Supplier<@Nullable Object> emptyContainers;

	private final TypeSlot content;

	private final @Nullable KeyPlan keys;

	private final boolean ofEnum;

	private final boolean mutable;

	/**
	 * Whether the class is a map or a set from a third-party library, whose special
	 * behavior would be lost if it were read back as a JDK container.
	 */
	private final boolean ofLibrary;

	private final boolean nameable;

	private final boolean hasOwnState;

	private final boolean hasOwnFields;

	/**
	 * The fields of a container that the application has implemented itself, except the
	 * one that presumably holds the elements. A difference in these fields does not prove
	 * a loss, because they may be derived from the elements, so the value is not refused.
	 */
	private final List<Field> unstoredFields;

	ContainerPlan(TypeSlot slot, Class<?> found, Plans plans) {
		JavaType type = slot.type();
		boolean map = Map.class.isAssignableFrom(found);
		this.emptyContainers = () -> plans.mappers().readOrNull(map ? "{}" : "[]", type);
		Object empty = this.emptyContainers.get();
		this.declared = type.getRawClass();
		this.allowed = plans.mappers().allowed();
		this.readAs = (empty instanceof Map || empty instanceof Collection) ? ContainerKind.of(empty) : null;
		this.mutable = ContainerKind.isMutable(found);
		boolean subclass = ContainerKind.isSubclass(found);
		this.ofLibrary = !NameableClasses.isJdk(found) && !List.class.isAssignableFrom(found) && this.mutable
				&& !found.isInstance(empty)
				&& Stream.of("org.hibernate.", "kotlin.").noneMatch(found.getName()::startsWith);
		this.nameable = subclass && this.allowed.canName(found, this.declared)
				&& plans.mappers().readOrNull(map ? "{}" : "[]", plans.specialize(type, found)) != null;
		JavaType[] parameters = DataTypes.containerParameters(plans.mappers().current().getTypeFactory(),
				(this.nameable && !type.isContainerType()) ? plans.specialize(type, found) : type, map);
		this.content = plans.slot(parameters[map ? 1 : 0], slot.annotated());
		this.ofEnum = parameters[0].getRawClass().isEnum();
		this.keys = map ? new KeyPlan(parameters[0], plans.mappers()) : null;
		boolean restoresFields = subclass || (type.hasRawClass(found) && !NameableClasses.isJdk(found)
				&& ContainerKind.standard(found.getName()) == null);
		List<Field> fields = restoresFields ? DataTypes.ownFields(found) : List.of();
		this.hasOwnFields = !fields.isEmpty();
		this.hasOwnState = fields.stream().anyMatch((field) -> !Modifier.isFinal(field.getModifiers()));
		boolean custom = !subclass && this.allowed.canName(found, Object.class)
				&& ContainerKind.standard(found.getName()) == null;
		this.unstoredFields = custom ? withoutBackingField(DataTypes.ownFields(found)) : List.of();
	}

	private static List<Field> withoutBackingField(List<Field> fields) {
		List<Field> others = new ArrayList<>(fields);
		fields.stream()
			.filter((field) -> field.getType().isArray() || Collection.class.isAssignableFrom(field.getType())
					|| Map.class.isAssignableFrom(field.getType()))
			.findFirst()
			.ifPresent(others::remove);
		return others;
	}

	@Override
	void inspect(Object value, Position position, Inspection inspection) {
		inspect(value, position, inspection, null);
	}

	void inspect(Object value, Position position, Inspection inspection, @Nullable InitialContainer initial) {
		try {
			ContainerKind kind = kindOf(value, position, inspection);
			boolean filled = keepKind(kind, value, position, inspection, initial);
			if (kind.type() == IdentityHashMap.class) {
				checkIdentities(value, position, inspection);
			}
			if (filled && initial != null && initial.ofProcess()) {
				inspection.filled(value);
			}
			if (this.hasOwnState || (this.hasOwnFields && !filled)) {
				inspection.doubt(value, position, Doubt.CONTAINER);
			}
			if (losesFields(value, filled)) {
				inspection.warnings().onlyElements(value, position);
			}
			if (value instanceof Map<?, ?> map) {
				visitEntries(map, position, inspection);
			}
			else {
				visitElements((Collection<?>) value, position, inspection);
			}
		}
		catch (RuntimeException ex) {
			throw ex.getClass().getName().endsWith(".LazyInitializationException")
					? Doubt.LAZY.refuse(value, position, ex) : ex;
		}
	}

	/**
	 * Return whether a field that is not stored has a value.
	 * @param filled whether the initializer of a field creates the container, and so
	 * restores its final fields
	 */
	private boolean losesFields(Object value, boolean filled) {
		for (Field field : this.unstoredFields) {
			if (!(filled && Modifier.isFinal(field.getModifiers())) && DataTypes.isSet(field, value)) {
				return true;
			}
		}
		return false;
	}

	private ContainerKind kindOf(Object value, Position position, Inspection inspection) {
		ContainerKind kind = ContainerKind.of(value);
		Comparator<?> order = kind.comparator();
		if (order != null && ContainerViews.hasFixedOrder(value) && !SortedSet.class.isAssignableFrom(this.declared)
				&& Comparators.name(order, this.allowed) == null) {
			inspection.warnings().withoutComparator(position);
			return (value instanceof Map) ? ContainerKind.MAP : ContainerKind.SET;
		}
		return kind;
	}

	private static void checkIdentities(Object value, Position position, Inspection inspection) {
		Collection<?> keys = ContainerViews.keysOf(value);
		if (new HashSet<>(keys).size() < keys.size()) {
			throw new Doubt("it has keys that are equal but not identical", "Use a HashMap whose keys are ids")
				.refuse(value, position, null);
		}
		if (!keys.stream().allMatch(Enum.class::isInstance)) {
			inspection.warnings().identities(position);
		}
	}

	/**
	 * Record a type hint if the container would otherwise be read back with another
	 * class, comparator, capacity or wrapper (its {@link ContainerKind}).
	 * @return whether deserialization will add the elements to the container that the
	 * field's initializer creates
	 */
	private boolean keepKind(ContainerKind kind, Object value, Position position, Inspection inspection,
			@Nullable InitialContainer initial) {
		boolean likeInitial = initial != null && kind.isLike(initial.kind())
				&& Comparators.agrees(initial.kind().comparator(), value);
		boolean filled = initial != null && initial.alwaysFilled();
		if (this.ofLibrary && kind.isPlain() && !filled) {
			if (initial != null && initial.ofProcess()) {
				inspection.hint(position, TypeHints.FILL);
				return true;
			}
			inspection.warnings().replacedByPlain(value, position);
		}
		if (filled && likeInitial && isTruncatedByDeclaredClass(value)) {
			inspection.hint(position, TypeHints.FILL);
			return true;
		}
		if (filled ? likeInitial && readsElements(kind, value) : readsAs(kind)) {
			return filled;
		}
		String hint = describe(kind, value);
		if (hint == null && likeInitial) {
			inspection.hint(position, TypeHints.FILL);
			return true;
		}
		if (hint == null) {
			hint = describe(kind.withoutSubclass(), value);
			inspection.doubt(value, position,
					(hint == null && kind.comparator() != null) ? Doubt.COMPARATOR : Doubt.CONTAINER);
		}
		inspection.hint(position, hint);
		return filled && likeInitial;
	}

	/**
	 * Return whether deserializing the declared type produces a container of the given
	 * kind.
	 */
	private boolean readsAs(ContainerKind kind) {
		ContainerKind read = this.readAs;
		return read != null && kind.isLike(read) && kind.comparator() == read.comparator();
	}

	/**
	 * Return whether deserializing the declared type preserves all elements of a
	 * container and their order.
	 */
	private boolean readsElements(ContainerKind kind, Object value) {
		ContainerKind read = this.readAs;
		if (read == null || read.isOfEnums()) {
			return read != null && isInOrdinalOrder(value);
		}
		boolean keepsAll = read == ContainerKind.LIST || read.type() == LinkedList.class
				|| read.type() == ArrayDeque.class || read == ContainerKind.MAP;
		return (keepsAll && kind.type() != IdentityHashMap.class) || (kind.comparator() == null
				&& (read == ContainerKind.SET || read.isLike(kind) || read.isLike(kind.withoutSubclass())));
	}

	/**
	 * Return whether deserializing the declared type would evict elements, because a new
	 * instance of a bounded class has its default capacity.
	 */
	@SuppressWarnings("unchecked")
	private boolean isTruncatedByDeclaredClass(Object value) {
		if (this.readAs == null || NameableClasses.isJdk(this.declared)) {
			return false;
		}
		Object copy = this.emptyContainers.get();
		try {
			if (copy instanceof Map<?, ?> map) {
				((Map<Object, Object>) map).putAll((Map<?, ?>) value);
			}
			else if (copy instanceof Collection<?> collection) {
				((Collection<Object>) collection).addAll((Collection<?>) value);
			}
		}
		catch (RuntimeException ex) {
			// Jackson does not fill this class, but passes the elements to a creator
			return false;
		}
		return copy != null && ContainerViews.keysOf(copy).size() < ContainerViews.keysOf(value).size();
	}

	private static boolean isInOrdinalOrder(Object container) {
		int last = -1;
		for (Object element : ContainerViews.keysOf(container)) {
			if (!(element instanceof Enum<?> constant) || constant.ordinal() < last) {
				return false;
			}
			last = constant.ordinal();
		}
		return true;
	}

	/**
	 * Return the text of the type hint that restores a container of the given kind, or
	 * {@code null} if no hint can.
	 */
	private @Nullable String describe(ContainerKind kind, Object value) {
		String inner = this.declared.isAssignableFrom(kind.outerType()) ? describeInner(kind, value) : null;
		return (inner == null || kind.wrappers().isEmpty()) ? inner
				: kind.wrappers()
					.stream()
					.map(ContainerWrapper::name)
					.collect(Collectors.joining(" ", "", " " + inner));
	}

	private @Nullable String describeInner(ContainerKind kind, Object value) {
		String name = kind.type().getName();
		Comparator<?> comparator = kind.comparator();
		if (kind.isOfEnums()) {
			return (this.ofEnum || !ContainerViews.keysOf(value).isEmpty()) ? name : describeEmpty(name, value);
		}
		if (!kind.isStandard()) {
			return (this.nameable && kind.type() == value.getClass() && comparator == null) ? name : null;
		}
		if (comparator != null) {
			String order = Comparators.name(comparator, this.allowed);
			return (order != null) ? name + " " + order : null;
		}
		return (kind.capacity() > 0) ? name + " " + kind.capacity() : name;
	}

	/**
	 * Return the type hint for an empty {@code EnumSet} or {@code EnumMap}. The hint
	 * includes the enum class, because neither an element nor the declared type reveals
	 * it.
	 * @return the hint, or {@code null} if the enum is not on the allow list
	 */
	private @Nullable String describeEmpty(String name, Object value) {
		Class<?> type = ContainerProbes.enumTypeOf(value);
		return this.allowed.canName(type, Object.class) ? name + " " + StoredNames.of(type) : null;
	}

	private void visitElements(Collection<?> elements, Position position, Inspection inspection) {
		if (elements.isEmpty()) {
			return;
		}
		if (this.mutable) {
			inspection.enter(elements, position);
		}
		if (!this.content.isExact()) {
			int index = 0;
			for (Object element : elements) {
				inspection.visit(this.content, element, position.element(index++));
			}
		}
	}

	private void visitEntries(Map<?, ?> entries, Position position, Inspection inspection) {
		KeyPlan keys = Objects.requireNonNull(this.keys);
		if (entries.isEmpty()) {
			return;
		}
		if (this.mutable) {
			inspection.enter(entries, position);
		}
		int index = 0;
		for (Map.Entry<?, ?> entry : entries.entrySet()) {
			Object key = entry.getKey();
			boolean named = keys.inspect(key, position, index, inspection);
			if (!this.content.isExact()) {
				inspection.visit(this.content, entry.getValue(),
						position.child(named ? Position.Step.NAMED_ENTRY : Position.Step.ENTRY, key, index));
			}
			index++;
		}
	}

}
