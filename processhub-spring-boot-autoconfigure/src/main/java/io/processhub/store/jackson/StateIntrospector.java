/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonGetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonView;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.ObjectIdInfo;
import tools.jackson.databind.introspect.VisibilityChecker;

import org.springframework.util.StringUtils;

/**
 * Decides which Jackson annotations apply to a stored value. Like its superclass, which
 * serves the JSON of the first release, it disregards annotations that hide parts of a
 * value. It also disregards those that format a value for web responses and may lose
 * data, such as a date without its time or a masked card number.
 */
class StateIntrospector extends LegacyStateIntrospector {

	private static final long serialVersionUID = 1L;

	/**
	 * The Jackson annotations that a getter may have and still be ignored as mere
	 * formatting for web responses. A getter with any other Jackson annotation is not
	 * ignored, because such annotations determine how the field is deserialized.
	 */
	private static final Set<Class<?>> WEB_ONLY_ANNOTATIONS = Set.of(JsonProperty.class, JsonGetter.class,
			JsonFormat.class, JsonInclude.class, JsonView.class);

	@Override
	public @Nullable PropertyName findNameForSerialization(MapperConfig<?> config, Annotated annotated) {
		PropertyName name = super.findNameForSerialization(config, annotated);
		return (name != null && annotated instanceof AnnotatedMethod getter && isWebOnlyGetter(getter, name)) ? null
				: name;
	}

	/**
	 * Return whether a getter only formats a field for web responses: it has the field's
	 * name and type, and no Jackson annotations except {@link #WEB_ONLY_ANNOTATIONS}. A
	 * getter whose property has an annotated setter is not web-only, because the setter
	 * may reverse the conversion of the getter.
	 */
	private static boolean isWebOnlyGetter(AnnotatedMethod getter, PropertyName name) {
		String property = name(getter, name);
		return Arrays.stream(getter.getAnnotated().getAnnotations())
			.map(Annotation::annotationType)
			.allMatch((type) -> WEB_ONLY_ANNOTATIONS.contains(type) || !type.getName().contains(".jackson."))
				&& DataTypes.fields(getter.getDeclaringClass())
					.anyMatch(
							(field) -> field.getName().equals(property) && field.getType() == getter.getRawReturnType())
				&& Arrays.stream(getter.getDeclaringClass().getDeclaredMethods())
					.flatMap(StateIntrospector::annotatedSetterNames)
					.noneMatch((set) -> set.equalsIgnoreCase(property)
							|| set.equalsIgnoreCase(implicitName(getter.getName(), "get")));
	}

	/**
	 * Return the names by which Jackson may link an annotated setter to a property, or no
	 * names if the method is not such a setter.
	 */
	private static Stream<String> annotatedSetterNames(Method method) {
		JsonProperty property = method.getAnnotation(JsonProperty.class);
		JsonSetter setter = method.getAnnotation(JsonSetter.class);
		if (method.getParameterCount() != 1 || (property == null && setter == null)) {
			return Stream.empty();
		}
		return Stream.of(implicitName(method.getName(), "set"), (property != null) ? property.value() : "",
				(setter != null) ? setter.value() : "");
	}

	private static String name(AnnotatedMethod getter, PropertyName name) {
		return name.hasSimpleName() ? name.getSimpleName() : implicitName(getter.getName(), "get");
	}

	private static String implicitName(String method, String prefix) {
		return method.matches(prefix + "[A-Z].*") ? StringUtils.uncapitalize(method.substring(prefix.length()))
				: method;
	}

	@Override
	public JsonFormat.@Nullable Value findFormat(MapperConfig<?> config, Annotated annotated) {
		return null;
	}

	@Override
	public @Nullable Object findSerializer(MapperConfig<?> config, Annotated annotated) {
		return unlessWebOnly(annotated, super.findSerializer(config, annotated));
	}

	@Override
	public @Nullable Object findContentSerializer(MapperConfig<?> config, Annotated annotated) {
		return unlessWebOnly(annotated, super.findContentSerializer(config, annotated));
	}

	@Override
	public @Nullable Object findSerializationConverter(MapperConfig<?> config, Annotated annotated) {
		return unlessWebOnly(annotated, super.findSerializationConverter(config, annotated));
	}

	/**
	 * Return the given custom serializer, or {@code null} to ignore it. A serializer on a
	 * property without {@code @JsonDeserialize} is ignored, because it is assumed to be
	 * meant for web responses only. A serializer on a class is always returned.
	 */
	private @Nullable Object unlessWebOnly(Annotated annotated, @Nullable Object serializer) {
		return (annotated instanceof AnnotatedMember && !annotated.hasAnnotation(JsonDeserialize.class)) ? null
				: serializer;
	}

	@Override
	public @Nullable ObjectIdInfo findObjectReferenceInfo(MapperConfig<?> config, Annotated annotated,
			@Nullable ObjectIdInfo info) {
		return info;
	}

	@Override
	public VisibilityChecker findAutoDetectVisibility(MapperConfig<?> config, AnnotatedClass type,
			VisibilityChecker checker) {
		return super.findAutoDetectVisibility(config, type, checker).withGetterVisibility(Visibility.NONE)
			.withIsGetterVisibility(Visibility.NONE)
			.withSetterVisibility(Visibility.NONE);
	}

}
