/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.HubNotFoundException;
import io.processhub.MessageStatus;
import io.processhub.cluster.LoadSource;
import io.processhub.cluster.PayloadCodec;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterCodec;
import io.processhub.cluster.local.InMemoryMember;
import io.processhub.context.SendableArguments;
import io.processhub.context.SendableTypes;
import io.processhub.engine.HubEngine;
import io.processhub.engine.HubEngineFactory;
import io.processhub.engine.HubEnginePorts;
import io.processhub.engine.HubEngineSettings;
import io.processhub.engine.HubEngineStore;
import io.processhub.engine.HubEngineStrategies;
import io.processhub.memory.MemoryBudget;
import io.processhub.observation.HubMonitor;
import io.processhub.observation.HubObservations;
import io.processhub.propagation.Propagation;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.MessagePolicy;
import io.processhub.store.ProcessStore;
import io.processhub.store.StoredProcess;
import io.processhub.strategy.partition.Divergence;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.HubScheduler;
import io.processhub.work.InterruptPolicy;
import io.processhub.work.LongRunningThreads;
import io.processhub.work.UserThreads;
import io.processhub.work.WorkerThreads;

/**
 * Creates the hub engines of a test, each with its own in-memory cluster.
 */
final class InMemoryEngineFactory implements HubEngineFactory, AutoCloseable {

	private static final String THREADS = "processhub-test-";

	private final Map<String, InMemoryHub> hubs = new LinkedHashMap<>();

	private final Map<String, Collection<ProcessType>> declaredTypes = new LinkedHashMap<>();

	private final Random random;

	private final TestFaults faults = new TestFaults();

	private final ProcessStore store;

	private final @Nullable MessagePolicy messages;

	private final @Nullable SerializationFailures failures;

	private final TaskTracker work;

	private final HubScheduler scheduler;

	private final HubObservations observations;

	private final Propagation propagation;

	private final List<String> deserializationAllowed;

	private final @Nullable ClassLoader classLoader;

	private final ExecutorService pool;

	private final Executor executor;

	private final InterruptPolicy interrupts;

	private final UserThreads userThreads;

	/**
	 * Create a new {@code InMemoryEngineFactory}.
	 * @param deserializationAllowed the class name prefixes that are allowed for Java
	 * deserialization
	 * @param classLoader the class loader for deserializing messages
	 * @param virtual whether user code runs on virtual threads
	 */
	InMemoryEngineFactory(TaskTracker work, HubScheduler scheduler, HubObservations observations,
			Propagation propagation, List<String> deserializationAllowed, @Nullable ClassLoader classLoader,
			boolean virtual, ProcessStore store, @Nullable MessagePolicy messages,
			@Nullable SerializationFailures failures, InterruptPolicy interrupts) {
		this.failures = failures;
		this.messages = messages;
		this.store = store;
		this.random = (store instanceof InMemoryProcessStore inMemory && inMemory.markUsed()) ? new Random(1)
				: new UniqueIds();
		this.work = work;
		this.scheduler = work.track(scheduler);
		this.observations = observations;
		this.propagation = propagation;
		this.deserializationAllowed = deserializationAllowed;
		this.classLoader = classLoader;
		ThreadFactory platform = WorkerThreads.platform(THREADS);
		ThreadFactory workers = virtual ? WorkerThreads.virtual(THREADS) : platform;
		this.interrupts = interrupts;
		this.userThreads = interrupts.userThreads(virtual ? LongRunningThreads.factory(platform, workers) : platform);
		this.pool = Executors.newCachedThreadPool(workers);
		this.executor = work.track(this.pool);
	}

	@Override
	public HubEngine create(HubEngineSettings settings, HubEngineStrategies strategies,
			Map<String, ProcessType> types) {
		Map<String, ProcessType> onWorkers = new LinkedHashMap<>();
		types.forEach((name, type) -> onWorkers.put(name,
				new ProcessType(name, type.restart(), type.shutdownTimeout(), type.tag(), type.factory(),
						type.handlers().onWorkers())
					.withName(name, type.names())
					.withErrorPolicy(type.onError())
					.withPersistence(type.states())
					.withOnDemand(type.onDemand())
					.withLabels(type.labels())
					.withReconfigurable(type.reconfigurable())
					.withMaxConcurrency(type.maxConcurrency())));
		PayloadCodec codec = HazelcastClusterCodec.create(settings.hubId(), this.deserializationAllowed,
				this.classLoader);
		SendableArguments.check(settings.hubId(), settings.processes(), codec);
		SendableTypes.check(settings.hubId(), types.values(), codec);
		InMemoryHub hub = new InMemoryHub(settings, withoutMemberList(strategies), onWorkers, this.executor,
				this.failures, (member) -> ports(member, codec));
		this.hubs.put(settings.hubId(), hub);
		this.declaredTypes.put(settings.hubId(), types.values());
		return hub.first().engine();
	}

