/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.metrics;

import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.core.ProcessHubs;
import io.processhub.metrics.HubMetrics;
import io.processhub.observation.HubMonitorFactory;

/**
 * Auto-configuration for the metrics of the hubs.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = ProcessHubAutoConfiguration.class,
		afterName = "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration")
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean({ ProcessHubs.class, MeterRegistry.class })
public final class ProcessHubMetricsAutoConfiguration {

	/**
	 * Create the metrics. The {@code MeterRegistry} is looked up only when a hub starts,
	 * because by then its meter filters are in place. The late lookup also avoids a
	 * circular reference if the registry depends on a bean that depends on the hubs.
	 */
	@Bean
	@ConditionalOnMissingBean(HubMonitorFactory.class)
	HubMetrics processHubMetrics(ObjectProvider<MeterRegistry> registry) {
		return new HubMetrics(registry::getObject);
	}

}
