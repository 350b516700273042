/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

import io.processhub.annotation.ProcessState;
import io.processhub.process.HandoverAware;
import io.processhub.state.StateAccess;
import io.processhub.store.NamedValues;
import io.processhub.supervisor.handler.MessageTypes;
import io.processhub.value.FieldNames;
import io.processhub.value.SortedContainers;

/**
 * {@link StateAccess} that captures and restores the {@link ProcessState} fields of a
 * process class.
 */
final class StateFields implements StateAccess {

	private static final Log logger = LogFactory.getLog(StateFields.class);

	private static final String ALIAS = "com.fasterxml.jackson.annotation.JsonAlias";

	private final Class<?> userClass;

	/**
	 * The fields by the names under which they are written.
	 */
	private final Map<String, Field> fields;

	private final UnknownFields unknown;

	/**
	 * Maps the other names under which a field is read to the name that is written.
	 */
	private final Map<String, String> aliases = new HashMap<>();

	/**
	 * The classes of the collections and maps, and of their comparators, that the state
	 * fields hold in a new instance. If a field still holds the same classes when its
	 * state is captured, the state can be restored by filling the new instance's
	 * collection or map instead of replacing it.
	 */
	private final Set<InitialClasses> initialContainers = ConcurrentHashMap.newKeySet();

	private final InitialComparators initialComparators = new InitialComparators();

	private final Set<Field> reportedAsTruncated = ConcurrentHashMap.newKeySet();

	private StateFields(Class<?> userClass, Map<String, Field> fields, List<String> dropped) {
		this.userClass = userClass;
		this.fields = fields;
		this.unknown = new UnknownFields(userClass, dropped);
		fields.forEach((name, field) -> {
			for (String alias : MergedAnnotations.from(field)
				.get(ALIAS)
				.getValue(MergedAnnotation.VALUE, String[].class)
				.orElse(new String[0])) {
				this.aliases.put(alias, name);
			}
			FieldNames.all(field).forEach((alias) -> this.aliases.put(alias, name));
		});
		this.aliases.keySet().removeAll(fields.keySet());
	}

	/**
	 * Find and validate the state fields of a process class.
	 * @return the fields, or {@code null} if the class neither has nor drops any
	 */
	static @Nullable StateFields of(Class<?> userClass, String beanName, String hub, String... dropped) {
		Map<String, Field> fields = new LinkedHashMap<>();
		for (Field field : annotatedFields(userClass)) {
			Problem problem = problem(field, userClass);
			problem = (problem != null) ? problem : nameProblem(field, fields.values(), List.of(dropped));
			if (problem != null) {
				throw new HubConfigurationException(hub,
						"The @ProcessState field '%s' of the @HubProcess bean '%s' %s.".formatted(field.getName(),
								beanName, problem.what()),
						"%s in %s.".formatted(problem.action(), field.getDeclaringClass().getName()));
			}
			field.setAccessible(true);
			fields.put(FieldNames.all(field).get(0), field);
		}
		if (dropped.length > 0 && HandoverAware.class.isAssignableFrom(userClass)) {
			throw new HubConfigurationException(hub,
					"The @HubProcess bean '%s' sets 'droppedFields', but has no @ProcessState fields."
						.formatted(beanName),
					"Remove 'droppedFields'. Only @ProcessState fields are kept when the class lacks them.");
		}
		return (fields.isEmpty() && dropped.length == 0) ? null : new StateFields(userClass, fields, List.of(dropped));
	}

	/**
	 * Return the {@link ProcessState} fields of a class, followed by those of its
	 * superclasses.
	 */
	static List<Field> annotatedFields(Class<?> userClass) {
		List<Field> marked = new ArrayList<>();
		ReflectionUtils.doWithFields(userClass, marked::add, (field) -> field.isAnnotationPresent(ProcessState.class));
		return marked;
	}

