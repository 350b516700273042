/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.cluster.Directory;
import io.processhub.engine.EngineDefaults;
import io.processhub.engine.HubEngine;
import io.processhub.engine.HubEngineDurability;
import io.processhub.engine.HubEnginePorts;
import io.processhub.engine.HubEngineSettings;
import io.processhub.engine.HubEngineStrategies;
import io.processhub.memory.ProcessBudget;
import io.processhub.state.JsonStateSerializer;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.strategy.MigrationStrategy;
import io.processhub.strategy.distribution.ConsistentHashing;
import io.processhub.strategy.migration.ColdSwap;
import io.processhub.strategy.partition.Divergence;
import io.processhub.strategy.redundancy.Singularity;
import io.processhub.strategy.synchronization.PubSub;
import io.processhub.supervisor.SupervisorSettings;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.MessageHandlers;

/**
 * What the nodes of a simulated cluster are made of. Subclasses plant bugs.
 */
class SimulationPlan {

	static final String TYPE = "twin";

	static final int MAILBOX_CAPACITY = 50;

	private static final JsonStateSerializer FORM = new JsonStateSerializer(new JacksonStoreCodec(),
			SimulatedTwin.Handled.class, Object.class);

	/**
	 * Return the course of a seed.
	 */
	Course course(long seed) {
		return Course.standard(seed);
	}

	/**
	 * Return whether the cluster has a fixed set of nodes, which may fail while other
	 * faults last. Otherwise nodes come and go, and one is lost only while more than
	 * three are up and the directory has all its backups.
	 */
	boolean hasFixedNodes() {
		return false;
	}

	/**
	 * Return whether a side needs a quorum.
	 */
	final boolean hasQuorum() {
		return !(strategies().partitionTolerance() instanceof Divergence);
	}

	/**
	 * Check I6 for a member that begins to handle a message or a task.
	 */
	void checkQuorum(SimulatedMember member, String id) {
	}

	/**
	 * Return whether so many nodes may be too few for a quorum, even if they all reach
	 * each other.
	 * @param nodes the number of nodes that are left
	 * @param largest the largest number of nodes at a time
	 * @param lost the number of nodes that have crashed
	 */
	boolean mayLackQuorum(int nodes, int largest, int lost) {
		return false;
	}

	/**
	 * Return whether processes are {@code ConflictAware}. The application context does
	 * not copy such processes with {@code PERIODIC}.
	 */
	boolean isConflictAware() {
		return durability() != Durability.PERIODIC;
	}

	/**
	 * Return whether callers say where processes are to run. A node that joins may have
	 * the name of one that has gone, then.
	 */
	boolean isGuided() {
		return strategies().distribution().isGuided();
	}

	/**
	 * Return whether a change is acknowledged only when the backup has it.
	 */
	boolean awaitsBackups() {
		return true;
	}

	/**
	 * Return how long, in microseconds, members that are cut off may take longer than the
	 * others to notice.
	 */
	int maxLateness() {
		return 2_000_000;
	}

	/**
	 * Return how long, in milliseconds, an application may use its hub after it has begun
	 * to end; 0 if it stops the hub at once.
	 */
	int maxEnd() {
		return 0;
	}

	/**
	 * Return the directory as the engine of a node sees it.
	 */
	Directory directory(SimulatedCluster cluster, Directory directory) {
		return directory;
	}

	/**
	 * Return what the instances of a node do with messages.
	 */
	MessageHandlers handlers(SimulatedMember member) {
		return MessageHandlers
			.forAll((instance, message, context) -> ((SimulatedTwin) instance).handle((Long) message));
	}

	/**
	 * Return how many instances each process is to have.
	 * @param nodes the number of nodes
	 */
	int instances(int nodes) {
		return 1;
	}

	/**
	 * Return whether a process may have several instances, of which one is active.
	 */
	final boolean isReplicated() {
		return instances(Integer.MAX_VALUE) > 1;
	}

	/**
	 * Return whether nodes have connections of their own.
	 */
	boolean isConnected() {
		return false;
	}

	/**
	 * Return how durable the states of processes are.
	 */
	Durability durability() {
		return Durability.NONE;
	}

	/**
	 * Return how durable the states are on a node. It is as durable as all if a version
	 * of the application replaces another.
	 * @param node the name of the node
	 */
	Durability durability(String node) {
		return durability();
	}

	/**
	 * Return whether some nodes use {@code CLUSTER} and others {@code STORE}.
	 */
	final boolean hasMixedDurability() {
		return durability("n1") != durability("n2");
	}

	/**
	 * Return whether a reply waits until the state is saved.
	 */
	final boolean isSavedFirst() {
		return durability() == Durability.CLUSTER || isStored();
	}

	/**
	 * Return whether the sides of a partition cannot continue a process independently.
	 */
	final boolean hasOneHistory() {
		return isStored() || (isSavedFirst() && hasQuorum());
	}

	/**
	 * Return whether processes are in a store, too.
	 */
	final boolean isStored() {
		return durability() == Durability.STORE;
	}

	/**
	 * Return whether there are {@link Accounts}, too.
	 */
	boolean hasAccounts() {
		return false;
	}

	/**
	 * Return whether there are {@link Lamps}, too.
	 */
	boolean hasLamps() {
		return false;
	}

	/**
	 * Return whether there are {@link Workflows}, too.
	 */
	boolean hasWorkflows() {
		return false;
	}

	boolean hasDurableMessages() {
		return hasAccounts() || hasWorkflows();
	}

