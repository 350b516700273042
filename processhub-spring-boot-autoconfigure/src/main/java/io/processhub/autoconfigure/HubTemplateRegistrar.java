/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.AutowireCandidateQualifier;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

import io.processhub.HubProcessSupervisor;
import io.processhub.core.ProcessHubTemplate;

/**
 * Registers a {@link ProcessHubTemplate} and a {@link HubProcessSupervisor} bean for each
 * configured hub, with the hub id as their qualifier. These beans are not default
 * candidates, so an injection point without a qualifier receives the bean of the primary
 * hub.
 */
final class HubTemplateRegistrar implements ImportBeanDefinitionRegistrar {

	private static final String HUBS = ProcessHubAutoConfiguration.HUBS;

	private final Environment environment;

	HubTemplateRegistrar(Environment environment) {
		this.environment = environment;
	}

	@Override
	public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
		if (!registry.containsBeanDefinition(HUBS)) {
			// Register no beans if the auto-configured hubs have backed off because a
			// ProcessHubs bean already exists
			return;
		}
		for (String hub : ConfiguredHubs.ids(this.environment)) {
			registry.registerBeanDefinition("processHubTemplate." + hub,
					definition(ProcessHubTemplate.class, "get", hub));
			registry.registerBeanDefinition("hubProcessSupervisor." + hub,
					definition(HubProcessSupervisor.class, "supervisor", hub));
		}
	}

	private static RootBeanDefinition definition(Class<?> type, String factoryMethod, String hub) {
		RootBeanDefinition definition = new RootBeanDefinition();
		definition.setTargetType(type);
		definition.setFactoryBeanName(HUBS);
		definition.setFactoryMethodName(factoryMethod);
		definition.getConstructorArgumentValues().addGenericArgumentValue(hub);
		definition.addQualifier(new AutowireCandidateQualifier(Qualifier.class, hub));
		definition.setDefaultCandidate(false);
		definition.setLazyInit(true);
		definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
		return definition;
	}

}
