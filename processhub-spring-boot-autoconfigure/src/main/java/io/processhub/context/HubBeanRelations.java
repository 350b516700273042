/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.AnnotatedElement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ReflectionUtils;

import io.processhub.annotation.HubProcess;
import io.processhub.core.ProcessHubTemplate;
import io.processhub.core.ProcessHubs;

/**
 * Determines from the injection points which beans use the hubs and which beans the
 * processes depend on, directly or transitively.
 */
final class HubBeanRelations {

	private final ConfigurableListableBeanFactory beanFactory;

	private final InjectedBeans injected;

	HubBeanRelations(ConfigurableListableBeanFactory beanFactory) {
		this.beanFactory = beanFactory;
		this.injected = new InjectedBeans(beanFactory);
	}

	/**
	 * Return the name of the {@link ManagedProcessHubs} bean.
	 */
	String hubs() {
		return this.beanFactory.getBeanNamesForType(ManagedProcessHubs.class, false, false)[0];
	}

	/**
	 * Return the names of the beans that depend on the hubs, directly or transitively. A
	 * bean is not included merely because the configuration class that declares it
	 * depends on the hubs.
	 */
	Set<String> users() {
		String hubs = hubs();
		return closure(List.of(hubs),
				(bean) -> Arrays.stream(this.beanFactory.getDependentBeans(bean))
					.filter((user) -> bean.equals(hubs) || !isMadeBy(user, bean))
					.toList());
	}

	/**
	 * Return the names of the singletons that have an injection point for a hub. This
	 * includes lazy injection points such as an {@code ObjectProvider}, for which Spring
	 * records no dependency.
	 */
	List<String> lazyUsers() {
		return Arrays.stream(this.beanFactory.getSingletonNames())
			.filter((bean) -> this.beanFactory.containsBeanDefinition(bean)
					&& this.injected.types(bean).stream().anyMatch(HubBeanRelations::isHub))
			.toList();
	}

	/**
	 * Return the names of the {@link Executor} beans to which the given beans can submit
	 * tasks, directly or through their dependencies. Spring records no dependency on the
	 * executor of an {@code @Async} or {@code @Scheduled} method, so such a method counts
	 * as a use of every executor.
	 */
	List<String> executorsOf(Collection<String> beans) {
		List<String> executors = List.of(this.beanFactory.getBeanNamesForType(Executor.class, false, false));
		Set<String> reachable = new LinkedHashSet<>(beans);
		beans.stream()
			.filter(this.beanFactory::containsBeanDefinition)
			.forEach((bean) -> reachable.addAll(this.injected.names(bean)));
		reachable.addAll(closure(reachable, (bean) -> List.of(this.beanFactory.getDependenciesForBean(bean))));
		return reachable.stream().anyMatch(this::hasBackgroundMethods) ? executors
				: executors.stream().filter(reachable::contains).toList();
	}

	private boolean hasBackgroundMethods(String bean) {
		Object singleton = this.beanFactory.getSingleton(bean);
		if (singleton == null) {
			return false;
		}
		Class<?> type = AopUtils.getTargetClass(singleton);
		try {
			return isBackground(type) || Arrays.stream(ReflectionUtils.getUniqueDeclaredMethods(type))
				.anyMatch(HubBeanRelations::isBackground);
		}
		catch (IllegalStateException | LinkageError ex) {
			// The class refers to a missing class, so Spring cannot have found such
			// methods
			return false;
		}
	}

	private static boolean isBackground(AnnotatedElement element) {
		MergedAnnotations annotations = MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY);
		return annotations.isPresent(Async.class) || annotations.isPresent(Scheduled.class);
	}

	private static boolean isHub(ResolvableType type) {
		Class<?> raw = type.resolve(Object.class);
		return raw == ProcessHubs.class || (raw != Object.class && raw.isAssignableFrom(ProcessHubTemplate.class));
	}

	private boolean isMadeBy(String bean, String factory) {
		return this.beanFactory.containsBeanDefinition(bean)
				&& factory.equals(this.beanFactory.getMergedBeanDefinition(bean).getFactoryBeanName());
	}

	/**
	 * Return the names of the beans that the processes or the hubs depend on, directly or
	 * transitively.
	 */
	Set<String> dependencies() {
		String hubs = hubs();
		List<String> processes = processes(this.beanFactory);
		List<String> needing = new ArrayList<>(processes);
		needing.add(hubs);
		List<String> invoked = new ArrayList<>(HubTaskScanner.taskBeans(this.beanFactory));
		invoked.addAll(ProjectionBeans.names(this.beanFactory));
		needing.addAll(invoked);
		Set<String> needs = closure(needing, (bean) -> {
			Set<String> needed = new LinkedHashSet<>(List.of(this.beanFactory.getDependenciesForBean(bean)));
			if (processes.contains(bean)) {
				// Spring records the dependencies of a prototype only once an instance
				// has been created, so inspect the class as well
				needed.addAll(this.injected.names(bean));
			}
			return needed;
		});
		needs.addAll(invoked);
		needs.remove(hubs);
		return needs;
	}

	/**
	 * Return the names of the {@link HubProcess} beans.
	 */
	static List<String> processes(ConfigurableListableBeanFactory beanFactory) {
		return Arrays.stream(beanFactory.getBeanDefinitionNames())
			.filter((bean) -> beanFactory.findAnnotationOnBean(bean, HubProcess.class, false) != null)
			.toList();
	}

	private static Set<String> closure(Collection<String> beans, Function<String, Collection<String>> next) {
		Set<String> found = new LinkedHashSet<>();
		Deque<String> left = new ArrayDeque<>(beans);
		while (!left.isEmpty()) {
			for (String bean : next.apply(left.remove())) {
				if (found.add(bean)) {
					left.add(bean);
				}
			}
		}
		return found;
	}

}
