/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.ResolvableType;

import io.processhub.annotation.HubProcess;

/**
 * Rejects an injection point that only a process bean can satisfy, because Spring would
 * inject a new instance that no hub manages. Beans that have not been created yet are
 * checked too. Collections, providers and lookups can be deliberate, so they are left to
 * the {@link UnmanagedInstanceWarning}.
 */
public final class ProcessInjectionCheck implements SmartInitializingSingleton {

	static final String REMEDY = "Inject ProcessHubOperations instead, and call the process through "
			+ "hub.client(type, id) or hub.call(id, message). To inject such a client, declare it as a @Primary bean "
			+ "whose name differs from that of the process bean.";

	private final DefaultListableBeanFactory beanFactory;

	public ProcessInjectionCheck(DefaultListableBeanFactory beanFactory) {
		this.beanFactory = beanFactory;
	}

	@Override
	public void afterSingletonsInstantiated() {
		List<String> processes = List
			.of(BeanFactoryUtils.beanNamesForAnnotationIncludingAncestors(this.beanFactory, HubProcess.class));
		if (processes.isEmpty()) {
			return;
		}
		List<? extends Class<?>> classes = processes.stream()
			.map(this.beanFactory::getType)
			.filter(Objects::nonNull)
			.toList();
		InjectedBeans injected = new InjectedBeans(this.beanFactory);
		for (String bean : this.beanFactory.getBeanDefinitionNames()) {
			if (this.beanFactory.getMergedBeanDefinition(bean).isAbstract()) {
				continue;
			}
			for (DependencyDescriptor point : injected.points(bean)) {
				ResolvableType declared = point.getResolvableType();
				Class<?> type = ((declared.toClass() == Optional.class) ? declared.getGeneric() : declared).toClass();
				if (type != Object.class && classes.stream().anyMatch(type::isAssignableFrom)) {
					check(bean, point, type, processes);
				}
			}
		}
	}

	private void check(String bean, DependencyDescriptor point, Class<?> type, List<String> processes) {
		boolean process = processes.contains(bean);
		// A process may use the class of another process type as its private delegate
		if ((process && !type.isInterface()) || !isAutowired(bean, process, point)) {
			return;
		}
		DependencyDescriptor nested = new DependencyDescriptor(point);
		if (point.getDependencyType() == Optional.class) {
			nested.increaseNestingLevel();
		}
		List<String> candidates = Arrays
			.stream(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.beanFactory, type))
			.filter((candidate) -> process || !candidate.equals(bean))
			.filter((candidate) -> this.beanFactory.isAutowireCandidate(candidate, nested))
			.toList();
		if (!candidates.isEmpty() && processes.containsAll(candidates)) {
			throw new HubConfigurationException("",
					("The bean '%s' injects %s into %s, so it would get a new instance of the @HubProcess bean '%s' "
							+ "that runs outside the hub and shares no state with any process.")
						.formatted(bean, type.getName(), point, candidates.get(0)),
					REMEDY);
		}
	}

	/**
	 * Return whether Spring is certain to resolve an injection point by its type.
	 */
	private boolean isAutowired(String bean, boolean process, DependencyDescriptor point) {
		if (this.beanFactory.getAutowireCandidateResolver().getSuggestedValue(point) != null) {
			return false;
		}
		if (InjectedBeans.isInjected(point.getAnnotatedElement()) && !(point.getMember() instanceof Constructor)) {
			return true;
		}
		// The arguments of a constructor or factory method can also come from the bean
		// definition, or from the code that requests a prototype
		BeanDefinition definition = this.beanFactory.getMergedBeanDefinition(bean);
		if (definition.hasConstructorArgumentValues() || (definition.isPrototype() && !process)
				|| (definition instanceof AbstractBeanDefinition details && details.getInstanceSupplier() != null)) {
			return false;
		}
		return !(point.getMember() instanceof Constructor<?> constructor)
				|| (definition.getFactoryMethodName() == null && (InjectedBeans.isInjected(constructor)
						|| constructor.getDeclaringClass().getDeclaredConstructors().length == 1));
	}

}