	/**
	 * Return whether requesters are started by calls with a spec, instead of explicitly.
	 */
	boolean callsRequesters() {
		return false;
	}

	List<ProcessType> workflowTypes(SimulatedMember member) {
		return member.cluster().workflows().types(member);
	}

	/**
	 * Return the type of the queues of a task. Slow tasks outlast its shutdown timeout.
	 */
	ProcessType queueType(TaskType task) {
		return task.queueType(Duration.ofSeconds(3));
	}

	/**
	 * Return whether there are processes that start when they are called, sleep when they
	 * are idle and remind themselves, sets that are declared, and moves by hand.
	 */
	boolean hasRooms() {
		return false;
	}

	/**
	 * Return whether a local handler runs before the call returns to its caller.
	 */
	boolean isCallerRuns() {
		return false;
	}

	/**
	 * Return whether this plan simulates store outages.
	 */
	boolean hasOutages() {
		return false;
	}

	/**
	 * Return whether processes continue during an outage, with their state on other
	 * members only.
	 */
	boolean copiesDuringOutages() {
		return hasOutages();
	}

	/**
	 * Return the store that all nodes share.
	 */
	SimulatedStore store(SimulatedWorld world) {
		return new SimulatedStore(world);
	}

	SimulatedMemberList memberList(SimulatedCluster cluster) {
		return new SimulatedMemberList(cluster);
	}

	final boolean usesMemberList() {
		return strategies().partitionTolerance().usesMemberList();
	}

	String nameAfterRestart(String name) {
		return name;
	}

	/**
	 * Return how many restarts an instance may have before it is given up.
	 */
	int maxRestarts() {
		return SupervisorSettings.defaults().maxRestarts();
	}

	/**
	 * Create the budget for the active processes of a node.
	 */
	ProcessBudget processBudget() {
		return ProcessBudget.unlimited();
	}

	/**
	 * Return the process types that only this plan has.
	 */
	List<ProcessType> furtherTypes(SimulatedMember member) {
		return List.of();
	}

	/**
	 * Begin to use the {@link #furtherTypes}.
	 * @param end when to stop, in virtual milliseconds
	 */
	void beginFurtherWork(SimulatedCluster cluster, long end) {
	}

	HubEngine engine(SimulatedMember member, HubEnginePorts ports) {
		ProcessType.InstanceFactory factory = new ProcessType.InstanceFactory() {

			@Override
			public Object create() {
				return isConflictAware() ? new SimulatedTwin.Merging(member) : new SimulatedTwin(member);
			}

			@Override
			public void destroy(Object instance) {
				((SimulatedTwin) instance).destroyed();
			}

		};
		ProcessType type = new ProcessType(TYPE, RestartPolicy.PERMANENT, null, null, factory, handlers(member));
		ProcessType kept = type.withDurability(durability(member.name()))
			.withJsonSerializer(FORM)
			.withMaxConcurrency(maxConcurrency(member));
		if (isCallerRuns()) {
			kept = kept.withCallerRuns();
		}
		OnDemand onDemand = hasRooms() ? new OnDemand(Rooms.PATTERN, Duration.ofSeconds(2)) : null;
		Map<String, ProcessType> types = new TreeMap<>(Map.of(TYPE, kept.withOnDemand(onDemand)));
		if (hasAccounts()) {
			types.put(Accounts.TYPE, member.cluster().accounts().type(member));
		}
		if (hasLamps()) {
			types.put(Lamps.TYPE, member.cluster().lamps().type(member));
		}
		if (hasWorkflows()) {
			workflowTypes(member).forEach((each) -> types.put(each.name(), each));
		}
		furtherTypes(member).forEach((each) -> types.put(each.name(), each));
		return new HubEngine(settings(member.name()), strategies(), ports, types);
	}

	/**
	 * Return a limit on every other member, unless handlers run on the calling thread.
	 * Only bursts and slow handlers reach the limit.
	 */
	final int maxConcurrency(SimulatedMember member) {
		return (!isCallerRuns() && member.name().hashCode() % 2 == 0) ? 4 : 0;
	}

	HubEngineStrategies strategies() {
		return new HubEngineStrategies(new ConsistentHashing(64), new Singularity(), migration(),
				new PubSub(Duration.ofSeconds(5)), new Divergence());
	}

	MigrationStrategy migration() {
		return new ColdSwap();
	}

	/**
	 * Return how long the next piece of application code waits for its thread.
	 */
	long workerDelayNanos(RandomStream random) {
		return random.nanosBetween(1, 300);
	}

	final HubEngineSettings settings(String name) {
		HubEngineSettings defaults = EngineDefaults.settings("sim");
		return new HubEngineSettings(
				"sim", name, defaults.discoveryInterval(), defaults.purgeInterval(), defaults.callTimeout(),
				defaults.migrationBaseTimeout(), defaults.deadlockRecoveryTimeout(), defaults.maxConcurrentMigrations(),
				supervisor(), List.of(), Map.of(), new HubEngineDurability(Duration.ofSeconds(1), 1,
						Duration.ofSeconds(30), copiesDuringOutages(), 512, 2, Duration.ofDays(7)),
				defaults.placement());
	}

	SupervisorSettings supervisor() {
		SupervisorSettings defaults = SupervisorSettings.defaults();
		return new SupervisorSettings(maxRestarts(), defaults.restartWindow(), defaults.backoff(),
				defaults.shutdownTimeout(), MAILBOX_CAPACITY, defaults.maxConcurrentStarts());
	}

}
