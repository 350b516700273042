/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

import io.processhub.ProcessSpec;
import io.processhub.autoconfigure.DurabilityProperties.WhenStoreFails;
import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.autoconfigure.bind.PropertyChecks;
import io.processhub.autoconfigure.bind.StaticArguments;
import io.processhub.autoconfigure.bind.Suggestions;
import io.processhub.autoconfigure.threads.HubExecutors;
import io.processhub.context.HubProcesses;
import io.processhub.directory.Labels;
import io.processhub.engine.HubEngineDurability;
import io.processhub.engine.HubEnginePlacement;
import io.processhub.engine.HubEngineSettings;
import io.processhub.supervisor.SupervisorSettings;
import io.processhub.time.Backoff;

/**
 * Validates {@link HubProperties} and maps them to {@link HubEngineSettings}.
 */
final class HubSettingsMapper {

	private final String hub;

	private final String prefix;

	private final boolean guided;

	private final StaticArguments arguments;

	/**
	 * Create a mapper for one hub.
	 * @param guided whether the hub uses guided (manual) placement, in which each process
	 * must name its nodes
	 * @param arguments the binder for the arguments of the configured processes
	 */
	HubSettingsMapper(String hub, boolean guided, StaticArguments arguments) {
		this.arguments = arguments;
		this.hub = hub;
		this.guided = guided;
		this.prefix = "processhub.hubs." + hub + ".";
	}

	HubEngineSettings map(HubProperties properties, @Nullable String nodeName, ClusterProperties cluster,
			HubProcesses beans) {
		if (nodeName != null) {
			PropertyChecks.resolved("processhub.node-name", PropertyChecks.hasText("processhub.node-name", nodeName));
		}
		PropertyChecks.positive(this.prefix + "call-timeout", properties.callTimeout());
		PropertyChecks.positive(this.prefix + "discovery-interval", properties.discoveryInterval());
		PropertyChecks.positive(this.prefix + "purge-interval", properties.purgeInterval());
		PropertyChecks.positive(this.prefix + "migration-base-timeout", properties.migrationBaseTimeout());
		PropertyChecks.positive(this.prefix + "deadlock-recovery-timeout", properties.deadlockRecoveryTimeout());
		PropertyChecks.atLeast(this.prefix + "max-concurrent-migrations", properties.maxConcurrentMigrations(), 1);
		return new HubEngineSettings(this.hub, nodeName, properties.discoveryInterval(), properties.purgeInterval(),
				properties.callTimeout(), properties.migrationBaseTimeout(), properties.deadlockRecoveryTimeout(),
				properties.maxConcurrentMigrations(), supervisor(properties), processes(properties, beans),
				new StaticProcessNodes(this.hub, this.guided).of(properties, beans),
				durability(properties.durability()), placement(properties, cluster));
	}

	private HubEnginePlacement placement(HubProperties properties, ClusterProperties cluster) {
		PropertyChecks.notNegative(this.prefix + "max-move-delay", properties.maxMoveDelay());
		if (cluster.zone() != null) {
			PropertyChecks.resolved("processhub.cluster.zone", cluster.zone());
		}
		Map<String, String> labels = new HashMap<>();
		cluster.labels().forEach((name, value) -> {
			// Skip a label with an empty value, which typically comes from an environment
			// variable that is set on some nodes only
			if (StringUtils.hasText(value)) {
				checkLabel("processhub.cluster.labels." + name, name + "=" + value.strip());
				labels.put(name, value.strip());
			}
		});
		return new HubEnginePlacement(cluster.zone(), labels, properties.maxMoveDelay());
	}

	private static void checkLabel(String property, String label) {
		if (!Labels.isValid(label)) {
			throw new InvalidHubPropertyException(property, label, Labels.SYNTAX_HINT + ".");
		}
	}

	private HubEngineDurability durability(DurabilityProperties durability) {
		String durabilityPrefix = this.prefix + "durability.";
		PropertyChecks.positive(durabilityPrefix + "checkpoint-interval", durability.checkpointInterval());
		PropertyChecks.atLeast(durabilityPrefix + "start-with-nodes", durability.startWithNodes(), 1);
		PropertyChecks.notNegative(durabilityPrefix + "start-patience", durability.startPatience());
		PropertyChecks.atLeast(durabilityPrefix + "batch-size", durability.batchSize(), 1);
		PropertyChecks.between(durabilityPrefix + "writers", durability.writers(), 1, HubExecutors.STORE_THREADS);
		PropertyChecks.positive(durabilityPrefix + "keep-removed", durability.keepRemoved());
		return new HubEngineDurability(durability.checkpointInterval(), durability.startWithNodes(),
				durability.startPatience(), durability.whenStoreFails() == WhenStoreFails.CLUSTER,
				durability.batchSize(), durability.writers(), durability.keepRemoved());
	}

