/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Field;
import java.util.Set;
import java.util.stream.Collectors;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonProperty.Access;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.introspect.VisibilityChecker;

/**
 * An annotation introspector that disregards the Jackson annotations that hide parts of a
 * value. Those annotations are meant for the web, whereas a stored value must be restored
 * completely. Only parts that cannot be stored remain hidden.
 */
class LegacyStateIntrospector extends JacksonAnnotationIntrospector {

	private static final long serialVersionUID = 1L;

	@Override
	public boolean hasIgnoreMarker(MapperConfig<?> config, AnnotatedMember member) {
		return super.hasIgnoreMarker(config, member) && !isStored(config, type(member), member.getDeclaringClass());
	}

	/**
	 * Return whether a property of the given type is stored although it is marked as
	 * ignored.
	 */
	boolean isStored(MapperConfig<?> config, JavaType type, Class<?> owner) {
		return DataTypes.isData(config, type, owner);
	}

	private static JavaType type(AnnotatedMember member) {
		return (member instanceof AnnotatedMethod method && method.getParameterCount() == 1)
				? method.getParameterType(0) : member.getType();
	}

	@Override
	public @Nullable Boolean isIgnorableType(MapperConfig<?> config, AnnotatedClass type) {
		Boolean ignorable = super.isIgnorableType(config, type);
		return (ignorable != null) ? ignorable && !isStored(config, type.getType(), Object.class) : null;
	}

	@Override
	public JsonIgnoreProperties.Value findPropertyIgnoralByName(MapperConfig<?> config, Annotated annotated) {
		Set<String> names = super.findPropertyIgnoralByName(config, annotated).getIgnored();
		JavaType type = annotated.getType();
		Class<?> owner = (type.getContentType() != null) ? type.getContentType().getRawClass() : type.getRawClass();
		return JsonIgnoreProperties.Value.forIgnoredProperties(names.stream()
			.filter((name) -> DataTypes.fields(owner)
				.filter((field) -> isNamed(field, name))
				.map((field) -> config.getTypeFactory().constructType(field.getGenericType()))
				// @JsonIgnoreProperties on a property, rather than on a class, usually
				// breaks a reference cycle. In that case use the strict isData() check,
				// not isStored(), which a subclass relaxes
				.noneMatch((field) -> (annotated instanceof AnnotatedClass) ? isStored(config, field, owner)
						: DataTypes.isData(config, field, owner)))
			.collect(Collectors.toSet()));
	}

	/**
	 * Return whether a field has the given JSON name under any naming strategy.
	 */
	private static boolean isNamed(Field field, String name) {
		JsonProperty property = field.getAnnotation(JsonProperty.class);
		return (property != null && !property.value().isEmpty()) ? property.value().equals(name)
				: letters(field.getName()).equalsIgnoreCase(letters(name));
	}

	private static String letters(String name) {
		return name.replaceAll("[_.-]", "");
	}

	@Override
	public JsonIncludeProperties.Value findPropertyInclusionByName(MapperConfig<?> config, Annotated annotated) {
		return JsonIncludeProperties.Value.all();
	}

	@Override
	public JsonInclude.Value findPropertyInclusion(MapperConfig<?> config, Annotated annotated) {
		return JsonInclude.Value.empty();
	}

	@Override
	public @Nullable Object findFilterId(MapperConfig<?> config, Annotated annotated) {
		return null;
	}

	@Override
	public @Nullable Access findPropertyAccess(MapperConfig<?> config, Annotated annotated) {
		return null;
	}

	@Override
	public VisibilityChecker findAutoDetectVisibility(MapperConfig<?> config, AnnotatedClass type,
			VisibilityChecker checker) {
		return super.findAutoDetectVisibility(config, type, checker).withFieldVisibility(Visibility.ANY);
	}

}
