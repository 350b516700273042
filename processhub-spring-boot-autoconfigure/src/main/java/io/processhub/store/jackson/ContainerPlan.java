/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

/**
 * The plan for a collection or a map. It compares the {@link ContainerKind kind} of the
 * container with the kind that the declared type, or the initializer of the field, gives
 * it when it is read.
 */
final class ContainerPlan extends Plan {

	private final Class<?> declared;

	private final NameableClasses allowed;

	private final @Nullable ContainerKind readAs;

	private final Slot content;

	private final @Nullable KeyPlan keys;

	private final boolean mutable;

	private final boolean nameable;

	private final boolean hasOwnState;

	private final boolean hasOwnFields;

	ContainerPlan(Slot slot, Class<?> found, Plans plans) {
		JavaType type = slot.type();
		boolean map = Map.class.isAssignableFrom(found);
		Object empty = plans.mappers().readOrNull(map ? "{}" : "[]", type);
		this.declared = type.getRawClass();
		this.allowed = plans.mappers().allowed();
		this.readAs = (empty instanceof Map || empty instanceof Collection) ? ContainerKind.of(empty) : null;
		this.mutable = ContainerKind.isMutable(found);
		boolean subclass = ContainerKind.isSubclass(found);
		this.nameable = subclass && this.allowed.canName(found, this.declared)
				&& plans.mappers().readOrNull(map ? "{}" : "[]", plans.specialize(type, found)) != null;
		JavaType[] parameters = DataTypes.containerParameters(plans.mappers().current().getTypeFactory(),
				(this.nameable && !type.isContainerType()) ? plans.specialize(type, found) : type, map);
		this.content = plans.slot(parameters[map ? 1 : 0], slot.annotated());
		this.keys = map ? new KeyPlan(parameters[0], plans.mappers()) : null;
		boolean restoresFields = subclass || (type.hasRawClass(found) && !NameableClasses.isJdk(found)
				&& ContainerKind.standard(found.getName()) == null);
		List<Field> fields = restoresFields ? DataTypes.ownFields(found) : List.of();
		this.hasOwnFields = !fields.isEmpty();
		this.hasOwnState = fields.stream().anyMatch((field) -> !Modifier.isFinal(field.getModifiers()));
	}

	@Override
	void inspect(Object value, Position position, Inspection inspection) {
		inspect(value, position, inspection, null);
	}

	void inspect(Object value, Position position, Inspection inspection, @Nullable InitialContainer initial) {
		try {
			boolean filled = keepKind(value, position, inspection, initial);
			if (filled && initial != null && initial.ofProcess()) {
				inspection.filled(value);
			}
			if (this.hasOwnState || (this.hasOwnFields && !filled)) {
				inspection.doubt(value, position, Doubt.CONTAINER);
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
	 * Record what is needed to restore the kind of a container.
	 * @return whether the elements will be added to the initial container
	 */
	private boolean keepKind(Object value, Position position, Inspection inspection,
			@Nullable InitialContainer initial) {
		ContainerKind kind = ContainerKind.of(value);
		boolean likeInitial = initial != null && kind.isLike(initial.kind())
				&& Comparators.agrees(initial.kind().comparator(), value);
		boolean filled = initial != null && initial.alwaysFilled();
		if (filled ? likeInitial && readsElements(kind, value) : readsAs(kind, value)) {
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
	 * Return whether the declared type reads a container as the same kind.
	 */
	private boolean readsAs(ContainerKind kind, Object value) {
		ContainerKind read = this.readAs;
		if (read == null || kind.isLike(read)) {
			return read != null && kind.comparator() == read.comparator();
		}
		if (read.isOfEnums()) {
			return kind.isPlain() && !(value instanceof LinkedHashMap || value instanceof LinkedHashSet)
					&& isInOrdinalOrder(value);
		}
		return (kind == ContainerKind.LIST && read.type() == LinkedList.class)
				|| (kind.type() == LinkedList.class && this.declared == List.class);
	}

	/**
	 * Return whether the declared type reads all elements of a container in their order.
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

	private static boolean isInOrdinalOrder(Object container) {
		int last = -1;
		for (Object element : elements(container)) {
			if (!(element instanceof Enum<?> constant) || constant.ordinal() < last) {
				return false;
			}
			last = constant.ordinal();
		}
		return true;
	}

	private static Collection<?> elements(Object container) {
		return (container instanceof Map<?, ?> map) ? map.keySet() : (Collection<?>) container;
	}

	/**
	 * Return the hint for a kind, or {@code null} if no hint can restore it.
	 */
	private @Nullable String describe(ContainerKind kind, Object value) {
		String name = kind.type().getName();
		Comparator<?> comparator = kind.comparator();
		if (!this.declared.isAssignableFrom(kind.type())) {
			return null;
		}
		if (kind.isOfEnums()) {
			return name;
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
			if (entries instanceof IdentityHashMap && !(key instanceof Enum)) {
				throw new Doubt("its keys are compared by identity, and will be other objects",
						"Use a HashMap whose keys are ids")
					.refuse(entries, position, null);
			}
			if (!this.content.isExact()) {
				inspection.visit(this.content, entry.getValue(),
						position.child(named ? Position.Step.NAMED_ENTRY : Position.Step.ENTRY, key, index));
			}
			index++;
		}
	}

}
