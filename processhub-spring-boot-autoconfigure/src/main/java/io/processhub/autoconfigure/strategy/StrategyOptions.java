/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.strategy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.Environment;

import io.processhub.autoconfigure.bind.PropertyChecks;
import io.processhub.autoconfigure.bind.TypedBinder;
import io.processhub.context.HubConfigurationException;

/**
 * Maps options to the built-in strategies that support them, and detects which options
 * the application has set. An option that the selected strategy does not support is
 * rejected, because it would silently have no effect.
 */
public final class StrategyOptions {

	static final List<Group> GROUPS = List.of(
			new Group("distribution", List.of("virtual-nodes"), List.of("consistent-hashing", "sticky")),
			new Group("distribution", List.of("push-interval", "max-history-size", "weight-decay-factor"),
					List.of("load-balanced")),
			new Group("redundancy", List.of("replication-factor", "replication-model", "redundancy-signal"),
					List.of("replication")),
			new Group("migration",
					List.of("handover", "retention", "confirm-handover", "handover-data-wait",
							"child-migration-timeout"),
					List.of("hot-swap")),
			new Group("synchronization", List.of("sync-interval"), List.of("pubsub", "gossip", "replicated-map")),
			new Group("synchronization", List.of("recipients", "restricted-init"), List.of("gossip")),
			new Group("partition-tolerance", List.of("quorum-size"), List.of("static-quorum", "dynamic-quorum")),
			new Group("partition-tolerance", List.of("startup-confirm"), List.of("static-quorum")),
			new Group("partition-tolerance", List.of("threshold-time"), List.of("dynamic-quorum")),
			new Group("partition-tolerance", List.of("initial-cluster-size", "track-max-size"),
					List.of("majority-quorum")));

	private final Environment environment;

	public StrategyOptions(Environment environment) {
		this.environment = environment;
	}

	/**
	 * Reject the options that are set but have no effect with the selected strategy.
	 * @param kind the strategy kind, such as {@code distribution}
	 * @param strategy the name of the selected strategy
	 * @param custom whether it is a custom strategy, which supports none of the built-in
	 * options
	 */
	public void check(String hub, String kind, String strategy, boolean custom) {
		String prefix = "processhub.hubs." + hub + "." + kind + ".";
		List<String> unused = new ArrayList<>();
		List<String> actions = new ArrayList<>();
		for (Group group : GROUPS) {
			if (!group.kind().equals(kind) || (!custom && group.strategies().contains(strategy))) {
				continue;
			}
			for (String option : group.options()) {
				ConfigurationProperty property = find(hub, kind, option);
				if (property != null) {
					unused.add("The property '%s' is set, but has no effect with the strategy '%s'.%s"
						.formatted(prefix + option, strategy, PropertyChecks.origin(property)));
					actions.add(custom
							? "Leave '%s' out: options of a bean belong in '%sproperties'.".formatted(option, prefix)
							: "Choose %s as '%sstrategy', or leave '%s' out.".formatted(group.choices(), prefix,
									option));
				}
			}
		}
		if (!unused.isEmpty()) {
			throw new HubConfigurationException("", String.join("\n\n", unused), String.join("\n", actions));
		}
	}

	/**
	 * Return whether the application has set an option explicitly, even if to its default
	 * value.
	 */
	public boolean isSet(String hub, String kind, String option) {
		return find(hub, kind, option) != null;
	}

	private @Nullable ConfigurationProperty find(String hub, String kind, String option) {
		ConfigurationPropertyName name = TypedBinder.name(this.environment, hub).append(kind).append(option);
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(this.environment)) {
			ConfigurationProperty property = source.getConfigurationProperty(name);
			if (property != null) {
				return property;
			}
		}
		return null;
	}

	/**
	 * A group of options and the built-in strategies that support them.
	 */
	record Group(String kind, List<String> options, List<String> strategies) {

		private String choices() {
			return this.strategies.stream().collect(Collectors.joining("' or '", "'", "'"));
		}

	}

}
