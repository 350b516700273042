/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.ProcessInfo;
import io.processhub.ProcessState;
import io.processhub.cluster.local.InMemoryCluster;
import io.processhub.cluster.local.InMemoryMember;
import io.processhub.engine.HubEngine;
import io.processhub.engine.HubEnginePorts;
import io.processhub.engine.HubEngineSettings;
import io.processhub.engine.HubEngineStrategies;
import io.processhub.supervisor.definition.ProcessType;

/**
 * A hub under test, which consists of the application's node and any nodes that the test
 * has added.
 */
final class InMemoryHub {

	private final InMemoryCluster cluster = new InMemoryCluster();

	private final List<InMemoryNode> nodes = new CopyOnWriteArrayList<>();

	private final HubEngineSettings settings;

	private final HubEngineStrategies strategies;

	private final Map<String, ProcessType> types;

	private final Executor executor;

	private final @Nullable SerializationFailures failures;

	private final Function<InMemoryMember, HubEnginePorts> ports;

	InMemoryHub(HubEngineSettings settings, HubEngineStrategies strategies, Map<String, ProcessType> types,
			Executor executor, @Nullable SerializationFailures failures,
			Function<InMemoryMember, HubEnginePorts> ports) {
		this.settings = settings;
		this.strategies = strategies;
		this.types = types;
		this.executor = executor;
		this.failures = failures;
		this.ports = ports;
		add(settings, "test-node");
	}

	private InMemoryNode add(HubEngineSettings settings, String address) {
		InMemoryMember member = new InMemoryMember(this.cluster, address, this.executor);
		InMemoryNode node = new InMemoryNode(member,
				new HubEngine(settings, this.strategies, this.ports.apply(member), this.types, this.failures));
		this.nodes.add(node);
		return node;
	}

	/**
	 * Add a node without starting it.
	 */
	InMemoryNode add(String name) {
		Assert.isTrue(this.nodes.stream().noneMatch((node) -> node.name().equals(name)),
				() -> "Hub '%s' already has a node '%s'".formatted(id(), name));
		return add(new HubEngineSettings(id(), name, this.settings.discoveryInterval(), this.settings.purgeInterval(),
				this.settings.callTimeout(), this.settings.migrationBaseTimeout(),
				this.settings.deadlockRecoveryTimeout(), this.settings.maxConcurrentMigrations(),
				this.settings.supervisor(), this.settings.processes(), this.settings.childMapping(),
				this.settings.durability(), this.settings.placement()), name);
	}

	/**
	 * Remove a node from the cluster. The other nodes notice this immediately.
	 */
	void remove(InMemoryNode node) {
		this.nodes.remove(node);
		// The node would otherwise act as the sole survivor, and take rows of the store
		node.engine().stopReconciling();
		node.member().leave();
	}

	String id() {
		return this.settings.hubId();
	}

	/**
	 * Return the application's own node.
	 */
	InMemoryNode first() {
		return this.nodes.get(0);
	}

	List<InMemoryNode> nodes() {
		return this.nodes;
	}

	/**
	 * Return whether any process type can have passivated processes in the store.
	 */
	boolean canPassivate() {
		return first().engine().isAlive()
				&& this.types.values().stream().anyMatch((type) -> type.isStored() && type.onDemand() != null);
	}

	/**
	 * Return whether the test has left no nodes or processes behind, so that the hub
	 * needs no reset.
	 */
	boolean isUntouched() {
		HubEngine engine = first().engine();
		return this.nodes.size() == 1 && engine.isAlive() && engine.size() == 0 && this.settings.processes().isEmpty()
				&& engine.activeProcesses(true).isEmpty();
	}

	/**
	 * Return whether all running nodes see each other, no move or failover is in
	 * progress, and every process that can fail over is assigned to a running node.
	 */
	boolean isSettled() {
		List<HubEngine> running = this.nodes.stream().map(InMemoryNode::engine).filter(HubEngine::isAlive).toList();
		return running.stream()
			.allMatch((engine) -> !engine.isRebalancing() && engine.nodes().size() == running.size()
					&& (engine.isPartitioned() || isPlaced(engine)));
	}

	private static boolean isPlaced(HubEngine engine) {
		return engine.processes()
			.stream()
			.map(ProcessInfo::instance)
			.allMatch(
					(instance) -> instance.state() == ProcessState.WAITING || engine.nodes().contains(instance.node()));
	}

	/**
	 * Clear the directory. Must be called only while no node is running.
	 */
	void clear() {
		this.cluster.clear();
	}

}
