/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.health;

import org.springframework.boot.actuate.endpoint.web.AdditionalPathsMapper;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroupsPostProcessor;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointProperties;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration that adds the hubs to the {@code readiness} health group, so that
 * the readiness probe fails while a hub has no quorum. The group is left unchanged if the
 * application chooses its members.
 *
 * @since 0.1.0
 */
// Run after AvailabilityProbesAutoConfiguration, because its post-processor creates the
// readiness group that the post-processor below extends
@AutoConfiguration(
		after = { AvailabilityProbesAutoConfiguration.class, ProcessHubHealthContributorAutoConfiguration.class })
@ConditionalOnClass({ AdditionalPathsMapper.class, HealthEndpointGroupsPostProcessor.class,
		AvailabilityProbesAutoConfiguration.class })
@ConditionalOnBean(name = "processHubHealthContributor")
@ConditionalOnBooleanProperty(name = "processhub.readiness-follows-quorum", matchIfMissing = true)
@EnableConfigurationProperties(HealthEndpointProperties.class)
public final class ProcessHubReadinessAutoConfiguration {

	@Bean
	HealthEndpointGroupsPostProcessor processHubReadinessPostProcessor(HealthEndpointProperties properties) {
		HealthEndpointProperties.Group group = properties.getGroup().get(ReadinessGroups.READINESS);
		boolean explicitMembers = group != null && (group.getInclude() != null || group.getExclude() != null);
		return (groups) -> explicitMembers ? groups : new ReadinessGroups(groups);
	}

}
