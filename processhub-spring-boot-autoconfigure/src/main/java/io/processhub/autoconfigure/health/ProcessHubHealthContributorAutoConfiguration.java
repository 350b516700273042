/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.health;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.CompositeHealthContributor;
import org.springframework.boot.health.contributor.HealthContributor;
import org.springframework.context.annotation.Bean;

import io.processhub.HubNotRunningException;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.cluster.tls.NodeTls;
import io.processhub.core.ProcessHubTemplate;
import io.processhub.core.ProcessHubs;
import io.processhub.diagnostics.HubDiagnostics;
import io.processhub.health.ProcessHubHealthIndicator;
import io.processhub.health.ProcessStoreHealthIndicator;
import io.processhub.store.ProcessStore;

/**
 * Auto-configuration for the health contributors of the hubs and of the process store,
 * each with one indicator per hub.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = ProcessHubAutoConfiguration.class)
@ConditionalOnClass({ HealthContributor.class, ConditionalOnEnabledHealthIndicator.class })
@ConditionalOnBean(ProcessHubs.class)
@ConditionalOnEnabledHealthIndicator("processhub")
public final class ProcessHubHealthContributorAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(name = { "processHubHealthIndicator", "processHubHealthContributor" })
	HealthContributor processHubHealthContributor(ProcessHubs hubs, ObjectProvider<NodeTls> tls) {
		return contributor(hubs, (hub) -> new ProcessHubHealthIndicator(hub, hub.supervisor(), tls.getIfAvailable(),
				() -> warnings(hubs, hub.hubId())));
	}

	private static List<String> warnings(ProcessHubs hubs, String hubId) {
		try {
			return (hubs instanceof HubDiagnostics.Source source) ? source.diagnostics(hubId).warnings() : List.of();
		}
		catch (HubNotRunningException ex) {
			// The hub has stopped during the health check
			return List.of();
		}
	}

	/**
	 * Create the health contributor of the store. It is separate from the contributor of
	 * the hubs so that it stays out of the readiness probe, because a node that cannot
	 * reach its database can still do other work.
	 */
	@Bean
	@ConditionalOnBean(ProcessStore.class)
	@ConditionalOnMissingBean(name = { "processStoreHealthIndicator", "processStoreHealthContributor" })
	HealthContributor processStoreHealthContributor(ProcessHubs hubs) {
		return contributor(hubs, ProcessStoreHealthIndicator::new);
	}

	private static HealthContributor contributor(ProcessHubs hubs,
			Function<ProcessHubTemplate, HealthContributor> indicator) {
		Map<String, HealthContributor> contributors = new LinkedHashMap<>();
		hubs.ids().forEach((id) -> contributors.put(id, indicator.apply(hubs.get(id))));
		return CompositeHealthContributor.fromMap(contributors);
	}

}
