/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

import io.processhub.annotation.Durability;
import io.processhub.process.HubRunnable;
import io.processhub.process.StateProjection;
import io.processhub.state.Projection;

/**
 * Finds the {@link StateProjection} beans of process classes. The beans are instantiated
 * on first use, because they may depend on a hub.
 */
final class ProjectionBeans {

	private static final Log logger = LogFactory.getLog(ProjectionBeans.class);

	private final Set<String> used = new HashSet<>();

	private final ConfigurableListableBeanFactory beanFactory;

	ProjectionBeans(ConfigurableListableBeanFactory beanFactory) {
		this.beanFactory = beanFactory;
	}

	static List<String> names(ListableBeanFactory beanFactory) {
		return List.of(beanFactory.getBeanNamesForType(StateProjection.class, true, false));
	}

	/**
	 * Return the projections whose type argument is the class of a process or one of its
	 * supertypes, or {@code null} if there are none.
	 */
	@Nullable Projection find(HandlerMethods process, ProcessAttributes attributes, Durability durability) {
		String hub = attributes.hub();
		List<String> names = names(this.beanFactory).stream()
			.filter((name) -> processClass(name, hub).isAssignableFrom(process.userClass()))
			.toList();
		if (names.isEmpty()) {
			return null;
		}
		this.used.addAll(names);
		String subject = "The StateProjection '%s' of the @HubProcess bean '%s'".formatted(names.get(0),
				process.beanName());
		if (durability != Durability.STORE || attributes.annotation().callerRuns()
				|| HubRunnable.class.isAssignableFrom(process.userClass())) {
			throw new HubConfigurationException(hub, subject + " cannot share a transaction with the state.",
					"Use durable = STORE, which is the default if the application has a DataSource, and use neither 'callerRuns' nor HubRunnable.");
		}
		Consumer<Runnable> transactions = ClassUtils.isPresent("org.springframework.transaction.TransactionManager",
				getClass().getClassLoader()) ? ProjectionTransactions.find(this.beanFactory) : null;
		if (transactions == null) {
			throw new HubConfigurationException(hub, subject + " has no transaction manager.",
					"Define a PlatformTransactionManager for the DataSource of the process store. If there are several, make that one @Primary.");
		}
		return new Projection(new Composite(SingletonSupplier.of(() -> names.stream().map(this::bean).toList())),
				transactions);
	}

	private Class<?> processClass(String name, String hub) {
		ResolvableType declared = this.beanFactory.containsBeanDefinition(name)
				? this.beanFactory.getMergedBeanDefinition(name).getResolvableType() : ResolvableType.NONE;
		return Stream.of(declared, ResolvableType.forClass(AutoProxyUtils.determineTargetClass(this.beanFactory, name)))
			.map((type) -> type.as(StateProjection.class).getGeneric(0).toClass())
			.filter((type) -> type != Object.class)
			.findFirst()
			.orElseThrow(() -> new HubConfigurationException(hub,
					"The StateProjection '%s' does not declare the class of its process.".formatted(name),
					"Declare the bean with a type such as StateProjection<OrderProcess>."));
	}

	@SuppressWarnings("unchecked")
	private StateProjection<Object> bean(String name) {
		return this.beanFactory.getBean(name, StateProjection.class);
	}

	void warnOfUnused() {
		names(this.beanFactory).stream()
			.filter((name) -> !this.used.contains(name))
			.forEach((name) -> logger.warn(
					"The StateProjection '%s' is never called, because its type argument is not the class of a @HubProcess bean"
						.formatted(name)));
	}

	private record Composite(
			SingletonSupplier<List<StateProjection<Object>>> projections) implements StateProjection<Object> {

		@Override
		public void update(String id, Object process) {
			forEach((projection) -> projection.update(id, process));
		}

		@Override
		public void remove(String id) {
			forEach((projection) -> projection.remove(id));
		}

		private void forEach(Consumer<StateProjection<Object>> action) {
			try {
				this.projections.obtain().forEach(action);
			}
			catch (Exception ex) {
				// Kotlin and Lombok can throw checked exceptions without declaring them
				ReflectionUtils.rethrowRuntimeException(ex);
			}
		}
	}

}