	private static @Nullable Problem problem(Field field, Class<?> userClass) {
		if (HandoverAware.class.isAssignableFrom(userClass)) {
			return new Problem(
					"has no effect, because the class implements HandoverAware and hands over its state itself",
					"Remove either HandoverAware or @ProcessState");
		}
		if (Modifier.isStatic(field.getModifiers()) || Modifier.isTransient(field.getModifiers())) {
			return new Problem("is static or transient, so it is not part of a state",
					"Remove either that modifier or @ProcessState");
		}
		if (InstanceFields.isInjected(field)) {
			return new Problem("is injected, so it is not part of a state", "Remove @ProcessState from it");
		}
		if (Modifier.isFinal(field.getModifiers()) && !isContainer(field)) {
			return new Problem(
					"is final, so its state cannot be restored; only collections and maps can be restored in place",
					"Remove 'final' (Kotlin: use 'var')");
		}
		return null;
	}

	private static @Nullable Problem nameProblem(Field field, Collection<Field> others, List<String> dropped) {
		if (others.stream().anyMatch((other) -> other.getName().equals(field.getName()))) {
			return new Problem("has the name of another one in a subclass", "Rename it");
		}
		for (String name : FieldNames.all(field)) {
			if (name.isBlank()) {
				return new Problem("has an empty former name", "Remove that name from @FormerNames");
			}
			if (dropped.contains(name)) {
				return new Problem("has the name '%s', which 'droppedFields' lists".formatted(name),
						"Give a new field another name, because old values may still be stored, or correct 'droppedFields'");
			}
			for (Field other : others) {
				if (FieldNames.all(other).contains(name)) {
					return new Problem("shares the name '%s' with the field '%s'".formatted(name, other.getName()),
							"Use each current or former name for one field only");
				}
			}
		}
		return null;
	}

	private static boolean isContainer(Field field) {
		return Collection.class.isAssignableFrom(field.getType()) || Map.class.isAssignableFrom(field.getType());
	}

	NamedValues type() {
		Map<String, Type> types = new LinkedHashMap<>();
		this.fields.forEach((name, field) -> types.put(name,
				MessageTypes.resolveVariables(ResolvableType.forField(field, this.userClass))));
		return new NamedValues(this.userClass, types, this.aliases);
	}

	@Override
	public HandoverAware<?> of(Object instance) {
		return new Values(ProxyTargets.target(instance));
	}

	/**
	 * Verify that each final field holds a modifiable collection or map, so that a
	 * mistake is reported before any state has to be restored.
	 */
	@Override
	public void check(Object instance) {
		Object target = ProxyTargets.target(instance);
		this.fields.forEach((name, field) -> {
			Object initial = ReflectionUtils.getField(field, target);
			if (isContainer(field) && initial != null) {
				this.initialContainers.add(InitialClasses.of(field.getName(), initial));
				this.initialComparators.add(target, field, initial);
			}
			Object filled = Modifier.isFinal(field.getModifiers()) ? initial : this;
			try {
				if (filled instanceof Map<?, ?> map) {
					map.putAll(Map.of());
				}
				else if (filled instanceof Collection<?> collection) {
					collection.addAll(List.of());
				}
				Assert.state(filled != null, "The field is null");
			}
			catch (RuntimeException ex) {
				throw new IllegalStateException(
						("The @ProcessState field '%s' of %s is final and cannot be filled. Initialize it "
								+ "with a modifiable collection, such as a new ArrayList")
							.formatted(field.getName(), field.getDeclaringClass().getName()),
						ex);
			}
		});
	}

	@Override
	public void release(Object instance) {
		this.initialComparators.remove(instance);
	}

	private boolean isLikeInitial(String name, @Nullable Object value) {
		return (value instanceof Collection || value instanceof Map)
				&& this.initialContainers.contains(InitialClasses.of(name, value));
	}

	private void warnIfTruncated(Field field, int saved, int restored) {
		if (restored < saved && this.reportedAsTruncated.add(field)) {
			logger.warn(("The @ProcessState field '%s' of %s has kept only %d of %d saved elements. The elements are "
					+ "restored into the collection that the field initializer creates, so check the capacity and the "
					+ "comparator of that collection")
				.formatted(field.getName(), this.userClass.getName(), restored, saved));
		}
	}

	private record InitialClasses(String field, Class<?> container, @Nullable Class<?> comparator) {

		static InitialClasses of(String field, Object container) {
			Comparator<?> order = SortedContainers.comparatorOf(container);
			return new InitialClasses(field, container.getClass(), (order != null) ? order.getClass() : null);
		}

	}

	private record Problem(String what, String action) {

	}

