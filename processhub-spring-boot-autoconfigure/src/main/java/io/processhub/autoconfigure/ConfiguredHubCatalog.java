/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.processhub.actuate.endpoint.HubCatalog;
import io.processhub.autoconfigure.bind.TypedBinder;
import io.processhub.context.HubProcesses;

/**
 * {@link HubCatalog} backed by the configuration properties and the process bean
 * definitions.
 *
 * @since 0.1.0
 */
public final class ConfiguredHubCatalog implements HubCatalog {

	private final Map<String, HubProperties> hubs;

	private final Map<String, HubProcesses> processes;

	private final TypedBinder typedBinder;

	public ConfiguredHubCatalog(ProcessHubProperties properties, ConfigurableListableBeanFactory beanFactory) {
		ConfiguredHubs configured = ConfiguredHubs.of(properties, beanFactory);
		this.hubs = configured.hubs();
		this.processes = ProcessTypes.scan(configured, properties.store(), beanFactory);
		this.typedBinder = new TypedBinder(beanFactory);
	}

	@Override
	public Map<String, String> strategies(String hubId) {
		HubProperties hub = this.hubs.get(hubId);
		if (hub == null) {
			return Map.of();
		}
		Map<String, String> strategies = new LinkedHashMap<>();
		strategies.put("distribution", hub.distribution().strategy());
		strategies.put("redundancy", hub.redundancy().strategy());
		strategies.put("migration", hub.migration().strategy());
		strategies.put("synchronization", hub.synchronization().strategy());
		strategies.put("partition-tolerance", hub.partitionTolerance().strategy());
		return strategies;
	}

	@Override
	public @Nullable Object argument(String hubId, String type, @Nullable String text) {
		Class<?> argumentType = processes(hubId).arguments().getOrDefault(type, Object.class);
		return new RequestedArgument(this.typedBinder, text).bind(argumentType);
	}

	private HubProcesses processes(String hubId) {
		return this.processes.getOrDefault(hubId, HubProcesses.NONE);
	}

}
