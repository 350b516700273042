/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.cluster.Directory;
import io.processhub.strategy.DistributionStrategy;
import io.processhub.strategy.RedundancyStrategy;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The settings of a node that should be the same on all nodes of the hub.
 *
 * @param settings the settings by name
 */
public record SharedSettings(Map<String, String> settings) {

	private static final List<String> PLACEMENT = List.of("distribution", "redundancy");

	/**
	 * The prefix of the setting that marks a process type as persisted in the store.
	 */
	private static final String STORES = "stores ";

	/**
	 * The prefix of the setting that holds the on-demand id pattern of a type whose idle
	 * processes are passivated.
	 */
	private static final String PASSIVATES = "wakes ";

	/**
	 * The prefix of the setting that marks the state of a process type as replicated.
	 */
	private static final String REPLICATES = "replicates ";

	/**
	 * The setting that marks a node with {@code store-quorum}.
	 */
	private static final String MEMBER_LIST = "member list";

	/**
	 * The prefix of the setting that marks a process id as static on a node.
	 */
	private static final String DECLARES = "declares ";

	/**
	 * Empty settings, used before the first view has been calculated.
	 */
	static final SharedSettings NONE = new SharedSettings(Map.of());

	public static SharedSettings of(DistributionStrategy distribution, RedundancyStrategy redundancy,
			Directory directory) {
		Map<String, String> settings = new LinkedHashMap<>();
		settings.put("distribution", distribution.signature());
		settings.put("redundancy", redundancy.signature());
		settings.put("directory", directory.signature());
		return new SharedSettings(settings);
	}

	/**
	 * Return a copy with additional settings for each process type, which record whether
	 * its processes are stored, replicated or passivated.
	 * @param types the process types of the node
	 * @param quorum whether the node is configured to require a quorum
	 */
	public SharedSettings with(Collection<ProcessType> types, boolean quorum) {
		Map<String, String> settings = new LinkedHashMap<>(this.settings);
		for (ProcessType type : types) {
			OnDemand onDemand = type.onDemand();
			if (type.isStored()) {
				settings.put(STORES + type.name(), "");
			}
			if (quorum && type.durability() == Durability.CLUSTER) {
				settings.put(REPLICATES + type.name(), "");
			}
			if (onDemand != null && onDemand.idle() != null) {
				settings.put(PASSIVATES + type.name(), onDemand.pattern());
			}
		}
		return new SharedSettings(settings);
	}

	/**
	 * Return the settings that have the same value here and on another node. A setting
	 * for a process type that the other node does not have is kept too.
	 * @param other the settings of the other node
	 * @param types the process types of the other node
	 */
	SharedSettings common(SharedSettings other, Set<String> types) {
		if (this.settings.equals(other.settings)) {
			return this;
		}
		Map<String, String> common = new LinkedHashMap<>(this.settings);
		common.entrySet().removeIf((setting) -> {
			String name = setting.getKey();
			boolean known = !isOfTypes(name) || types.contains(name.substring(name.indexOf(' ') + 1));
			return known && !setting.getValue().equals(other.settings.get(name));
		});
		return new SharedSettings(common);
	}

	private static boolean isOfTypes(String setting) {
		return setting.startsWith(STORES) || setting.startsWith(PASSIVATES) || setting.startsWith(REPLICATES);
	}

	boolean stores(String type) {
		return this.settings.containsKey(STORES + type);
	}

	SharedSettings withMemberList() {
		Map<String, String> settings = new LinkedHashMap<>(this.settings);
		settings.put(MEMBER_LIST, "");
		return new SharedSettings(settings);
	}

	boolean usesMemberList() {
		return this.settings.containsKey(MEMBER_LIST);
	}

	public SharedSettings withStaticProcesses(Collection<ProcessSpec> processes) {
		Map<String, String> settings = new LinkedHashMap<>(this.settings);
		processes.forEach((process) -> settings.put(DECLARES + process.id(), ""));
		return new SharedSettings(settings);
	}

	Set<String> staticProcesses() {
		return namesAfter(DECLARES);
	}

	Set<String> replicatedTypes() {
		return namesAfter(REPLICATES);
	}

	private Set<String> namesAfter(String prefix) {
		return this.settings.keySet()
			.stream()
			.filter((name) -> name.startsWith(prefix))
			.map((name) -> name.substring(prefix.length()))
			.collect(Collectors.toSet());
	}

	boolean passivates(String type) {
		return this.settings.containsKey(PASSIVATES + type);
	}

	/**
	 * Return whether two nodes would place every process on the same node. If not, they
	 * must not migrate processes to each other, because the processes would move back and
	 * forth forever.
	 */
	boolean placesLike(SharedSettings other) {
		return PLACEMENT.stream().allMatch((name) -> Objects.equals(this.settings.get(name), other.settings.get(name)));
	}

	/**
	 * Describe the settings that differ on another node, except for those of process
	 * types, static processes and the use of the member list.
	 */
	List<String> differences(SharedSettings other) {
		return this.settings.entrySet()
			.stream()
			.filter((setting) -> !isOfTypes(setting.getKey()) && !setting.getKey().equals(MEMBER_LIST)
					&& !setting.getKey().startsWith(DECLARES))
			.filter((setting) -> !setting.getValue().equals(other.settings.get(setting.getKey())))
			.map((setting) -> "%s is '%s' there and '%s' here".formatted(setting.getKey(),
					other.settings.get(setting.getKey()), setting.getValue()))
			.toList();
	}

	public void writeTo(WireWriter writer) {
		writer.writeStrings(this.settings);
	}

	public static SharedSettings readFrom(WireReader reader) {
		return new SharedSettings(reader.readStrings());
	}

}
