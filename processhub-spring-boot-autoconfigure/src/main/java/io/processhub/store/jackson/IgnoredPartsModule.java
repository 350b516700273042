/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanSerializerBuilder;
import tools.jackson.databind.ser.FilterProvider;
import tools.jackson.databind.ser.PropertyFilter;
import tools.jackson.databind.ser.PropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.std.SimpleBeanPropertyFilter;
import tools.jackson.databind.ser.std.SimpleFilterProvider;

/**
 * Makes Jackson see the properties that earlier releases left out because of an
 * annotation such as {@code @JsonIgnore}, and writes each of them only if
 * {@link IgnoredParts} has decided to store its value.
 */
final class IgnoredPartsModule extends SimpleModule {

	private static final long serialVersionUID = 1L;

	private static final String FILTER = IgnoredParts.class.getName();

	private final transient JsonMapper released;

	private final transient Map<Class<?>, Set<String>> names = new ConcurrentHashMap<>();

	IgnoredPartsModule(JsonMapper released) {
		this.released = released;
	}

	@Override
	public void setupModule(SetupContext context) {
		super.setupModule(context);
		context.addSerializerModifier(new ValueSerializerModifier() {

			@Override
			public BeanSerializerBuilder updateBuilder(SerializationConfig config, BeanDescription.Supplier description,
					BeanSerializerBuilder builder) {
				Set<String> ignored = findIgnored(description.getType(), builder.getProperties());
				if (!ignored.isEmpty()) {
					IgnoredPartsModule.this.names.put(description.getBeanClass(), ignored);
					builder.setFilterId(FILTER);
				}
				return builder;
			}

		});
	}

	private Set<String> findIgnored(JavaType type, List<? extends PropertyWriter> properties) {
		Set<String> ignored = new HashSet<>();
		try {
			if (!NameableClasses.isJdk(type.getRawClass())) {
				properties.forEach((property) -> ignored.add(property.getName()));
				this.released._serializationContext()
					.findValueSerializer(type)
					.properties()
					.forEachRemaining((property) -> ignored.remove(property.getName()));
			}
			return ignored;
		}
		catch (JacksonException | IllegalArgumentException ex) {
			return Set.of();
		}
	}

	/**
	 * Return the names of the properties of a class that are marked as ignored, and are
	 * written only if {@link IgnoredParts} decides so. The names are known only after
	 * Jackson has created the serializer of the class.
	 */
	Set<String> namesOf(Class<?> type) {
		return this.names.getOrDefault(type, Set.of());
	}

	FilterProvider filters() {
		PropertyFilter filter = new SimpleBeanPropertyFilter() {

			@Override
			public void serializeAsProperty(Object owner, JsonGenerator generator, SerializationContext context,
					PropertyWriter property) throws Exception {
				if (!namesOf(owner.getClass()).contains(property.getName())
						|| (context.getAttribute(IgnoredParts.class) instanceof IgnoredParts parts
								&& parts.isKept(owner, property.getName()))) {
					property.serializeAsProperty(owner, generator, context);
				}
			}

		};
		return new SimpleFilterProvider().addFilter(FILTER, filter);
	}

	StateIntrospector introspector() {
		return new StateIntrospector() {

			@Override
			boolean isStored(MapperConfig<?> config, JavaType type, Class<?> owner) {
				return super.isStored(config, type, owner) || mayHoldData(type);
			}

		};
	}

	private boolean mayHoldData(@Nullable JavaType type) {
		if (type == null) {
			return true;
		}
		if (type.getContentType() != null) {
			return mayHoldData(type.getContentType()) && mayHoldData(type.getKeyType());
		}
		if (NameableClasses.isJdk(type.getRawClass())) {
			return !DataTypes.isNeverData(type.getRawClass());
		}
		try {
			// Check that Jackson supports the type. Otherwise, including the property
			// would make its whole class unreadable
			this.released._deserializationContext().findRootValueDeserializer(type);
			this.released._serializationContext().findValueSerializer(type);
			return true;
		}
		catch (RuntimeException | LinkageError ex) {
			return false;
		}
	}

}