	/**
	 * Adapts the state fields of one instance to {@link HandoverAware}.
	 */
	private final class Values implements HandoverAware<Object> {

		private final Object target;

		private Values(Object target) {
			this.target = target;
		}

		@Override
		public Map<String, @Nullable Object> handoverState() {
			NamedValues.Values state = new NamedValues.Values();
			StateFields.this.fields.forEach((name, field) -> {
				Object value = ReflectionUtils.getField(field, this.target);
				state.put(name, value);
				if (Modifier.isFinal(field.getModifiers())) {
					state.setFilling(name, NamedValues.Filling.REQUIRED);
				}
				else if (isLikeInitial(field.getName(), value)
						&& !StateFields.this.initialComparators.wouldDropElements(this.target, field, value)) {
					state.setFilling(name, NamedValues.Filling.POSSIBLE);
				}
			});
			state.setUnknown(StateFields.this.unknown.get(this.target));
			return state;
		}

		@Override
		public void restoreState(Object state) {
			// A StateUpgrade returns an instance of a class that has all the fields
			boolean upgraded = !(state instanceof NamedValues.Values) && StateFields.this.fields.values()
				.stream()
				.allMatch((field) -> field.getDeclaringClass().isInstance(state));
			Map<?, ?> values = upgraded ? new Values(state).handoverState() : values(state);
			StateFields.this.unknown.set(this.target,
					(values instanceof NamedValues.Values read) ? read.getUnknown() : Map.of());
			StateFields.this.fields.forEach((name, field) -> {
				if (values.containsKey(name)) {
					set(field, values.get(name), values instanceof NamedValues.Values known
							&& known.getFilling(name) == NamedValues.Filling.REQUIRED);
				}
			});
		}

		/**
		 * Return the values of a state by field name. The state may have been produced by
		 * an older version of the class that had no {@code @ProcessState} fields. Such a
		 * state is either a record whose components correspond to the fields or, if there
		 * is only one field, the value of that field.
		 */
		private Map<?, ?> values(Object state) {
			if (state instanceof NamedValues.Values known) {
				return known;
			}
			Map<?, ?> parts = (state instanceof Map<?, ?> map) ? map
					: state.getClass().isRecord() ? components(state) : Map.of();
			Set<String> names = StateFields.this.fields.keySet();
			if (names.size() == 1 && names.stream().noneMatch(parts::containsKey)) {
				return Map.of(names.iterator().next(), state);
			}
			Assert.state(state instanceof Map || state.getClass().isRecord(),
					() -> "The state is a " + state.getClass().getName() + ", and not made of named values");
			return parts;
		}

		private Map<String, @Nullable Object> components(Object state) {
			Map<String, @Nullable Object> values = new HashMap<>();
			for (RecordComponent component : state.getClass().getRecordComponents()) {
				Method accessor = component.getAccessor();
				accessor.setAccessible(true);
				String name = component.getName();
				values.put(StateFields.this.aliases.getOrDefault(name, name),
						ReflectionUtils.invokeMethod(accessor, state));
			}
			return values;
		}

		@SuppressWarnings("unchecked")
		private void set(Field field, @Nullable Object value, boolean fill) {
			if (!fill && !Modifier.isFinal(field.getModifiers())) {
				if (value != null || !field.getType().isPrimitive()) {
					ReflectionUtils.setField(field, this.target, value);
				}
				return;
			}
			Object filled = ReflectionUtils.getField(field, this.target);
			Assert.state(Modifier.isFinal(field.getModifiers()) || isLikeInitial(field.getName(), filled),
					() -> "The field '%s' has no container that can be filled with its state"
						.formatted(field.getName()));
			if (filled == value) {
				return;
			}
			if (filled instanceof Map<?, ?> map) {
				Map<?, ?> saved = (value != null) ? (Map<?, ?>) value : Map.of();
				map.clear();
				((Map<Object, Object>) map).putAll(saved);
				warnIfTruncated(field, saved.size(), map.size());
			}
			else if (filled instanceof Collection<?> collection) {
				Collection<?> saved = (value != null) ? (Collection<?>) value : List.of();
				collection.clear();
				((Collection<Object>) collection).addAll(saved);
				warnIfTruncated(field, saved.size(), collection.size());
			}
		}

	}

}