	private SupervisorSettings supervisor(HubProperties properties) {
		SupervisorProperties supervisor = properties.supervisor();
		PropertyChecks.atLeast(this.prefix + "mailbox-capacity", properties.mailboxCapacity(), 1);
		PropertyChecks.atLeast(this.prefix + "max-concurrent-starts", properties.maxConcurrentStarts(), 1);
		PropertyChecks.atLeast(this.prefix + "supervisor.max-restarts", supervisor.maxRestarts(), 0);
		PropertyChecks.positive(this.prefix + "supervisor.restart-window", supervisor.restartWindow());
		PropertyChecks.notNegative(this.prefix + "supervisor.shutdown-timeout", supervisor.shutdownTimeout());
		return new SupervisorSettings(supervisor.maxRestarts(), supervisor.restartWindow(),
				backoff(supervisor.backoff()), supervisor.shutdownTimeout(), properties.mailboxCapacity(),
				properties.maxConcurrentStarts());
	}

	private Backoff backoff(SupervisorProperties.Backoff backoff) {
		String backoffPrefix = this.prefix + "supervisor.backoff.";
		PropertyChecks.notNegative(backoffPrefix + "initial-delay", backoff.initialDelay());
		PropertyChecks.between(backoffPrefix + "multiplier", backoff.multiplier(), 1, 1000);
		PropertyChecks.between(backoffPrefix + "jitter", backoff.jitter(), 0, 1);
		PropertyChecks.notNegative(backoffPrefix + "max-delay", backoff.maxDelay());
		if (backoff.maxDelay().compareTo(backoff.initialDelay()) < 0) {
			throw new InvalidHubPropertyException(backoffPrefix + "max-delay",
					"The property '%1$smax-delay' is shorter than '%1$sinitial-delay'.".formatted(backoffPrefix),
					"Make it as long or longer.", null);
		}
		return new Backoff(backoff.initialDelay(), backoff.multiplier(), backoff.maxDelay(), backoff.jitter());
	}

	private List<ProcessSpec> processes(HubProperties properties, HubProcesses beans) {
		List<ProcessSpec> specs = new ArrayList<>();
		Set<String> ids = new HashSet<>();
		beans.processes().forEach((spec) -> {
			ids.add(spec.id());
			specs.add(
					spec.withArgument(this.arguments.ofBean(spec.id(), spec.type(), argumentType(beans, spec.type()))));
		});
		for (int i = 0; i < properties.processes().size(); i++) {
			ProcessSpec spec = spec(i, properties.processes().get(i), beans);
			if (!ids.add(spec.id())) {
				throw new InvalidHubPropertyException(this.prefix + "processes[" + i + "].id", spec.id(),
						"Use an id that no other process of hub '%s' has.".formatted(this.hub));
			}
			specs.add(spec);
		}
		return specs;
	}

	private ProcessSpec spec(int index, HubProperties.StaticProcess process, HubProcesses beans) {
		String specPrefix = this.prefix + "processes[" + index + "].";
		String id = PropertyChecks.hasText(specPrefix + "id", process.id());
		PropertyChecks.noSurroundingWhitespace(specPrefix + "id", id);
		if (id.length() > ProcessSpec.MAX_ID_LENGTH) {
			throw new InvalidHubPropertyException(specPrefix + "id", id,
					"Use an id of %d characters at most.".formatted(ProcessSpec.MAX_ID_LENGTH));
		}
		Set<String> known = beans.types().keySet();
		String type = PropertyChecks.present(specPrefix + "type",
				StringUtils.hasText(process.type()) ? process.type() : null,
				"Use one of %s.".formatted(Suggestions.list(known)));
		if (!known.contains(type)) {
			throw new InvalidHubPropertyException(specPrefix + "type", type, Suggestions.didYouMean(type, known)
					+ "The process types of hub '%s' are %s.".formatted(this.hub, Suggestions.list(known)));
		}
		PropertyChecks.notNegative(specPrefix + "shutdown-timeout", process.shutdownTimeout());
		process.labels().forEach((label) -> checkLabel(specPrefix + "labels", label));
		Object argument = this.arguments.bind(index, argumentType(beans, type));
		return new ProcessSpec(id, type, argument, process.restart(), process.shutdownTimeout(), process.tag(),
				process.metadata(), Set.copyOf(process.labels()));
	}

	private static Class<?> argumentType(HubProcesses beans, String processType) {
		return beans.arguments().getOrDefault(processType, Object.class);
	}

}
