/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

import com.hazelcast.shaded.org.objenesis.ObjenesisStd;
import com.hazelcast.shaded.org.objenesis.instantiator.ObjectInstantiator;
import org.jspecify.annotations.Nullable;

import org.springframework.util.function.SingletonSupplier;

import io.processhub.value.FieldNames;
import io.processhub.value.Singletons;

/**
 * The serialized parts of a class: the components of a record, or the fields of any other
 * class. The parts of sender and receiver are matched by name, so parts may be added,
 * removed and reordered.
 */
abstract sealed class ClassParts {

	private final Class<?> type;

	private final List<Part> parts;

	private final Map<String, Integer> indexes = new HashMap<>();

	private ClassParts(Class<?> type, List<Part> parts) {
		this.type = type;
		this.parts = parts;
		for (int i = 0; i < parts.size(); i++) {
			for (String name : parts.get(i).names()) {
				this.indexes.putIfAbsent(name, i);
			}
		}
	}

	static ClassParts of(Class<?> type) {
		return type.isRecord() ? new OfRecord(type) : new OfFields(type);
	}

	/**
	 * Return whether a class belongs to the application or a library, rather than to the
	 * JDK. The codec cannot access the fields of JDK classes by reflection.
	 */
	static boolean isOfApplication(Class<?> type) {
		return type.getClassLoader() != null && type.getClassLoader() != ClassLoader.getPlatformClassLoader();
	}

	Class<?> type() {
		return this.type;
	}

	List<Part> parts() {
		return this.parts;
	}

	/**
	 * Return the index of the first field or record component with the given name that
	 * has not been received yet. A name occurs twice if a field shadows an inherited one.
	 * The field of the subclass then comes first.
	 * @param received for each index, whether its value has been received
	 * @return the index, or -1 if none with that name is left
	 */
	int indexOf(String name, boolean[] received) {
		for (int i = this.indexes.getOrDefault(name, received.length); i < received.length; i++) {
			if (!received[i] && this.parts.get(i).names().contains(name)) {
				return i;
			}
		}
		return -1;
	}

	/**
	 * Create an object from the values of its fields or record components.
	 * @param values the values by index, with {@code null} for those that were not
	 * received
	 * @param received tests by index whether a value was received
	 */
	abstract Object create(@Nullable Object[] values, IntPredicate received);

	/**
	 * Read the value of a field or record component, and convert it to the type that is
	 * declared on this node.
	 * @param value supplies the received value
	 */
	@Nullable Object fit(int index, Supplier<@Nullable Object> value) {
		Part part = this.parts.get(index);
		try {
			return ReceivedValueConverter.fit(value.get(), part.type());
		}
		catch (ReceivedValueConverter.MismatchException ex) {
			throw new UnreadableValueException("%s '%s' of %s is of type %s on this node, but %s was received"
				.formatted(this.type.isRecord() ? "component" : "field", part.name(), this.type.getName(),
						part.type().getTypeName(), ex.getMessage()),
					ex);
		}
	}

	private UnreadableValueException refused(Throwable cause, IntPredicate received) {
		List<String> missing = new ArrayList<>();
		for (int i = 0; i < this.parts.size(); i++) {
			if (!received.test(i)) {
				missing.add(this.parts.get(i).name());
			}
		}
		Throwable reason = (cause instanceof InvocationTargetException && cause.getCause() != null) ? cause.getCause()
				: cause;
		return new UnreadableValueException(
				"cannot create %s%s: %s".formatted(this.type.getName(),
						missing.isEmpty() ? "" : " without " + missing + ", which the sender does not have", reason),
				cause);
	}

	/**
	 * A record component or a field.
	 *
	 * @param names the names under which the part is received, beginning with the one
	 * that is sent
	 * @param type the generic type of the part
	 * @param field the field, or {@code null} for a record component
	 * @param accessor the accessor of a record component, or {@code null} for a field
	 */
	record Part(List<String> names, Type type, @Nullable Field field, @Nullable Method accessor) {

		String name() {
			return this.names.get(0);
		}

		@Nullable Object of(Object owner) {
			try {
				return (this.accessor != null) ? this.accessor.invoke(owner)
						: (this.field != null) ? this.field.get(owner) : null;
			}
			catch (ReflectiveOperationException ex) {
				throw new IllegalArgumentException("Cannot read '" + name() + "'", ex);
			}
		}

	}

