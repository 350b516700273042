/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.Aware;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.stereotype.Component;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessTimer;

/**
 * The instance fields of a process class that are neither part of its state nor provided
 * by Spring or the hub.
 */
final class InstanceFields {

	private static final List<String> INJECTING = List.of(Autowired.class.getName(), Value.class.getName(),
			"jakarta.annotation.Resource", "jakarta.inject.Inject", "jakarta.persistence.PersistenceContext",
			"jakarta.persistence.PersistenceUnit");

	private final ConfigurableListableBeanFactory beanFactory;

	private final HandlerMethods bean;

	private final List<Field> own = new ArrayList<>();

	private final List<Field> injected = new ArrayList<>();

	InstanceFields(ConfigurableListableBeanFactory beanFactory, HandlerMethods bean) {
		this.beanFactory = beanFactory;
		this.bean = bean;
		List<Parameter> parameters = injectedParameters();
		ReflectionUtils.doWithFields(bean.userClass(), (field) -> {
			boolean isInjected = isInjected(field) || parameters.stream().anyMatch((each) -> receives(field, each));
			(isInjected ? this.injected : this.own).add(field);
		}, InstanceFields::isCandidate);
	}

	private static boolean isCandidate(Field field) {
		return !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()
				&& !field.isAnnotationPresent(ProcessState.class) && field.getType() != ProcessContext.class
				&& field.getType() != ProcessTimer.class;
	}

	/**
	 * Return whether the declaration of a field shows that Spring provides its value.
	 */
	static boolean isInjected(Field field) {
		return hasInjectingAnnotation(field) || AnnotatedElementUtils.hasAnnotation(field.getType(), Component.class);
	}

	private static boolean hasInjectingAnnotation(AnnotatedElement element) {
		return INJECTING.stream().anyMatch(MergedAnnotations.from(element)::isPresent);
	}

	private List<Parameter> injectedParameters() {
		Class<?> userClass = this.bean.userClass();
		List<Executable> executables = new ArrayList<>(List.of(userClass.getDeclaredConstructors()));
		if (this.beanFactory.getMergedBeanDefinition(this.bean.beanName()) instanceof RootBeanDefinition definition
				&& definition.getResolvedFactoryMethod() instanceof Method factoryMethod) {
			executables.add(factoryMethod);
		}
		ReflectionUtils.doWithMethods(userClass, executables::add, InstanceFields::hasInjectingAnnotation);
		ClassUtils.getAllInterfacesForClassAsSet(userClass)
			.stream()
			.filter(Aware.class::isAssignableFrom)
			.forEach((aware) -> executables.addAll(List.of(aware.getMethods())));
		return executables.stream().flatMap((executable) -> Stream.of(executable.getParameters())).toList();
	}

	/**
	 * Return whether a field receives the value of an injected parameter. The type is
	 * sufficient evidence for a service. For data, such as a number or a list, the name
	 * must match too, because a class often has several fields of such a type.
	 */
	private static boolean receives(Field field, Parameter parameter) {
		Class<?> type = field.getType();
		if (!ClassUtils.isAssignable(type, parameter.getType())) {
			return false;
		}
		boolean data = isValue(type) || type.isArray() || type == Object.class
				|| Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
		return !data || field.getName().equals(parameter.getName())
				|| parameter.getDeclaringExecutable().getName().equalsIgnoreCase("set" + field.getName());
	}

	private static boolean isValue(Class<?> type) {
		return BeanUtils.isSimpleValueType(type) || TemporalAmount.class.isAssignableFrom(type);
	}

	/**
	 * Return whether Spring may inject the {@link ProcessContext} into an instance, or
	 * into a prototype bean of that instance. Only values and singletons cannot hold it.
	 */
	boolean mayInjectContext() {
		List<Class<?>> types = new ArrayList<>();
		injectedParameters().forEach((parameter) -> types.add(parameter.getType()));
		ReflectionUtils.doWithFields(this.bean.userClass(), (field) -> types.add(field.getType()),
				InstanceFields::hasInjectingAnnotation);
		return !types.stream().allMatch((type) -> isValue(type) || hasOnlySingletons(type));
	}

	private boolean hasOnlySingletons(Class<?> type) {
		String[] names = this.beanFactory.getBeanNamesForType(type, true, false);
		return type != Object.class && names.length > 0
				&& names.length == this.beanFactory.getBeanNamesForType(type, false, false).length;
	}

	/**
	 * Refuse the fields that look like state, but would be reset in each new instance.
	 */
	void rejectUnmarked(String hub) {
		List<String> names = this.own.stream().filter(InstanceFields::isUnmarked).map(Field::getName).toList();
		if (!names.isEmpty()) {
			throw new HubConfigurationException(hub,
					"The @HubProcess bean '%s' would lose the values of the fields %s whenever a process moves or restarts."
						.formatted(this.bean.beanName(), names),
					("In %s, annotate each of these fields with @ProcessState to keep its value, or declare it "
							+ "'transient' (Kotlin: @Transient) if each instance may start with its initial value. If the "
							+ "type has nothing to keep, set durable = Durability.NONE.")
						.formatted(this.bean.userClass().getName()));
		}
	}

	private static boolean isUnmarked(Field field) {
		// The application cannot change the fields that it inherits from the JDK or
		// Spring
		String owner = field.getDeclaringClass().getName();
		return !Modifier.isFinal(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())
				&& !owner.startsWith("java.") && !owner.startsWith("org.springframework.");
	}

	/**
	 * Return whether a field can refer to an object of the state, as an index or a cache
	 * does. A prototype bean counts too, because it belongs to the instance.
	 */
	boolean mayReferToState() {
		return this.own.stream().anyMatch((field) -> !isValue(field.getType()))
				|| this.injected.stream().anyMatch(this::holdsPrototype);
	}

	private boolean holdsPrototype(Field field) {
		return !isValue(field.getType())
				&& Stream.of(this.beanFactory.getBeanNamesForType(field.getType(), true, false))
					.anyMatch((name) -> this.beanFactory.containsBeanDefinition(name)
							&& this.beanFactory.getMergedBeanDefinition(name).isPrototype());
	}

}
