/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;

import com.fasterxml.jackson.annotation.JsonCreator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.ValueInstantiators;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedConstructor;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ClassUtils;

/**
 * Creates instances of classes that have no constructor that Jackson can use, such as
 * those of Lombok's {@code @Value @Builder}. No constructor runs, and all fields are set
 * afterwards.
 */
final class AllocationModule extends SimpleModule {

	private static final long serialVersionUID = 1L;

	private static final SpringObjenesis OBJENESIS = new SpringObjenesis();

	@Override
	public void setupModule(SetupContext context) {
		super.setupModule(context);
		context.addValueInstantiators(new Instantiators());
		context.appendAnnotationIntrospector(new UnusableConstructors());
	}

	static boolean canCreate(ValueInstantiator instantiator) {
		return instantiator.canCreateUsingDefault() || instantiator.canCreateFromObjectWith()
				|| instantiator.canCreateUsingDelegate() || instantiator.canCreateUsingArrayDelegate();
	}

	static boolean allocates(ValueInstantiator instantiator) {
		return instantiator instanceof Allocator;
	}

	/**
	 * Return whether the instances of a class are fully defined by their fields, so that
	 * they can be created without a constructor.
	 */
	private static boolean isSafe(Class<?> type) {
		if (NameableClasses.isJdk(type)) {
			return type == Object.class || type == Number.class;
		}
		return !type.isInterface() && !ClassUtils.isInnerClass(type) && !type.isAnonymousClass()
				&& Arrays.stream(type.getDeclaredFields()).noneMatch(Field::isSynthetic) && !hasIdentity(type)
				&& isSafe(type.getSuperclass());
	}

	/**
	 * Return whether a class has constants of its own type but no {@code equals} method,
	 * so that a deserialized copy would not be equal to any of the constants.
	 */
	private static boolean hasIdentity(Class<?> type) {
		return !DataTypes.hasEquals(type) && Arrays.stream(type.getDeclaredFields())
			.anyMatch((field) -> Modifier.isStatic(field.getModifiers()) && field.getType() == type);
	}

	/**
	 * Return whether Jackson cannot use the only constructor of a class. That is assumed
	 * if the constructor has a parameter that matches no field, so that the JSON has no
	 * value for it, and if a trial call with default values fails.
	 */
	static boolean needsOtherArguments(Class<?> type) {
		Constructor<?>[] constructors = type.getDeclaredConstructors();
		if (constructors.length != 1 || type.isRecord() || NameableClasses.isJdk(type)
				|| Modifier.isAbstract(type.getModifiers())
				|| DataTypes.hasJacksonAnnotation(constructors[0].getAnnotations())
				|| Arrays.stream(constructors[0].getParameterAnnotations()).anyMatch(DataTypes::hasJacksonAnnotation)) {
			return false;
		}
		return Arrays.stream(constructors[0].getParameters())
			.anyMatch((parameter) -> parameter.isNamePresent()
					&& DataTypes.fields(type).noneMatch((field) -> field.getName().equals(parameter.getName())))
				&& DataTypes.allFields(type).allMatch(DataTypes::isPlainField) && isSafe(type)
				&& fails(constructors[0]);
	}

	private static boolean fails(Constructor<?> constructor) {
		try {
			constructor.setAccessible(true);
			constructor.newInstance(Constructors.defaults(constructor));
			return false;
		}
		catch (ReflectiveOperationException | RuntimeException ex) {
			return true;
		}
	}

	/**
	 * Hides a constructor that would fail if Jackson called it.
	 */
	private static final class UnusableConstructors extends NopAnnotationIntrospector {

		private static final long serialVersionUID = 1L;

		@Override
		public JsonCreator.@Nullable Mode findCreatorAnnotation(MapperConfig<?> config, Annotated annotated) {
			return (annotated instanceof AnnotatedConstructor constructor
					&& needsOtherArguments(constructor.getDeclaringClass())) ? JsonCreator.Mode.DISABLED : null;
		}

	}

	/**
	 * Replaces an instantiator that has no usable constructor with an {@link Allocator}.
	 */
	private static final class Instantiators extends ValueInstantiators.Base {

		@Override
		public ValueInstantiator modifyValueInstantiator(DeserializationConfig config,
				BeanDescription.Supplier description, ValueInstantiator instantiator) {
			JavaType type = description.getType();
			if (type.isContainerType() || type.isAbstract() || NameableClasses.isJdk(type.getRawClass())
					|| canCreate(instantiator) || !isSafe(type.getRawClass())) {
				return instantiator;
			}
			return new Allocator(instantiator, type.getRawClass());
		}

	}

	/**
	 * Creates an instance with Objenesis, without running any constructor. To Jackson,
	 * this looks like a default constructor.
	 */
	private static final class Allocator extends ValueInstantiator.Delegating {

		private static final long serialVersionUID = 1L;

		private final Class<?> type;

		Allocator(ValueInstantiator delegate, Class<?> type) {
			super(delegate);
			this.type = type;
		}

		@Override
		public ValueInstantiator createContextual(DeserializationContext context,
				BeanDescription.Supplier description) {
			return this;
		}

		@Override
		public boolean canInstantiate() {
			return true;
		}

		@Override
		public boolean canCreateUsingDefault() {
			return true;
		}

		@Override
		public Object createUsingDefault(DeserializationContext context) {
			return OBJENESIS.newInstance(this.type);
		}

	}

}
