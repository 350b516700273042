/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.util.List;
import java.util.Map;
import java.util.UUID;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.support.TestPropertySourceUtils;

/**
 * Gives each test context its own cluster. Otherwise, contexts that are cached for later
 * tests would form one cluster and run each other's processes, without the mocks of the
 * current test. If the application uses Hazelcast itself, they might even share a
 * Hazelcast instance. Cluster properties that the test sets inline take precedence.
 */
record SeparateClusterContextCustomizer() implements ContextCustomizer {

	private static final String TEST_PROPERTIES = TestPropertySourceUtils.INLINED_PROPERTIES_PROPERTY_SOURCE_NAME;

	private static final String OWN_INSTANCE = "processhub.cluster.own-instance";

	/**
	 * The property that makes the auto-configuration expose the separate member for
	 * injection, as it exposes the member in production.
	 */
	private static final String OWN_INSTANCE_FOR_TEST = "io.processhub.test.own-instance";

	/**
	 * The property from which the auto-configuration knows that the cluster has no other
	 * members, unless the test overrides the cluster name.
	 */
	private static final String CLUSTER_NAME_FOR_TEST = "io.processhub.test.cluster-name";

	@Override
	public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration mergedConfig) {
		MutablePropertySources sources = context.getEnvironment().getPropertySources();
		boolean onlyForTest = !context.getEnvironment().getProperty(OWN_INSTANCE, Boolean.class, false);
		String cluster = "test-" + UUID.randomUUID();
		MapPropertySource name = new MapPropertySource("processHubTest", Map.of("processhub.cluster.name", cluster,
				CLUSTER_NAME_FOR_TEST, cluster, OWN_INSTANCE, "true", OWN_INSTANCE_FOR_TEST, onlyForTest));
		if (sources.contains(TEST_PROPERTIES)) {
			sources.addAfter(TEST_PROPERTIES, name);
		}
		else {
			sources.addFirst(name);
		}
	}

	/**
	 * Creates the customizer. All instances are equal, so that context caching is not
	 * affected.
	 */
	static final class Factory implements ContextCustomizerFactory {

		@Override
		public ContextCustomizer createContextCustomizer(Class<?> testClass,
				List<ContextConfigurationAttributes> configAttributes) {
			return new SeparateClusterContextCustomizer();
		}

	}

}
