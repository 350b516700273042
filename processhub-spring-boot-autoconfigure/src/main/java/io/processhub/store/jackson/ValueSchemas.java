/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.jsontype.TypeIdResolver;
import tools.jackson.databind.jsontype.TypeSerializer;

import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import io.processhub.store.NamedValues;
import io.processhub.store.StoreCodec;
import io.processhub.value.StoredNames;

/**
 * Derives the structure of stored JSON from declared types. The name of a class appears
 * only where it is stored. Not thread-safe.
 */
public final class ValueSchemas {

	/**
	 * How often one type is expanded within a value. The limit keeps the schema of a
	 * dense object graph small.
	 */
	private static final int MAX_REPETITIONS = 10;

	private static final int MAX_DEPTH = 30;

	private final Map<JavaType, Integer> expansions = new HashMap<>();

	private final Set<JavaType> enclosing = new HashSet<>();

	private final JsonMapper mapper;

	private final SerializationContext context;

	/**
	 * Create an instance for a codec. Any other codec than {@link JacksonStoreCodec} is
	 * assumed to wrap the default one.
	 */
	public ValueSchemas(@Nullable StoreCodec codec) {
		this.mapper = ((codec instanceof JacksonStoreCodec jackson) ? jackson : new JacksonStoreCodec()).mapper();
		this.context = this.mapper._serializationContext();
	}

	/**
	 * Return the classes that a value of a type is known to have: those of a sealed
	 * hierarchy, or else the type itself.
	 */
	public static Stream<Class<?>> classesOf(Class<?> type) {
		if (!type.isSealed() || type.isEnum()) {
			return Stream.of(type);
		}
		return Stream
			.concat(Modifier.isAbstract(type.getModifiers()) ? Stream.empty() : Stream.of(type),
					Stream.of(type.getPermittedSubclasses()).flatMap(ValueSchemas::classesOf))
			.distinct();
	}

	public SchemaNode of(Type type) {
		this.expansions.clear();
		if (type instanceof NamedValues fields) {
			List<SchemaNode> children = new ArrayList<>();
			fields.types()
				.forEach((name,
						part) -> children.add(of(part).named("field",
								Stream
									.concat(Stream.of(name),
											fields.aliases()
												.keySet()
												.stream()
												.filter((alias) -> name.equals(fields.nameOf(alias)))
												.sorted())
									.toList())));
			return node("fields", children);
		}
		return describe(this.mapper.constructType(type), null);
	}

	/**
	 * Describe a declared type.
	 * @param member the field that has the type, directly or as that of its elements
	 */
	private SchemaNode describe(JavaType type, @Nullable AnnotatedMember member) {
		boolean ofJdk = NameableClasses.isJdk(type.getRawClass());
		if (this.enclosing.size() >= MAX_DEPTH || (!ofJdk && this.enclosing.contains(type))) {
			return node(SchemaNode.REPEATED, List.of());
		}
		this.enclosing.add(type);
		try {
			if (type.isReferenceType()) {
				return describe(type.getContentType(), member);
			}
			if (type.isContainerType() && !type.hasRawClass(byte[].class) && !type.hasRawClass(char[].class)) {
				return describeContainer(type, member);
			}
			if (ofJdk || type.isArrayType() || type.isPrimitive()) {
				return node(ClassUtils.resolvePrimitiveIfNecessary(type.getRawClass()).getSimpleName(), List.of());
			}
			return (this.expansions.merge(type, 1, Integer::sum) > MAX_REPETITIONS)
					? node(SchemaNode.REPEATED, List.of()) : describeHierarchy(type, member);
		}
		finally {
			this.enclosing.remove(type);
		}
	}

	private SchemaNode describeContainer(JavaType type, @Nullable AnnotatedMember member) {
		SchemaNode element = describe(type.getContentType(), member).named("element", List.of());
		return type.isMapLikeType()
				? node("map", List.of(describe(type.getKeyType(), null).named("key", List.of()), element))
				: node(type.isTypeOrSubTypeOf(Set.class) ? "set" : "list", List.of(element));
	}

