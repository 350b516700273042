/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanNameGenerator;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationBeanNameGenerator;
import org.springframework.context.annotation.AnnotationConfigUtils;
import org.springframework.context.annotation.FullyQualifiedAnnotationBeanNameGenerator;
import org.springframework.context.annotation.ScannedGenericBeanDefinition;
import org.springframework.core.annotation.AnnotationAttributes;

import io.processhub.annotation.HubProcess;

/**
 * {@link BeanNameGenerator} that follows Spring's defaults, but allows two hubs to have
 * process types with the same name. If a component scan finds a process bean whose name
 * is already used by a process bean of another hub, {@code @} and the hub id are appended
 * to its bean name. Backs off if the application has registered its own generator.
 */
public final class HubProcessBeanNames
		implements BeanNameGenerator, ApplicationContextInitializer<ConfigurableApplicationContext> {

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		SingletonBeanRegistry singletons = context.getBeanFactory();
		if (!singletons.containsSingleton(AnnotationConfigUtils.CONFIGURATION_BEAN_NAME_GENERATOR)) {
			singletons.registerSingleton(AnnotationConfigUtils.CONFIGURATION_BEAN_NAME_GENERATOR, this);
		}
	}

	@Override
	public String generateBeanName(BeanDefinition definition, BeanDefinitionRegistry registry) {
		if (!(definition instanceof ScannedGenericBeanDefinition scanned)) {
			// Imported configuration classes get fully qualified names, as they do by
			// default
			return FullyQualifiedAnnotationBeanNameGenerator.INSTANCE.generateBeanName(definition, registry);
		}
		String name = AnnotationBeanNameGenerator.INSTANCE.generateBeanName(definition, registry);
		String hub = hub(scanned);
		if (hub == null || !registry.containsBeanDefinition(name)) {
			return name;
		}
		BeanDefinition other = registry.getBeanDefinition(name);
		String otherHub = (other instanceof AnnotatedBeanDefinition annotated) ? hub(annotated) : null;
		return (otherHub == null || otherHub.equals(hub)) ? name : name + "@" + hub;
	}

	private static @Nullable String hub(AnnotatedBeanDefinition definition) {
		AnnotationAttributes annotation = AnnotationAttributes
			.fromMap(definition.getMetadata().getAnnotationAttributes(HubProcess.class.getName()));
		return (annotation != null) ? annotation.getString("hub") : null;
	}

}
