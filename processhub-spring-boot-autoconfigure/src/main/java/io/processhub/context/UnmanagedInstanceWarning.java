/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotationUtils;

import io.processhub.annotation.HubProcess;

/**
 * Logs a warning, once for each process bean, when Spring creates an instance that no hub
 * has requested. This covers every way of obtaining a bean, including those that the
 * {@link ProcessInjectionCheck} cannot see.
 */
public final class UnmanagedInstanceWarning implements BeanPostProcessor {

	private static final Log logger = LogFactory.getLog(UnmanagedInstanceWarning.class);

	/**
	 * The name of the bean that a hub is creating on the current thread.
	 */
	private static final ThreadLocal<@Nullable String> MANAGED = new ThreadLocal<>();

	private final ConfigurableListableBeanFactory beanFactory;

	private final Set<String> reported = ConcurrentHashMap.newKeySet();

	public UnmanagedInstanceWarning(ConfigurableListableBeanFactory beanFactory) {
		this.beanFactory = beanFactory;
	}

	/**
	 * Create an instance of a process bean on behalf of a hub.
	 */
	static Object createManaged(BeanFactory beanFactory, String beanName) {
		String previous = MANAGED.get();
		MANAGED.set(beanName);
		try {
			return beanFactory.getBean(beanName);
		}
		finally {
			MANAGED.set(previous);
		}
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		if (!beanName.equals(MANAGED.get()) && isProcess(bean, beanName) && this.reported.add(beanName)) {
			List<String> requesters = Arrays.stream(this.beanFactory.getBeanDefinitionNames())
				.filter((name) -> !name.equals(beanName) && this.beanFactory.isCurrentlyInCreation(name))
				.toList();
			logger.warn(
					("An instance of the @HubProcess bean '%s' was created outside the hub%s. The instance is not a "
							+ "process: it receives no messages, and its state is neither shared nor saved. %s")
						.formatted(beanName, requesters.isEmpty() ? "" : ", for one of the beans " + requesters,
								ProcessInjectionCheck.REMEDY),
					requesters.isEmpty() ? new Throwable("The instance was requested here") : null);
		}
		return bean;
	}

	private boolean isProcess(Object bean, String beanName) {
		return this.beanFactory.containsBeanDefinition(beanName)
				&& this.beanFactory.getMergedBeanDefinition(beanName).isPrototype()
				&& AnnotationUtils.findAnnotation(bean.getClass(), HubProcess.class) != null;
	}

}
