/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.warmup;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import io.processhub.ProcessSpec;
import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.annotation.OnMessage;
import io.processhub.cluster.LoadSource;
import io.processhub.cluster.PayloadCodec;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterCodec;
import io.processhub.cluster.local.InMemoryCluster;
import io.processhub.cluster.local.InMemoryMember;
import io.processhub.core.ProcessHubTemplate;
import io.processhub.engine.HubEngine;
import io.processhub.engine.HubEngineDurability;
import io.processhub.engine.HubEnginePlacement;
import io.processhub.engine.HubEnginePorts;
import io.processhub.engine.HubEngineSettings;
import io.processhub.engine.HubEngineStrategies;
import io.processhub.memory.MemoryBudget;
import io.processhub.observation.HubMonitor;
import io.processhub.observation.HubObservations;
import io.processhub.process.HandoverAware;
import io.processhub.propagation.Propagation;
import io.processhub.strategy.distribution.ConsistentHashing;
import io.processhub.strategy.migration.ColdSwap;
import io.processhub.strategy.partition.Divergence;
import io.processhub.strategy.redundancy.Singularity;
import io.processhub.strategy.synchronization.PubSub;
import io.processhub.supervisor.SupervisorSettings;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.OnMessageHandlers;
import io.processhub.work.WorkerThreads;

/**
 * Runs starts, a migration, calls and a failover on a private hub of two in-memory nodes.
 * The hub shares only its classes with the hubs of the application: it has its own
 * threads and codec, and no network, store, hooks or meters.
 */
final class Rehearsal implements AutoCloseable {

	static final int PROCESSES = 60;

	static final int CALL_ROUNDS = 5;

	private static final String NAME = "warm-up";

	private static final Duration TIMEOUT = Duration.ofMinutes(1);

	private final InMemoryCluster cluster = new InMemoryCluster();

	private final PayloadCodec codec = HazelcastClusterCodec.create(NAME, List.of(), Rehearsal.class.getClassLoader());

	private final ProcessType type = new ProcessType(NAME, RestartPolicy.PERMANENT, null, null, CounterProcess::new,
			OnMessageHandlers.of(CounterProcess.class, UnaryOperator.identity(), NAME, NAME))
		.withDurability(Durability.CLUSTER);

	private final RehearsalThreads threads = new RehearsalThreads();

	/**
	 * Run the rehearsal.
	 * @return the sum of all counters after the failover
	 */
	long run() throws Exception {
		ProcessHubTemplate hub = start(member("first"));

		List<ProcessSpec> specs = IntStream.range(0, PROCESSES)
			.mapToObj((i) -> ProcessSpec.of(NAME + i, NAME))
			.toList();
		for (ProcessSpec spec : specs) {
			await(hub.start(spec).toCompletionStage()).orThrow();
		}
		InMemoryMember victim = member("second");
		start(victim);
		await(hub.rebalance());
		for (int i = 0; i < CALL_ROUNDS; i++) {
			callAll(hub, specs);
		}
		victim.leave();
		return callAll(hub, specs);
	}

	private long callAll(ProcessHubTemplate hub, List<ProcessSpec> specs) throws Exception {
		long sum = 0;
		for (ProcessSpec spec : specs) {
			sum += await(hub.call(spec.id(), new Add(1), Long.class, TIMEOUT));
		}
		return sum;
	}

	private InMemoryMember member(String name) {
		return new InMemoryMember(this.cluster, name, this.threads.background());
	}

	private ProcessHubTemplate start(InMemoryMember member) throws Exception {
		HubEngineSettings settings = new HubEngineSettings(NAME, null, TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT,
				PROCESSES, SupervisorSettings.defaults(), List.of(), Map.of(), HubEngineDurability.DEFAULT,
				HubEnginePlacement.DEFAULTS);
		HubEngineStrategies strategies = new HubEngineStrategies(new ConsistentHashing(64), new Singularity(),
				new ColdSwap(), new PubSub(TIMEOUT), new Divergence());
		HubEnginePorts ports = new HubEnginePorts(member, member, member, member, this.codec, this.threads,
				this.threads.workers(), this.threads.background(), WorkerThreads.platform(NAME)::newThread,
				new Random(), LoadSource.IDLE, HubMonitor.NONE, HubObservations.NONE, Propagation.NONE,
				this.threads.workers(), null, MemoryBudget.ofHeap());
		HubEngine engine = new HubEngine(settings, strategies, ports, Map.of(NAME, this.type));
		await(engine.start());
		return new ProcessHubTemplate(engine);
	}

	private static <T> T await(CompletionStage<T> stage) throws Exception {
		return stage.toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
	}

	@Override
	public void close() {
		this.threads.close();
	}

	record Add(long amount) {
	}

	static final class CounterProcess implements HandoverAware<Long> {

		private long value;

		@OnMessage
		long add(Add message) {
			this.value += message.amount();
			return this.value;
		}

		@Override
		public Long handoverState() {
			return this.value;
		}

		@Override
		public void restoreState(Long state) {
			this.value = state;
		}

	}

}