	private SchemaNode describeHierarchy(JavaType type, @Nullable AnnotatedMember member) {
		TypeSerializer ids = (member != null) ? this.context.findPropertyTypeSerializer(type, member)
				: this.context.findTypeSerializer(type);
		Set<Class<?>> classes = classesOf(type.getRawClass()).collect(Collectors.toCollection(LinkedHashSet::new));
		if (ids == null && classes.equals(Set.of(type.getRawClass()))) {
			return describeClass(type);
		}
		TypeIdResolver resolver = (ids != null) ? ids.getTypeIdResolver() : null;
		Collection<NamedType> named = (ids != null) ? this.context.getConfig()
			.getSubtypeResolver()
			.collectAndResolveSubtypesByTypeId(this.context.getConfig(), member, type) : List.of();
		named.stream().map(NamedType::getType).filter(type::isTypeOrSuperTypeOf).forEach(classes::add);
		List<SchemaNode> subtypes = new ArrayList<>();
		for (Class<?> subtype : classes) {
			if (!Modifier.isAbstract(subtype.getModifiers()) || subtype.isEnum()) {
				subtypes.add(describeClass(this.context.constructSpecializedType(type, subtype)).named("subtype",
						(resolver != null) ? typeIds(subtype, resolver, named) : StoredNames.all(subtype)));
			}
		}
		return node(
				(resolver != null && ids != null)
						? "subtypes by %s %s".formatted(ids.getTypeInclusion(), ids.getPropertyName()) : "subtypes",
				subtypes);
	}

	private List<String> typeIds(Class<?> subtype, TypeIdResolver resolver, Collection<NamedType> named) {
		// A custom resolver may need an instance
		String written = (resolver.getMechanism() != JsonTypeInfo.Id.CUSTOM)
				? resolver.idFromValueAndType(this.context, null, subtype) : null;
		return Stream.concat(Stream.of((written != null) ? written : StoredNames.of(subtype)),
				named.stream()
					.filter((each) -> each.getType() == subtype && each.hasName())
					.map(NamedType::getName)
					.sorted())
			.toList();
	}

	private SchemaNode describeClass(JavaType type) {
		if (type.isEnumType()) {
			return node("enum",
					Stream.of(type.getRawClass().getEnumConstants())
						.map((constant) -> describeConstant((Enum<?>) constant))
						.toList());
		}
		try {
			AnnotatedMember value = this.context.introspectBeanDescription(type).findJsonValueAccessor();
			if (value != null) {
				return describe(value.getType(), null);
			}
			return (!type.isAbstract() && (type.isRecordType() || !DataTypes.hasDedicatedSerializer(type)))
					? describeObject(type) : node("opaque", List.of());
		}
		catch (JacksonException | IllegalArgumentException ex) {
			// A parameter that is only passed in calls need not be convertible to JSON
			return node("opaque", List.of());
		}
	}

	private SchemaNode describeConstant(Enum<?> constant) {
		List<String> names = new ArrayList<>(List.of(this.mapper.writeValueAsString(constant).replace("\"", "")));
		List<String> aliases = FormerNamesModule.aliasesOf(
				Objects.requireNonNull(ReflectionUtils.findField(constant.getDeclaringClass(), constant.name())));
		names.addAll((aliases.size() > 1) ? aliases : List.of());
		return new SchemaNode("constant", names, "");
	}

	private SchemaNode describeObject(JavaType type) {
		List<SchemaNode> children = new ArrayList<>();
		this.context.findValueSerializer(type).properties().forEachRemaining((property) -> {
			List<String> names = new ArrayList<>(List.of(property.getName()));
			property.findAliases(this.context.getConfig()).forEach((alias) -> names.add(alias.getSimpleName()));
			children.add(describe(property.getType(), property.getMember()).named("field", names));
		});
		JsonIgnoreProperties ignored = AnnotationUtils.findAnnotation(type.getRawClass(), JsonIgnoreProperties.class);
		if (ignored != null && ignored.value().length > 0) {
			children.add(new SchemaNode("dropped", List.of(ignored.value()), ""));
		}
		return node("object", children);
	}

	private static SchemaNode node(String value, List<SchemaNode> children) {
		return new SchemaNode("value", List.of(), value, children);
	}

}
