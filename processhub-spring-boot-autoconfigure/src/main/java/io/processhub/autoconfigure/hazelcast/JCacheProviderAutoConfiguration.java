/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.hazelcast;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Auto-configuration that offers Hazelcast's JCache provider to Spring Boot's cache
 * auto-configuration if the application turns out to define Hazelcast itself. It applies
 * even if the hubs are disabled, because Hazelcast is still on the classpath.
 *
 * @since 0.1.0
 * @see JCacheProviderFilter
 */
@AutoConfiguration(afterName = "org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration",
		beforeName = "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration")
@ConditionalOnClass(name = "javax.cache.Caching")
@Import(JCacheProviderAutoConfiguration.Registrar.class)
public final class JCacheProviderAutoConfiguration {

	/**
	 * Registers no bean. A registrar is the only callback that runs between the
	 * conditions of two auto-configurations.
	 */
	static class Registrar implements ImportBeanDefinitionRegistrar {

		private final ListableBeanFactory beanFactory;

		private final Environment environment;

		Registrar(BeanFactory beanFactory, Environment environment) {
			this.beanFactory = (ListableBeanFactory) beanFactory;
			this.environment = environment;
		}

		@Override
		public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
			JCacheProviderFilter.beforeCacheDetection(this.beanFactory, this.environment);
		}

	}

}
