/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.hazelcast;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.autoconfigure.threads.HubExecutors;
import io.processhub.cluster.LoadSource;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastCluster;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterPorts;
import io.processhub.context.SendableArguments;
import io.processhub.context.SendableTypes;
import io.processhub.diagnostics.WarningSource;
import io.processhub.engine.HubEngine;
import io.processhub.engine.HubEngineFactory;
import io.processhub.engine.HubEnginePorts;
import io.processhub.engine.HubEngineSettings;
import io.processhub.engine.HubEngineStore;
import io.processhub.engine.HubEngineStrategies;
import io.processhub.memory.MemoryBudget;
import io.processhub.observation.HubMonitorFactory;
import io.processhub.observation.HubObservations;
import io.processhub.propagation.Propagation;
import io.processhub.strategy.SynchronizationStrategy.Channel;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.HubScheduler;

/**
 * Creates hub engines that are connected to the Hazelcast cluster, and closes their
 * cluster resources after the application has stopped the hubs.
 */
public final class HazelcastEngineFactory implements HubEngineFactory, AutoCloseable {

	private final HazelcastCluster cluster;

	private final MemoryBudget memory;

	private final HubExecutors executors;

	private final HubScheduler scheduler;

	private final HubMonitorFactory monitors;

	private final HubObservations observations;

	private final Propagation propagation;

	private final @Nullable HubEngineStore store;

	private final WarningSource warnings;

	private final @Nullable MemberListProvider memberLists;

	private final LoadSource load = new JvmLoadSource();

	private final List<HazelcastClusterPorts> open = new ArrayList<>();

	public HazelcastEngineFactory(HazelcastCluster cluster, MemoryBudget memory, HubExecutors executors,
			HubScheduler scheduler, HubMonitorFactory monitors, HubObservations observations, Propagation propagation,
			@Nullable HubEngineStore store, WarningSource warnings, @Nullable MemberListProvider memberLists) {
		this.cluster = cluster;
		this.memory = memory;
		this.executors = executors;
		this.scheduler = scheduler;
		this.monitors = monitors;
		this.observations = observations;
		this.propagation = propagation;
		this.store = store;
		this.warnings = warnings;
		this.memberLists = memberLists;
	}

	@Override
	public HubEngine create(HubEngineSettings settings, HubEngineStrategies strategies,
			Map<String, ProcessType> types) {
		if (strategies.synchronization().channel() == Channel.REPLICATED_MAP && !this.cluster.holdsData()) {
			String property = "processhub.hubs." + settings.hubId() + ".synchronization.strategy";
			throw new InvalidHubPropertyException(property,
					("The strategy of the property '%s' needs a replicated map, but this member of the cluster is a lite "
							+ "member, which has none.")
						.formatted(property),
					"Use 'pubsub' or 'gossip' on all nodes, or make this a member that holds data.", null);
		}
		HubEngineStore store = strategies.partitionTolerance().usesMemberList() ? storeWithMemberList(settings.hubId())
				: this.store;
		HazelcastClusterPorts ports = this.cluster.open(settings.hubId());
		this.open.add(ports);
		SendableArguments.check(settings.hubId(), settings.processes(), ports.codec());
		SendableTypes.check(settings.hubId(), types.values(), ports.codec());
		RandomGenerator random = () -> ThreadLocalRandom.current().nextLong();
		HubEngine engine = new HubEngine(settings, strategies,
				new HubEnginePorts(ports.membership(), ports.directory(), ports.messaging(), ports.broadcast(),
						ports.codec(), this.scheduler, this.executors.workers(settings.hubId()),
						this.executors.background(), this.executors.userThreads(), random, this.load,
						this.monitors.create(settings.hubId()), this.observations, this.propagation,
						this.executors.continuations(settings.hubId()), store, this.memory),
				types);
		engine.setMemberWarnings(this.warnings);
		return engine;
	}

	private HubEngineStore storeWithMemberList(String hub) {
		if (this.store == null || this.memberLists == null) {
			String property = "processhub.hubs." + hub + ".partition-tolerance.strategy";
			throw new InvalidHubPropertyException(property,
					("The strategy 'store-quorum' of the hub '%s' keeps its member list in the database, but the "
							+ "application does not use the JDBC store.")
						.formatted(hub),
					("Give the application a DataSource, leave 'processhub.store.type' unset, "
							+ "and define no ProcessStore bean. Alternatively, set '%s' to another strategy.")
						.formatted(property),
					null);
		}
		return new HubEngineStore(this.store.store(), this.store.executor(), this.store.messages(), this.store.tasks(),
				this.store.faults(), this.memberLists.memberLists(hub));
	}

	@Override
	public void close() {
		this.open.forEach(HazelcastClusterPorts::close);
		this.open.clear();
		this.cluster.close();
	}

}
