/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.autoconfigure.bind.PropertyChecks;
import io.processhub.autoconfigure.bind.Suggestions;
import io.processhub.autoconfigure.strategy.StrategyOptions;
import io.processhub.cluster.ClusterSettings;
import io.processhub.context.HubConfigurationException;

/**
 * The hubs that are configured for the application, or a single default hub if none is.
 *
 * @param hubs the hub properties by hub id
 * @param primary the id of the primary hub
 */
record ConfiguredHubs(Map<String, HubProperties> hubs, String primary) {

	static final String DEFAULT = "default";

	static ConfiguredHubs of(ProcessHubProperties properties, ListableBeanFactory beanFactory) {
		Map<String, HubProperties> hubs = new LinkedHashMap<>(
				properties.hubs().isEmpty() ? Map.of(DEFAULT, defaults()) : properties.hubs());
		hubs.keySet().forEach(ConfiguredHubs::check);
		if (ClusterDiscovery.of(properties.cluster(), beanFactory) == ClusterSettings.Discovery.JDBC) {
			StrategyOptions options = new StrategyOptions(beanFactory.getBean(Environment.class));
			hubs.replaceAll(
					(id, hub) -> options.isSet(id, "partition-tolerance", "strategy") ? hub : withStoreQuorum(hub));
		}
		return new ConfiguredHubs(hubs, primary(hubs));
	}

	private static HubProperties withStoreQuorum(HubProperties hub) {
		HubProperties.PartitionTolerance options = hub.partitionTolerance();
		return new HubProperties(hub.primary(), hub.callTimeout(), hub.discoveryInterval(), hub.purgeInterval(),
				hub.migrationBaseTimeout(), hub.deadlockRecoveryTimeout(), hub.maxConcurrentMigrations(),
				hub.maxMoveDelay(), hub.maxConcurrentStarts(), hub.mailboxCapacity(), hub.supervisor(),
				hub.durability(), hub.processes(), hub.distribution(), hub.redundancy(), hub.migration(),
				hub.synchronization(),
				new HubProperties.PartitionTolerance("store-quorum", options.properties(), options.quorumSize(),
						options.startupConfirm(), options.thresholdTime(), options.initialClusterSize(),
						options.trackMaxSize()));
	}

	Set<String> ids() {
		return this.hubs.keySet();
	}

	/**
	 * Read the hub ids directly from the environment, for callers that run before the
	 * configuration properties are bound.
	 */
	static Set<String> ids(Environment environment) {
		Binder binder = Binder.get(environment);
		Map<String, Object> sections = new LinkedHashMap<>(bind(binder, Object.class));
		try {
			// A section that has only unknown properties does not declare a hub
			Set<String> bound = sections.isEmpty() ? Set.of() : bind(binder, HubProperties.class).keySet();
			sections.entrySet().removeIf((each) -> each.getValue() instanceof Map && !bound.contains(each.getKey()));
		}
		catch (BindException ex) {
			// The binding of the configuration properties reports an invalid value
		}
		return sections.isEmpty() ? Set.of(DEFAULT) : sections.keySet();
	}

	private static <T> Map<String, T> bind(Binder binder, Class<T> section) {
		return binder.bind("processhub.hubs", Bindable.mapOf(String.class, section)).orElseGet(Map::of);
	}

	static HubProperties defaults() {
		return new Binder().bindOrCreate(DEFAULT, HubProperties.class);
	}

	private static void check(String id) {
		if (!StringUtils.hasText(id)) {
			throw new InvalidHubPropertyException("processhub.hubs", "A hub has an empty id.", "Give it an id.", null);
		}
		PropertyChecks.noSurroundingWhitespace("processhub.hubs", id);
		if (id.contains("/")) {
			throw new InvalidHubPropertyException("processhub.hubs", id,
					"Use an id without a slash: it is a part of paths, such as those of the actuator.");
		}
	}

	private static String primary(Map<String, HubProperties> hubs) {
		List<String> marked = hubs.keySet().stream().filter((id) -> isPrimary(hubs, id)).toList();
		if (marked.size() > 1) {
			throw ambiguous("More than one hub is the primary one: %s.".formatted(Suggestions.list(marked)), marked);
		}
		if (marked.size() == 1) {
			return marked.get(0);
		}
		if (hubs.size() == 1) {
			return hubs.keySet().iterator().next();
		}
		if (hubs.containsKey(DEFAULT)) {
			return DEFAULT;
		}
		throw ambiguous("There are %d hubs, and none of them is the primary one.".formatted(hubs.size()),
				hubs.keySet());
	}

	private static HubConfigurationException ambiguous(String description, Collection<String> hubs) {
		return new HubConfigurationException("", description,
				"Set 'processhub.hubs.<hub-id>.primary' to true for one of the hubs %s."
					.formatted(Suggestions.list(hubs)));
	}

	private static boolean isPrimary(Map<String, HubProperties> hubs, String id) {
		HubProperties properties = hubs.get(id);
		return properties != null && properties.primary();
	}

}
