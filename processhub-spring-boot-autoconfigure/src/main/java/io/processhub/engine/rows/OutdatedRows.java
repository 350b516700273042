/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.PeriodicTask;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.store.StoreCodec;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Sets aside the rows of a process type once the hub runs the type without the store. The
 * rows would otherwise come back as the current state when the type is stored again. They
 * are moved to a hub id of their own, from which an operator can move them back.
 * <p>
 * Two kinds of node can tell that a type runs without the store:
 * <ul>
 * <li>A node that has a store but does not use it for the type, when it sees no node that
 * does.</li>
 * <li>A node that stores the type, and joins nodes that run the type without storing it.
 * Those nodes may have no store at all.</li>
 * </ul>
 */
public final class OutdatedRows {

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private final HubContext context;

	private final Registry registry;

	private final Nodes nodes;

	private final NodeReadiness readiness;

	private final StoreRequests store;

	private final StoredSpecSerializer specs;

	private final boolean enabled;

	/**
	 * The types whose rows have been set aside since a node last stored them.
	 */
	private final Set<String> finished = ConcurrentHashMap.newKeySet();

	/**
	 * Create an instance.
	 * @param codec the codec of the store, or {@code null} if only stored types supply
	 * one
	 */
	public OutdatedRows(HubContext context, Registry registry, Nodes nodes, NodeReadiness readiness,
			StoreRequests store, @Nullable StoreCodec codec) {
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.readiness = readiness;
		this.store = store;
		this.specs = (codec != null) ? new StoredSpecSerializer(codec) : new StoredSpecSerializer(context.types());
		this.enabled = codec != null || store.isUsed();
	}

	/**
	 * Set rows aside before this node restores or accepts any process. Only the types
	 * that this node stores wait for an unavailable store.
	 */
	public CompletionStage<?> beforeJoining() {
		return this.store.retry(() -> setAside(this::isFirstToStore))
			.thenCompose((done) -> setAsideUnstored().exceptionally((failure) -> null));
	}

	/**
	 * Start watching for the departure of the last node that stores a type.
	 */
	public void start() {
		if (this.enabled && !this.context.types().values().stream().allMatch(ProcessType::isStored)) {
			new PeriodicTask(this.context, this.readiness, "set outdated rows aside",
					() -> this.readiness.mayAct() ? setAsideUnstored() : CompletableFuture.completedStage(null))
				.start(INTERVAL);
		}
	}

	private CompletionStage<Void> setAsideUnstored() {
		this.finished.removeIf((type) -> storingNodes(type).findAny().isPresent());
		return setAside((type) -> !type.isStored() && !this.finished.contains(type.name())
				&& storingNodes(type.name()).findAny().isEmpty());
	}

	/**
	 * Return whether other nodes run a type that this node stores, and none of them
	 * stores it. Nodes that are still joining do not count.
	 */
	private boolean isFirstToStore(ProcessType type) {
		Cluster cluster = this.nodes.cluster();
		List<HubNode> targets = cluster.view().targets();
		return type.isStored() && targets.stream().anyMatch((node) -> cluster.knows(node, type.name()))
				&& storingNodes(type.name())
					.noneMatch((node) -> targets.contains(node) || this.registry.countOnNode(node.id()) > 0);
	}

	private Stream<HubNode> storingNodes(String type) {
		return this.nodes.cluster().view().nodes().stream().filter((node) -> this.nodes.stores(node.id(), type));
	}

	private CompletionStage<Void> setAside(Predicate<ProcessType> unstored) {
		List<ProcessType> types = select(this.context.types().values(), unstored);
		if (types.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		return new OutdatedRowScan(this.context, this.store, this.specs, () -> select(types, unstored)).run()
			.thenRun(() -> select(types, unstored).forEach((type) -> this.finished.add(type.name())));
	}

	/**
	 * Return the types that meet a condition, or none if this node may not see all nodes
	 * that run processes.
	 */
	private List<ProcessType> select(Collection<ProcessType> types, Predicate<ProcessType> condition) {
		Cluster cluster = this.nodes.cluster();
		return (this.enabled && cluster.complete() && cluster.quorum() && !cluster.undecided())
				? types.stream().filter(condition).toList() : List.of();
	}

}
