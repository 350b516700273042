/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.io.Externalizable;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;

import org.springframework.util.ReflectionUtils;

/**
 * Reflective properties of a class that decide whether its objects can be restored. The
 * results are not cached.
 */
final class ClassTraits {

	private ClassTraits() {
	}

	/**
	 * Return whether the codec can reach all state of an object by reflection. That is
	 * not the case for JDK classes, classes that inherit fields from them, and generated
	 * classes such as lambdas and JDK proxies.
	 */
	static boolean hasOnlyOwnFields(Class<?> type) {
		if (!ClassParts.isOfApplication(type) || type.isHidden() || type.isSynthetic() || Proxy.isProxyClass(type)) {
			return false;
		}
		// Look for fields that JDK superclasses declare. Ignore AbstractList and
		// AbstractMap, whose only fields are modCount and cached views
		return hierarchy(type)
			.filter((each) -> !ClassParts.isOfApplication(each) && each != AbstractList.class
					&& each != AbstractMap.class)
			.flatMap(ClassTraits::declaredFields)
			.findAny()
			.isEmpty();
	}

	/**
	 * Return whether a class customizes its Java serialization.
	 */
	static boolean hasJavaHooks(Class<?> type) {
		return Externalizable.class.isAssignableFrom(type) || hasReadResolve(type)
				|| ReflectionUtils.findMethod(type, "writeReplace") != null
				|| ReflectionUtils.findMethod(type, "writeObject", ObjectOutputStream.class) != null
				|| ReflectionUtils.findMethod(type, "readObject", ObjectInputStream.class) != null;
	}

	static boolean hasReadResolve(Class<?> type) {
		return ReflectionUtils.findMethod(type, "readResolve") != null;
	}

	/**
	 * Return whether Java serialization would skip fields, because a superclass that is
	 * not serializable declares them.
	 */
	static boolean losesInheritedFields(Class<?> type) {
		return ownFields(type).anyMatch((field) -> !Modifier.isTransient(field.getModifiers())
				&& !Serializable.class.isAssignableFrom(field.getDeclaringClass())) && !hasJavaHooks(type);
	}

	static boolean hasTransientFields(Class<?> type) {
		return ownFields(type).anyMatch((field) -> Modifier.isTransient(field.getModifiers()));
	}

	static boolean hasMutableFields(Class<?> type) {
		return ownFields(type).anyMatch((field) -> (field.getModifiers() & (Modifier.FINAL | Modifier.TRANSIENT)) == 0);
	}

	/**
	 * Return whether a class is a lazy proxy or a collection of Hibernate, or a JPA proxy
	 * in its serialized form.
	 */
	static boolean isOfHibernate(Class<?> type) {
		return type.getName().startsWith("org.hibernate.") || type.getName().contains("$HibernateProxy");
	}

	/**
	 * Return the instance fields of a class and its superclasses, except those that JDK
	 * classes declare.
	 */
	static Stream<Field> ownFields(Class<?> type) {
		return hierarchy(type).filter(ClassParts::isOfApplication).flatMap(ClassTraits::declaredFields);
	}

	static Stream<Class<?>> hierarchy(Class<?> type) {
		return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass);
	}

	private static Stream<Field> declaredFields(Class<?> type) {
		return Arrays.stream(type.getDeclaredFields()).filter((field) -> !Modifier.isStatic(field.getModifiers()));
	}

}
