/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.Aware;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the dependencies of a bean by inspecting its injection points. Spring records
 * dependencies only once it has created an instance, and never for an
 * {@code ObjectProvider}.
 */
final class InjectedBeans {

	private static final Set<String> ANNOTATIONS = Set.of("org.springframework.beans.factory.annotation.Autowired",
			"jakarta.inject.Inject", "jakarta.annotation.Resource");

	/**
	 * The annotations that inject something other than a bean.
	 */
	private static final Set<String> VALUE_ANNOTATIONS = Set.of(Value.class.getName(),
			"jakarta.persistence.PersistenceContext", "jakarta.persistence.PersistenceUnit");

	private static final Log logger = LogFactory.getLog(InjectedBeans.class);

	private final ConfigurableListableBeanFactory beanFactory;

	InjectedBeans(ConfigurableListableBeanFactory beanFactory) {
		this.beanFactory = beanFactory;
	}

	/**
	 * Return the names of all beans whose type matches an injection point of the given
	 * bean.
	 */
	Set<String> names(String beanName) {
		Set<String> names = new LinkedHashSet<>();
		types(beanName)
			.forEach((type) -> names.addAll(List.of(this.beanFactory.getBeanNamesForType(type, true, false))));
		return names;
	}

	/**
	 * Return the bean types that the injection points of a bean ask for.
	 */
	List<ResolvableType> types(String beanName) {
		return points(beanName).stream()
			.map((point) -> beanType(point.getResolvableType()))
			.filter((type) -> type.resolve(Object.class) != Object.class)
			.toList();
	}

	/**
	 * Return the injection points of a bean, as far as its class and factory method
	 * reveal them. The parameters of all constructors are included.
	 */
	List<DependencyDescriptor> points(String beanName) {
		List<DependencyDescriptor> points = new ArrayList<>();
		try {
			addPoints(points, beanName);
		}
		catch (IllegalStateException | LinkageError ex) {
			logger.debug("The class of the bean '" + beanName + "' refers to a missing class", ex);
		}
		return points;
	}

	private void addPoints(List<DependencyDescriptor> points, String beanName) {
		Method factoryMethod = factoryMethod(beanName);
		if (factoryMethod != null) {
			addParameters(points, factoryMethod);
		}
		Class<?> target = AutoProxyUtils.determineTargetClass(this.beanFactory, beanName);
		if (target != null) {
			Class<?> userClass = ClassUtils.getUserClass(target);
			if (factoryMethod == null) {
				for (Constructor<?> constructor : userClass.getDeclaredConstructors()) {
					addParameters(points, constructor);
				}
			}
			ReflectionUtils.doWithFields(userClass, (field) -> {
				DependencyDescriptor point = new DependencyDescriptor(field, true);
				point.setContainingClass(userClass);
				points.add(point);
			}, InjectedBeans::isInjected);
			ReflectionUtils.doWithMethods(userClass, (method) -> addParameters(points, method),
					InjectedBeans::isInjected);
		}
	}

	/**
	 * Return the constructors and methods through which Spring may pass beans or other
	 * values to a bean. The constructors are included even if a factory method calls
	 * them.
	 */
	List<Executable> injectors(String beanName, Class<?> userClass) {
		List<Executable> injectors = new ArrayList<>(List.of(userClass.getDeclaredConstructors()));
		Optional.ofNullable(factoryMethod(beanName)).ifPresent(injectors::add);
		ReflectionUtils.doWithMethods(userClass, injectors::add, InjectedBeans::isProvided);
		ClassUtils.getAllInterfacesForClassAsSet(userClass)
			.stream()
			.filter(Aware.class::isAssignableFrom)
			.forEach((aware) -> injectors.addAll(List.of(aware.getMethods())));
		return injectors;
	}

	private @Nullable Method factoryMethod(String beanName) {
		return (this.beanFactory.getMergedBeanDefinition(beanName) instanceof RootBeanDefinition definition)
				? definition.getResolvedFactoryMethod() : null;
	}

	/**
	 * Return whether Spring provides a bean or another value to a field or method.
	 */
	static boolean isProvided(AnnotatedElement element) {
		return Stream.concat(ANNOTATIONS.stream(), VALUE_ANNOTATIONS.stream())
			.anyMatch(MergedAnnotations.from(element)::isPresent);
	}

	static boolean isInjected(AnnotatedElement element) {
		return Arrays.stream(element.getAnnotations())
			.anyMatch((annotation) -> ANNOTATIONS.contains(annotation.annotationType().getName()));
	}

	private static void addParameters(List<DependencyDescriptor> points, Executable executable) {
		for (int i = 0; i < executable.getParameterCount(); i++) {
			points.add(new DependencyDescriptor(MethodParameter.forExecutable(executable, i), true));
		}
	}

	private static ResolvableType beanType(ResolvableType type) {
		Class<?> raw = type.resolve(Object.class);
		boolean holder = raw == Optional.class || ObjectFactory.class.isAssignableFrom(raw)
				|| Collection.class.isAssignableFrom(raw) || Map.class.isAssignableFrom(raw);
		return holder ? type.getGeneric(Math.max(0, type.getGenerics().length - 1)) : type;
	}

}
