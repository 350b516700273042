/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.util.ReflectionUtils;

import io.processhub.annotation.FormerNames;
import io.processhub.value.FieldNames;

/**
 * Applies {@link FormerNames} to the fields, record components and enum constants within
 * a stored value: the first name is written, and all names are read. A name that
 * {@code @JsonProperty} assigns remains the one that is written.
 */
final class FormerNamesModule extends SimpleModule {

	private static final long serialVersionUID = 1L;

	@Override
	public void setupModule(SetupContext context) {
		super.setupModule(context);
		context.insertAnnotationIntrospector(new NameIntrospector());
	}

	/**
	 * Return the names that {@code @FormerNames} and {@code @JsonAlias} give to a field,
	 * and its own name.
	 */
	static List<String> aliasesOf(Field field) {
		JsonAlias alias = field.getAnnotation(JsonAlias.class);
		List<String> names = new ArrayList<>(FieldNames.all(field));
		names.addAll((alias != null) ? List.of(alias.value()) : List.of());
		return names;
	}

	private static final class NameIntrospector extends NopAnnotationIntrospector {

		private static final long serialVersionUID = 1L;

		@Override
		public @Nullable PropertyName findNameForSerialization(MapperConfig<?> config, Annotated annotated) {
			JsonProperty explicit = annotated.getAnnotation(JsonProperty.class);
			List<String> names = namesOf(annotated);
			return (names.isEmpty() || (explicit != null && !explicit.value().isEmpty())) ? null
					: PropertyName.construct(names.get(0));
		}

		@Override
		public @Nullable PropertyName findNameForDeserialization(MapperConfig<?> config, Annotated annotated) {
			return findNameForSerialization(config, annotated);
		}

		@Override
		public @Nullable List<PropertyName> findPropertyAliases(MapperConfig<?> config, Annotated annotated) {
			List<String> names = namesOf(annotated);
			return names.isEmpty() ? null : names.stream().map(PropertyName::construct).toList();
		}

		@Override
		public String[] findEnumValues(MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants,
				String[] names) {
			for (int i = 0; i < constants.length; i++) {
				List<String> former = namesOf(type.getRawType(), constants[i].name());
				if (names[i] == null && !former.isEmpty()) {
					names[i] = former.get(0);
				}
			}
			return names;
		}

		@Override
		public void findEnumAliases(MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants,
				String[][] aliases) {
			for (int i = 0; i < constants.length; i++) {
				List<String> former = namesOf(type.getRawType(), constants[i].name());
				if (!former.isEmpty()) {
					aliases[i] = former.toArray(String[]::new);
				}
			}
		}

		/**
		 * Return all names of a renamed field, or none for any other member. Jackson
		 * merges the annotations of a field into those of its constructor parameter.
		 */
		private static List<String> namesOf(Annotated annotated) {
			FormerNames former = annotated.getAnnotation(FormerNames.class);
			if (former == null || !(annotated instanceof AnnotatedMember member)) {
				return List.of();
			}
			return DataTypes.fields(member.getDeclaringClass())
				.filter((field) -> former.equals(field.getAnnotation(FormerNames.class)))
				.findFirst()
				.map(FormerNamesModule::aliasesOf)
				.orElse(List.of());
		}

		private static List<String> namesOf(Class<?> type, String constant) {
			Field field = ReflectionUtils.findField(type, constant);
			return (field != null && field.isAnnotationPresent(FormerNames.class)) ? aliasesOf(field) : List.of();
		}

	}

}
