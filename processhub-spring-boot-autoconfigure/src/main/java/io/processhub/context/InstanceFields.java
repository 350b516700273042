/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.stereotype.Component;
import org.springframework.util.ReflectionUtils;

import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessTimer;

/**
 * The instance fields of a process class that are neither part of its state nor provided
 * by Spring or the hub.
 */
final class InstanceFields {

	private final ConfigurableListableBeanFactory beanFactory;

	private final HandlerMethods bean;

	private final List<Executable> injectors;

	private final List<Field> own = new ArrayList<>();

	private final List<Field> injected = new ArrayList<>();

	InstanceFields(ConfigurableListableBeanFactory beanFactory, HandlerMethods bean) {
		this.beanFactory = beanFactory;
		this.bean = bean;
		this.injectors = new InjectedBeans(beanFactory).injectors(bean.beanName(), bean.userClass());
		List<Field> fields = new ArrayList<>();
		ReflectionUtils.doWithFields(bean.userClass(), fields::add, InstanceFields::isCandidate);
		ParameterFields parameters = new ParameterFields(fields, this.injectors);
		for (Field field : fields) {
			// A bean that no parameter provides may have been looked up
			boolean isInjected = InjectedBeans.isProvided(field) || parameters.isAssigned(field)
					|| (isComponent(field) && !parameters.fitsAnyParameter(field));
			(isInjected ? this.injected : this.own).add(field);
		}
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
		return InjectedBeans.isProvided(field) || isComponent(field);
	}

	private static boolean isComponent(Field field) {
		return AnnotatedElementUtils.hasAnnotation(field.getType(), Component.class);
	}

	static boolean isValue(Class<?> type) {
		return BeanUtils.isSimpleValueType(type) || TemporalAmount.class.isAssignableFrom(type);
	}

	/**
	 * Return whether Spring may inject the {@link ProcessContext} into an instance, or
	 * into a prototype bean of that instance. Only values and singletons cannot hold it.
	 */
	boolean mayInjectContext() {
		List<Class<?>> types = new ArrayList<>();
		this.injectors.forEach((injector) -> types.addAll(List.of(injector.getParameterTypes())));
		ReflectionUtils.doWithFields(this.bean.userClass(), (field) -> types.add(field.getType()),
				InjectedBeans::isProvided);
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