	/**
	 * Let the remaining nodes continue at once. An in-memory cluster has no network
	 * partitions, so a member list would come to the same decision, but only after
	 * timeouts.
	 */
	private static HubEngineStrategies withoutMemberList(HubEngineStrategies strategies) {
		return strategies.partitionTolerance().usesMemberList() ? new HubEngineStrategies(strategies.distribution(),
				strategies.redundancy(), strategies.migration(), strategies.synchronization(), new Divergence())
				: strategies;
	}

	private HubEnginePorts ports(InMemoryMember member, PayloadCodec codec) {
		return new HubEnginePorts(member, member, member, member, codec, this.scheduler, this.executor, this.executor,
				this.userThreads, this.random, LoadSource.IDLE, HubMonitor.NONE, this.observations, this.propagation,
				this.executor, new HubEngineStore(this.store, this.executor, this.messages, this.executor, this.faults),
				MemoryBudget.ofHeap());
	}

	/**
	 * Remove the stored processes of a hub, if the store is an in-memory one.
	 */
	void clearStore(String hub) {
		if (this.store instanceof InMemoryProcessStore inMemory) {
			inMemory.clear(hub);
		}
	}

	/**
	 * Return whether the test has left nothing behind, not even a passivated process or a
	 * pending durable message.
	 */
	boolean isUntouched() {
		return this.hubs.values()
			.stream()
			.allMatch((hub) -> hub.isUntouched()
					&& (!(this.store instanceof InMemoryProcessStore inMemory) || inMemory.isEmpty(hub.id())));
	}

	/**
	 * Return whether a reminder of a passivated process, or a durable message, is due but
	 * has not been picked up yet.
	 */
	boolean hasOverdueWork() {
		return isDueWithin(Duration.ZERO);
	}

	private boolean isDueWithin(Duration duration) {
		Instant until = Instant.ofEpochMilli(this.scheduler.currentTimeMillis()).plus(duration);
		return this.hubs.values()
			.stream()
			.anyMatch((hub) -> (hub.canPassivate() && !this.store.due(hub.id(), until, 1).isEmpty())
					|| (this.store instanceof InMemoryProcessStore inMemory
							&& inMemory.hasDueMessages(hub.id(), until)));
	}

	/**
	 * Return whether a process is busy, or the polls of the hubs may find something to do
	 * within the given time.
	 */
	boolean hasWorkWithin(Duration duration) {
		return isDueWithin(duration) || all().stream().anyMatch((engine) -> engine.hasWorkWithin(duration))
				|| hasDelayedMessagesInOtherStore();
	}

	/**
	 * Return whether a store other than the in-memory one has any delayed message. The
	 * store interface cannot report which message is due first.
	 */
	private boolean hasDelayedMessagesInOtherStore() {
		return !(this.store instanceof InMemoryProcessStore) && this.hubs.keySet()
			.stream()
			.anyMatch((hub) -> !this.store.messages().listAfter(hub, MessageStatus.DELAYED, "", 1).isEmpty());
	}

	/**
	 * Return the engines of all nodes of all hubs.
	 */
	List<HubEngine> all() {
		return hubs().stream().flatMap((hub) -> hub.nodes().stream()).map(InMemoryNode::engine).toList();
	}

	/**
	 * Return an object with the stored state of a process, or {@code null} if the process
	 * is not passivated.
	 */
	@Nullable Object passivated(InMemoryHub hub, String id) {
		List<StoredProcess> found = hub.canPassivate() ? this.store.asleep(hub.id(), List.of(id)) : List.of();
		return found.isEmpty() ? null
				: hub.first()
					.engine()
					.detached(found.get(0))
					.withState(SnapshotFormat.fromColumns(this.store.state(hub.id(), id)).state());
	}

	/**
	 * Describe the data that each hub stores.
	 */
	HubSchemas schemas() {
		Assert.state(this.messages != null, "The schema describes JSON; add spring-boot-starter-jackson");
		return new HubSchemas(this.messages.codec(), this.declaredTypes);
	}

	TestFaults faults() {
		return this.faults;
	}

	TaskTracker work() {
		return this.work;
	}

	InMemoryHub hub(String hubId) {
		InMemoryHub hub = this.hubs.get(hubId);
		if (hub == null) {
			throw new HubNotFoundException(hubId, this.hubs.keySet());
		}
		return hub;
	}

	Collection<InMemoryHub> hubs() {
		return new ArrayList<>(this.hubs.values());
	}

	@Override
	public void close() {
		if (this.interrupts.mayInterrupt()) {
			this.pool.shutdownNow();
		}
		else {
			this.pool.shutdown();
		}
	}

	/**
	 * Draws reproducible jitter, but new ids. A store may remember the call ids of an
	 * earlier test context, and a call with the same id would get the earlier reply.
	 */
	private static final class UniqueIds extends Random {

		private static final long serialVersionUID = 1L;

		UniqueIds() {
			super(1);
		}

		@Override
		public long nextLong() {
			return ThreadLocalRandom.current().nextLong();
		}

	}

}
