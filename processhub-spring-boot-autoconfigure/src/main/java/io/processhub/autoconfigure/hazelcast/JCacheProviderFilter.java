/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.hazelcast;

import java.util.Collection;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Keeps the JCache provider in Hazelcast's jar from changing the caches of an application
 * that has Hazelcast only because of the starter. As the only provider, it would make
 * Spring Boot prefer JCache to other cache libraries. As a second provider, it would make
 * Spring Boot skip JCache, and {@code Caching.getCachingProvider()} would fail, for
 * example in Hibernate's second-level cache.
 * <p>
 * The provider is therefore removed from JCache's list of discovered providers, unless
 * the application {@link ApplicationHazelcast defines Hazelcast} itself, or asks for
 * JCache and has no other provider. It can always be selected by its class name or with a
 * system property. This class is an initializer so that it also applies to test slices.
 */
final class JCacheProviderFilter implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	private static final String CACHING = "javax.cache.Caching";

	private static final String PROVIDER = "com.hazelcast.cache.HazelcastCachingProvider";

	private static final Log logger = LogFactory.getLog(JCacheProviderFilter.class);

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		context.addBeanFactoryPostProcessor(new BeanDefinitionRegistryPostProcessor() {

			@Override
			public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
				beforeCacheDetection(context.getBeanFactory(), context.getEnvironment());
			}

			@Override
			public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
				// Spring Boot has chosen the cache type, so any later lookup is a request
				// for JCache
				update(beanFactory, true);
			}

		});
	}

	/**
	 * Prepare the list of providers for the conditions of Spring Boot's cache
	 * auto-configuration.
	 */
	static void beforeCacheDetection(ListableBeanFactory beanFactory, Environment environment) {
		update(beanFactory, "jcache".equalsIgnoreCase(environment.getProperty("spring.cache.type"))
				|| environment.containsProperty("spring.cache.jcache.config"));
	}

	private static synchronized void update(ListableBeanFactory beanFactory, boolean jcacheRequested) {
		ClassLoader classLoader = JCacheProviderFilter.class.getClassLoader();
		if (!ClassUtils.isPresent(CACHING, classLoader) || !ClassUtils.isPresent(PROVIDER, classLoader)
				|| System.getProperty("javax.cache.spi.CachingProvider") != null
				|| System.getProperty("hazelcast.jcache.provider.type") != null) {
			return;
		}
		try {
			Class<?> caching = ClassUtils.forName(CACHING, classLoader);
			// JCache returns a live view of the providers that it has discovered
			Collection<?> providers = (Collection<?>) caching.getMethod("getCachingProviders").invoke(null);
			if (ApplicationHazelcast.isDefined(beanFactory)
					|| (jcacheRequested && providers.stream().allMatch(JCacheProviderFilter::isHazelcast))) {
				// A lookup by name adds the provider to the list if it is missing
				caching.getMethod("getCachingProvider", String.class).invoke(null, PROVIDER);
			}
			else {
				providers.removeIf(JCacheProviderFilter::isHazelcast);
			}
		}
		catch (ReflectiveOperationException ex) {
			// A provider that cannot be loaded must fail only applications that use
			// JCache
			logger.debug("Could not list the JCache providers", ex);
		}
	}

	private static boolean isHazelcast(Object provider) {
		return provider.getClass().getName().equals(PROVIDER);
	}

}
