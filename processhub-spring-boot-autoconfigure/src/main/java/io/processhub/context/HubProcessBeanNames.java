/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Field;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanNameGenerator;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationBeanNameGenerator;
import org.springframework.context.annotation.ConfigurationClassPostProcessor;
import org.springframework.core.annotation.AnnotationAttributes;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

import io.processhub.annotation.HubProcess;

/**
 * Allows two hubs to have process types with the same name. If a component scan finds a
 * process bean whose name is already used by a process bean of another hub, which Spring
 * would reject, {@code @} and the hub id are appended to its bean name. All other beans
 * keep their default names, and a {@link BeanNameGenerator} of the application takes
 * precedence.
 */
public final class HubProcessBeanNames
		implements ApplicationContextInitializer<ConfigurableApplicationContext>, BeanPostProcessor {

	private static final Log logger = LogFactory.getLog(HubProcessBeanNames.class);

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		context.getBeanFactory().addBeanPostProcessor(this);
	}

	/**
	 * Decorate the default generator of component scans. The field is set directly
	 * because Spring's public ways to set a generator also replace the generator for
	 * imports. Registrars such as those of Spring Data take that as a choice of the
	 * application, and name their beans differently.
	 */
	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		Field field = (bean instanceof ConfigurationClassPostProcessor)
				? ReflectionUtils.findField(ConfigurationClassPostProcessor.class, "componentScanBeanNameGenerator")
				: null;
		if (field != null) {
			ReflectionUtils.makeAccessible(field);
			if (ReflectionUtils.getField(field, bean) == AnnotationBeanNameGenerator.INSTANCE) {
				ReflectionUtils.setField(field, bean, (BeanNameGenerator) HubProcessBeanNames::generateBeanName);
			}
		}
		return bean;
	}

	private static String generateBeanName(BeanDefinition definition, BeanDefinitionRegistry registry) {
		String name = AnnotationBeanNameGenerator.INSTANCE.generateBeanName(definition, registry);
		String hub = hub(definition);
		if (hub == null || !registry.containsBeanDefinition(name)) {
			return name;
		}
		String otherHub = hub(registry.getBeanDefinition(name));
		return (otherHub == null || otherHub.equals(hub)) ? name : name + "@" + hub;
	}

	/**
	 * If a bean name has the suffix, warn about each of the two beans whose type name is
	 * its bean name. The names are left as they are, because they may have been stored.
	 */
	static void warnIfNamedByScanOrder(ListableBeanFactory beanFactory, String beanName, HubProcess annotation) {
		String suffix = "@" + annotation.hub();
		if (!beanName.endsWith(suffix) || beanName.equals(annotation.value())) {
			return;
		}
		String first = beanName.substring(0, beanName.length() - suffix.length());
		if (beanFactory.containsBeanDefinition(first)) {
			warnIfUnnamed(beanFactory, first);
			warnIfUnnamed(beanFactory, beanName);
		}
	}

	private static void warnIfUnnamed(ListableBeanFactory beanFactory, String beanName) {
		HubProcess annotation = beanFactory.findAnnotationOnBean(beanName, HubProcess.class, false);
		if (annotation != null && !StringUtils.hasText(annotation.value())) {
			logger.warn(("The name of the process type '%1$s' (%2$s) depends on the order of the component scan, "
					+ "because a process bean of another hub has the same default bean name. If the order changes, "
					+ "the hub no longer finds the type of its existing processes. "
					+ "Keep the current name with @HubProcess(value = \"%1$s\", ...)")
				.formatted(beanName, beanFactory.getType(beanName, false)));
		}
	}

	private static @Nullable String hub(BeanDefinition definition) {
		AnnotationAttributes annotation = (definition instanceof AnnotatedBeanDefinition annotated)
				? AnnotationAttributes
					.fromMap(annotated.getMetadata().getAnnotationAttributes(HubProcess.class.getName()))
				: null;
		return (annotation != null) ? annotation.getString("hub") : null;
	}

}
