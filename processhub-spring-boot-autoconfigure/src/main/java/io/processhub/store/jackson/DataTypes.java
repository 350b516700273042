/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.impl.UnknownSerializer;
import tools.jackson.databind.type.TypeFactory;
import tools.jackson.databind.util.ClassUtil;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Distinguishes data types from those that cannot be stored, such as services, locks, and
 * back references to an enclosing object.
 */
final class DataTypes {

	private static final JsonMapper PLAIN = JsonMapper.builder().findAndAddModules().build();

	private static final ClassValue<Boolean> IMMUTABLE = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return isImmutable(type, new HashSet<>());
		}

	};

	private static final ClassValue<Boolean> HAS_EQUALS = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return !type.isInterface()
					&& ClassUtils.getMethod(type, "equals", Object.class).getDeclaringClass() != Object.class;
		}

	};

	private DataTypes() {
	}

	/**
	 * Return whether a type consists only of data, so that its values can be stored.
	 * @param owner the class that has a property of this type
	 */
	static boolean isData(MapperConfig<?> config, JavaType type, Class<?> owner) {
		return isData(config, type, new HashSet<>(Set.of(owner)));
	}

	private static boolean isData(MapperConfig<?> config, JavaType type, Set<Class<?>> owners) {
		if (type.getContentType() != null) {
			return isData(config, type.getContentType(), owners)
					&& (type.getKeyType() == null || isData(config, type.getKeyType(), owners));
		}
		if (hasDedicatedSerializer(type)) {
			return true;
		}
		Class<?> raw = type.getRawClass();
		if (raw.getName().startsWith("java.") || !owners.add(raw)) {
			return false;
		}
		boolean data = !isOpen(raw)
				&& (Modifier.isAbstract(raw.getModifiers()) ? raw.isAnnotationPresent(JsonTypeInfo.class)
						: isInstantiable(type))
				&& fields(raw).allMatch((field) -> isData(config, type(config, type, field), owners))
				&& subtypes(raw).allMatch((subtype) -> isData(config, config.constructType(subtype), owners));
		owners.remove(raw);
		return data;
	}

	/**
	 * Return whether a type is polymorphic with an open set of subtypes, whose fields are
	 * therefore unknown.
	 */
	private static boolean isOpen(Class<?> type) {
		return type.isAnnotationPresent(JsonTypeInfo.class) && !type.isAnnotationPresent(JsonSubTypes.class)
				&& !type.isSealed() && !Modifier.isFinal(type.getModifiers());
	}

	static boolean hasDedicatedSerializer(JavaType type) {
		try {
			ValueSerializer<?> serializer = PLAIN._serializationContext().findValueSerializer(type);
			return !(serializer instanceof BeanSerializerBase || serializer instanceof UnknownSerializer);
		}
		catch (JacksonException | IllegalArgumentException ex) {
			return false;
		}
	}

	private static boolean isInstantiable(JavaType type) {
		try {
			return PLAIN._deserializationContext().findRootValueDeserializer(type) instanceof BeanDeserializerBase bean
					&& (bean.getValueInstantiator().canCreateUsingDefault()
							|| bean.getValueInstantiator().canCreateFromObjectWith()
							|| bean.getValueInstantiator().canCreateUsingDelegate());
		}
		catch (JacksonException | IllegalArgumentException ex) {
			return false;
		}
	}

	private static JavaType type(MapperConfig<?> config, JavaType type, Field field) {
		return config.getTypeFactory()
			.resolveMemberType(field.getGenericType(), type.findSuperType(field.getDeclaringClass()).getBindings());
	}

	private static Stream<Class<?>> subtypes(Class<?> type) {
		JsonSubTypes named = type.getAnnotation(JsonSubTypes.class);
		return (named != null) ? Arrays.stream(named.value()).map(JsonSubTypes.Type::value)
				: type.isSealed() ? Arrays.stream(type.getPermittedSubclasses()) : Stream.empty();
	}

	/**
	 * Return the non-transient instance fields of a class, including inherited ones.
	 */
	static Stream<Field> fields(Class<?> type) {
		return instanceFields(type).filter((field) -> !Modifier.isTransient(field.getModifiers()));
	}

	/**
	 * Return the fields that are declared in source code, including transient ones.
	 */
	static Stream<Field> allFields(Class<?> type) {
		return instanceFields(type).filter((field) -> !field.isSynthetic());
	}

	private static Stream<Field> instanceFields(Class<?> type) {
		return Stream.<Class<?>>iterate(type, (each) -> each != null && each != Object.class, Class::getSuperclass)
			.flatMap((each) -> Arrays.stream(each.getDeclaredFields()))
			.filter((field) -> !Modifier.isStatic(field.getModifiers()));
	}

	/**
	 * Return the non-transient instance fields of a class, except those that it inherits
	 * from JDK classes. The fields are made accessible.
	 */
	static List<Field> ownFields(Class<?> type) {
		return fields(type)
			.filter((field) -> !field.isSynthetic() && !NameableClasses.isJdk(field.getDeclaringClass())
					&& field.trySetAccessible())
			.toList();
	}

	/**
	 * Return whether an accessible field has a value other than the default of its type.
	 */
	static boolean isSet(Field field, Object owner) {
		return !Objects.equals(ReflectionUtils.getField(field, owner),
				field.getType().isPrimitive() ? ClassUtil.defaultValue(field.getType()) : null);
	}

	static boolean isPlainField(Field field) {
		return !Modifier.isTransient(field.getModifiers()) && !hasJacksonAnnotation(field.getAnnotations());
	}

	static boolean hasJacksonAnnotation(Annotation[] annotations) {
		return Arrays.stream(annotations)
			.anyMatch((annotation) -> annotation.annotationType().getName().contains(".jackson."));
	}

	static boolean hasEquals(Class<?> type) {
		return HAS_EQUALS.get(type);
	}

	/**
	 * Return whether a class is a scalar, an enum or a record of these.
	 */
	static boolean isImmutable(Class<?> type) {
		return IMMUTABLE.get(type);
	}

	private static boolean isImmutable(Class<?> type, Set<Class<?>> seen) {
		return Scalars.isImmutable(type) || type.isEnum() || (type.isRecord()
				&& (!seen.add(type) || fields(type).allMatch((field) -> isImmutable(field.getType(), seen))));
	}

	/**
	 * Return whether a declared type is a JDK type that does not represent data, such as
	 * {@code Thread} or {@code Supplier}. No JDK implementation of such a type can be
	 * stored, although an application's own implementation may be.
	 */
	static boolean isNeverData(Class<?> type) {
		return NameableClasses.isJdk(type) && !type.isPrimitive() && !type.isArray() && !Scalars.anyIs(type)
				&& Surrogate.of(type) == null
				&& Stream
					.of(Collection.class, Map.class, Enum.class, Record.class, Optional.class, AtomicReference.class)
					.noneMatch((kind) -> kind.isAssignableFrom(type) || type.isAssignableFrom(kind))
				&& !(Lock.class.isAssignableFrom(type) && !type.isInterface())
				&& !(ReadWriteLock.class.isAssignableFrom(type) && !type.isInterface())
				&& !hasDedicatedSerializer(PLAIN.constructType(type));
	}

	/**
	 * Return the content of an {@code Optional} or an {@code AtomicReference}.
	 */
	static @Nullable Object content(Object reference) {
		return (reference instanceof Optional<?> optional) ? optional.orElse(null)
				: ((AtomicReference<?>) reference).get();
	}

	/**
	 * Return the generic type of a subclass, with its type arguments derived from the
	 * declared supertype.
	 */
	static JavaType specialize(TypeFactory types, JavaType declared, Class<?> subclass) {
		if (declared.hasRawClass(subclass)) {
			return declared;
		}
		return (subclass.isArray() || !declared.hasGenericTypes()) ? types.constructType(subclass)
				: types.constructSpecializedType(declared, subclass, true);
	}

	/**
	 * Return the declared element type of a collection, or the declared key and value
	 * types of a map.
	 */
	static JavaType[] containerParameters(TypeFactory types, JavaType declared, boolean map) {
		JavaType any = TypeFactory.unknownType();
		if (map) {
			return declared.isMapLikeType() ? new JavaType[] { declared.getKeyType(), declared.getContentType() }
					: new JavaType[] { any, any };
		}
		JavaType[] elements = declared.isContainerType() ? new JavaType[] { declared.getContentType() }
				: types.findTypeParameters(declared, Iterable.class);
		return (elements.length == 1) ? elements : new JavaType[] { any };
	}

}
