/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Modifier;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.StreamSupport;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.AbstractTypeResolver;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.ContainerDeserializerBase;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.module.SimpleModule;

/**
 * Restores collections and maps in the order in which they were stored. A container that
 * the constructor of its owner has created is filled rather than replaced, so that it
 * keeps its behavior, such as a comparator or thread safety.
 */
final class ContainerModule extends SimpleModule {

	private static final long serialVersionUID = 1L;

	private static final Map<Class<?>, Class<?>> ORDERED = Map.of(Set.class, LinkedHashSet.class, AbstractSet.class,
			LinkedHashSet.class, HashSet.class, LinkedHashSet.class, HashMap.class, LinkedHashMap.class);

	ContainerModule() {
		setDeserializerModifier(new ContainerPropertyModifier());
	}

	@Override
	public void setupModule(SetupContext context) {
		super.setupModule(context);
		context.addAbstractTypeResolver(new OrderedTypeResolver());
	}

	/**
	 * Wrap a deserialized list or map in a {@link Content}, so that its elements are
	 * added to the existing container of the field instead of replacing it.
	 */
	static Object asContent(Object elements) {
		return (elements instanceof Map<?, ?> map) ? new Entries(map) : new Elements((Collection<?>) elements);
	}

	/**
	 * Marks the deserialized elements of a container that the codec cannot create. They
	 * must be added to the container that the owning object has created.
	 */
	sealed interface Content {

	}

	private static final class Elements extends ArrayList<Object> implements Content {

		private static final long serialVersionUID = 1L;

		Elements(Collection<?> elements) {
			super(elements);
		}

	}

	private static final class Entries extends LinkedHashMap<Object, Object> implements Content {

		private static final long serialVersionUID = 1L;

		Entries(Map<?, ?> entries) {
			super(entries);
		}

	}

	/**
	 * Maps set and map types to implementations that preserve insertion order.
	 */
	private static final class OrderedTypeResolver extends AbstractTypeResolver {

		@Override
		public @Nullable JavaType findTypeMapping(DeserializationConfig config, JavaType type) {
			Class<?> ordered = ORDERED.get(type.getRawClass());
			return (ordered != null) ? config.getTypeFactory().constructSpecializedType(type, ordered) : null;
		}

	}

	/**
	 * Wraps each collection or map field in a {@link FilledProperty}.
	 */
	private static final class ContainerPropertyModifier extends ValueDeserializerModifier {

		private static final long serialVersionUID = 1L;

		@Override
		public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription.Supplier type,
				BeanDeserializerBuilder builder) {
			Iterable<SettableBeanProperty> properties = builder::getProperties;
			List<SettableBeanProperty> containers = StreamSupport.stream(properties.spliterator(), false)
				.filter((property) -> property.getType().isContainerType()
						&& property.getMember() instanceof AnnotatedField)
				.toList();
			containers.forEach((property) -> builder.addOrReplaceProperty(new FilledProperty(property), true));
			return builder;
		}

	}

	/**
	 * A property that adds the deserialized elements to the collection or map that the
	 * field already holds, if it cannot simply assign the field.
	 */
	private static final class FilledProperty extends SettableBeanProperty.Delegating {

		private static final long serialVersionUID = 1L;

		FilledProperty(SettableBeanProperty delegate) {
			super(delegate);
		}

		@Override
		protected SettableBeanProperty withDelegate(SettableBeanProperty delegate) {
			return new FilledProperty(delegate);
		}

		@Override
		public void deserializeAndSet(JsonParser parser, DeserializationContext context, Object instance) {
			if (parser.hasToken(JsonToken.VALUE_NULL)) {
				this.delegate.deserializeAndSet(parser, context, instance);
			}
			else {
				set(context, instance, this.delegate.deserialize(parser, context));
			}
		}

		@Override
		public void set(DeserializationContext context, Object instance, @Nullable Object value) {
			Object current = getMember().getValue(instance);
			if (current == null || value == null || replaces(value, current, context) || !fill(current, value)) {
				this.delegate.set(context, instance, value);
			}
		}

		private boolean replaces(Object value, Object current, DeserializationContext context) {
			if (value instanceof Content) {
				return false;
			}
			return canReplace(value, current) || hasReferences(context) || (HintDeserializer.isHinted(value, context)
					&& !value.getClass().isArray() && !ContainerKind.of(value).isLike(ContainerKind.of(current)));
		}

		/**
		 * Return whether a deserialized container can simply replace the existing one.
		 * Replacement is preferable, because the existing container may be shared with
		 * other instances.
		 */
		private boolean canReplace(Object value, Object current) {
			return !Modifier.isFinal(((AnnotatedField) getMember()).getModifiers())
					&& current.getClass().isInstance(value);
		}

		/**
		 * Return whether the elements have object ids, so that an element may refer to an
		 * object that comes later in the JSON. Jackson adds such an element afterwards,
		 * to the container that it has deserialized. The field must therefore be assigned
		 * that container, and not be filled with a copy of its elements.
		 */
		private boolean hasReferences(DeserializationContext context) {
			ValueDeserializer<?> reader = getValueDeserializer();
			ValueDeserializer<?> elements = (((reader instanceof HintDeserializer hints) ? hints.getDelegatee()
					: reader) instanceof ContainerDeserializerBase<?> container) ? container.getContentDeserializer()
							: null;
			return elements != null && elements.getObjectIdReader(context) != null;
		}

		@SuppressWarnings("unchecked")
		private static boolean fill(Object current, Object value) {
			if (current.getClass().getName().startsWith("java.util.Collections$Empty")) {
				return false;
			}
			try {
				if (current instanceof Collection && value instanceof Collection) {
					Collection<Object> filled = (Collection<Object>) current;
					replace(filled.isEmpty(), filled::clear, () -> filled.addAll((Collection<Object>) value));
					return true;
				}
				if (current instanceof Map && value instanceof Map) {
					Map<Object, Object> filled = (Map<Object, Object>) current;
					replace(filled.isEmpty(), filled::clear, () -> filled.putAll((Map<Object, Object>) value));
					return true;
				}
				return false;
			}
			catch (RuntimeException ex) {
				// Let the caller replace the container, because it is unmodifiable or
				// rejects these elements
				return false;
			}
		}

		private static void replace(boolean empty, Runnable clear, Runnable add) {
			if (!empty) {
				// Add once before clearing, so that a container that rejects additions
				// throws while it is still intact. For example, the key set of a map
				// allows clear(), which would empty the map, but not add()
				add.run();
				clear.run();
			}
			add.run();
		}

	}

}