	private static final class OfRecord extends ClassParts {

		private final Constructor<?> constructor;

		private OfRecord(Class<?> type) {
			super(type, Arrays.stream(type.getRecordComponents()).map(OfRecord::part).toList());
			this.constructor = constructor(type);
		}

		private static Constructor<?> constructor(Class<?> type) {
			Class<?>[] types = Arrays.stream(type.getRecordComponents())
				.map(RecordComponent::getType)
				.toArray(Class<?>[]::new);
			try {
				Constructor<?> constructor = type.getDeclaredConstructor(types);
				constructor.setAccessible(true);
				return constructor;
			}
			catch (NoSuchMethodException ex) {
				throw new IllegalStateException("Every record has this constructor", ex);
			}
		}

		private static Part part(RecordComponent component) {
			Method accessor = component.getAccessor();
			accessor.setAccessible(true);
			return new Part(FieldNames.all(component.getDeclaringRecord(), component.getName()),
					component.getGenericType(), null, accessor);
		}

		@Override
		Object create(@Nullable Object[] values, IntPredicate received) {
			try {
				return this.constructor.newInstance(values);
			}
			catch (ReflectiveOperationException | IllegalArgumentException ex) {
				throw super.refused(ex, received);
			}
		}

	}

	/**
	 * The parts of a class that is not a record. Fields that were not received keep the
	 * values that the no-argument constructor assigns, if there is one.
	 */
	private static final class OfFields extends ClassParts {

		/**
		 * The singleton instance, if the class is a Kotlin {@code object}.
		 */
		private final @Nullable Object singleton;

		private final @Nullable KotlinDefaults defaults;

		private final @Nullable Constructor<?> constructor;

		/**
		 * Creates objects without calling a constructor. Hazelcast's shared cache of
		 * instantiators is not used, because it is keyed by class name and would confuse
		 * the classes of two class loaders, as after a restart by DevTools.
		 */
		private final Supplier<ObjectInstantiator<?>> allocator;

		private OfFields(Class<?> type) {
			super(type, fields(type));
			this.allocator = SingletonSupplier.of(() -> new ObjenesisStd(false).getInstantiatorOf(type));
			this.constructor = Arrays.stream(type.getDeclaredConstructors())
				.filter((each) -> each.getParameterCount() == 0 && each.trySetAccessible())
				.findFirst()
				.orElse(null);
			this.singleton = super.parts.isEmpty() ? Singletons.instanceOf(type) : null;
			this.defaults = KotlinDefaults.of(type, super.parts);
		}

		private Object instantiate() {
			try {
				return (this.constructor != null) ? this.constructor.newInstance() : this.allocator.get().newInstance();
			}
			catch (ReflectiveOperationException ex) {
				// The no-argument constructor has failed, as one that exists only for a
				// framework may do. Create the object without calling a constructor.
				return this.allocator.get().newInstance();
			}
		}

		private static List<Part> fields(Class<?> type) {
			if (type.isInterface() || type.isEnum() || !isOfApplication(type)) {
				throw new UnreadableValueException(type.getName() + " is not made by its fields", null);
			}
			List<Part> parts = new ArrayList<>();
			for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
				for (Field field : each.getDeclaredFields()) {
					if (!Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())) {
						field.setAccessible(true);
						parts.add(new Part(FieldNames.all(field), field.getGenericType(), field, null));
					}
				}
			}
			return parts;
		}

		@Override
		Object create(@Nullable Object[] values, IntPredicate received) {
			if (this.singleton != null) {
				return this.singleton;
			}
			try {
				int given = (this.defaults != null) ? this.defaults.needed(received) : 0;
				Object made = (this.defaults != null && given > 0) ? this.defaults.create(values, received)
						: instantiate();
				for (int i = given; i < values.length; i++) {
					Field field = super.parts.get(i).field();
					if (field != null && received.test(i)) {
						field.set(made, values[i]);
					}
				}
				return made;
			}
			catch (ReflectiveOperationException | IllegalArgumentException ex) {
				throw super.refused(ex, received);
			}
		}

	}

}
