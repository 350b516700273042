/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Field;

import org.jspecify.annotations.Nullable;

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

	private static @Nullable String hub(BeanDefinition definition) {
		AnnotationAttributes annotation = (definition instanceof AnnotatedBeanDefinition annotated)
				? AnnotationAttributes
					.fromMap(annotated.getMetadata().getAnnotationAttributes(HubProcess.class.getName()))
				: null;
		return (annotation != null) ? annotation.getString("hub") : null;
	}

}
