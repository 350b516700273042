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

import io.processhub.core.ProcessHubTemplate;

/**
 * Registers a {@link ProcessHubTemplate} bean for each configured hub, with the hub id as
 * its qualifier. These beans are not default candidates, so an injection point without a
 * qualifier receives the template of the primary hub.
 */
final class HubTemplateRegistrar implements ImportBeanDefinitionRegistrar {

	private static final String HUBS = ProcessHubAutoConfiguration.HUBS;

	private static final String PREFIX = "processHubTemplate.";

	private final Environment environment;

	HubTemplateRegistrar(Environment environment) {
		this.environment = environment;
	}

	@Override
	public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
		if (!registry.containsBeanDefinition(HUBS)) {
			// Register no templates if the auto-configured hubs have backed off because a
			// ProcessHubs bean already exists
			return;
		}
		for (String hub : ConfiguredHubs.ids(this.environment)) {
			RootBeanDefinition definition = new RootBeanDefinition();
			definition.setTargetType(ProcessHubTemplate.class);
			definition.setFactoryBeanName(HUBS);
			definition.setFactoryMethodName("get");
			definition.getConstructorArgumentValues().addGenericArgumentValue(hub);
			definition.addQualifier(new AutowireCandidateQualifier(Qualifier.class, hub));
			definition.setDefaultCandidate(false);
			definition.setLazyInit(true);
			definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
			registry.registerBeanDefinition(PREFIX + hub, definition);
		}
	}

}
