/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import io.processhub.ProcessSpec;
import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.annotation.ErrorPolicy;
import io.processhub.strategy.DistributionStrategy;
import io.processhub.strategy.MigrationStrategy;
import io.processhub.strategy.PartitionToleranceStrategy;
import io.processhub.strategy.RedundancySignal;
import io.processhub.strategy.ReplicationModel;
import io.processhub.strategy.SynchronizationStrategy;
import io.processhub.strategy.distribution.ConsistentHashing;
import io.processhub.strategy.distribution.Guided;
import io.processhub.strategy.distribution.LoadBalanced;
import io.processhub.strategy.distribution.Sticky;
import io.processhub.strategy.migration.ColdSwap;
import io.processhub.strategy.migration.HotSwap;
import io.processhub.strategy.partition.Divergence;
import io.processhub.strategy.partition.DynamicQuorum;
import io.processhub.strategy.partition.MajorityQuorum;
import io.processhub.strategy.partition.StaticQuorum;
import io.processhub.strategy.redundancy.Replication;
import io.processhub.strategy.redundancy.Singularity;
import io.processhub.strategy.synchronization.Gossip;
import io.processhub.strategy.synchronization.PubSub;
import io.processhub.strategy.synchronization.ReplicatedMap;
import io.processhub.supervisor.SupervisorSettings;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for rolling deployments that change one attribute of a process type, or one
 * property of the hub, and go back: no call fails, and each counts once. For
 * {@code durable}, see {@link DurabilityChangeTests}.
 */
@Tag("integration")
class SettingChangeTests {

	private static final Duration CALL_INTERVAL = Duration.ofMillis(20);

	private static final List<String> IDS = IntStream.range(0, 10).mapToObj((i) -> "p" + i).toList();

	private final TestCluster cluster = new TestCluster();

	private final List<Member> up = new ArrayList<>();

	private final Map<String, List<CompletableFuture<Object>>> calls = new HashMap<>();

	private int called;

	static Stream<Arguments> changes() {
		return Stream.of(type("restart", (type) -> copy(type, RestartPolicy.TRANSIENT, null, null, false)),
				type("shutdownTimeout", (type) -> copy(type, type.restart(), Duration.ofSeconds(1), null, false)),
				type("tag", (type) -> copy(type, type.restart(), null, "tag", false)),
				type("callerRuns", (type) -> copy(type, type.restart(), null, null, false)),
				type("onError", (type) -> copy(type, type.restart(), null, null, true)),
				type("onDemand", (type) -> type.withOnDemand(new OnDemand("p*", null))),
				stored("idle", (type) -> type.withOnDemand(new OnDemand("p*", Duration.ofSeconds(1)))),
				distribution("virtual-nodes", new ConsistentHashing(100)), distribution("sticky", new Sticky(64)),
				distribution("guided", new Guided()),
				distribution("load-balanced", new LoadBalanced(Duration.ofSeconds(1), 3, 0.5)), migration(true, false),
				migration(true, true),
				change("redundancy",
						(cluster,
								on) -> cluster.redundancy = on
										? new Replication(2, ReplicationModel.ACTIVE_PASSIVE, RedundancySignal.ALL)
										: new Singularity()),
				synchronization(new Gossip(Duration.ofSeconds(5), 2, false)),
				synchronization(new ReplicatedMap(Duration.ofSeconds(5))), partition(new StaticQuorum(1, true)),
				partition(new DynamicQuorum(51, Duration.ofSeconds(30))), partition(new MajorityQuorum(1, true)),
				settings("call-timeout", 1, 15, 16, 10_000), settings("migration-base-timeout", 5, 3, 16, 10_000),
				settings("max-concurrent-starts", 5, 15, 1, 10_000), settings("mailbox-capacity", 5, 15, 16, 100),
				change("when-store-fails", (cluster, on) -> {
					cluster.durability = Durability.STORE;
					cluster.copiedInOutages = on;
				}), change("start-with-nodes", (cluster, on) -> {
					cluster.durability = Durability.STORE;
					cluster.startWithNodes = on ? 2 : 1;
				}), change("stateVersion, not back", (cluster, on) -> cluster.stateVersion = 2),
				change("processes",
						(cluster, on) -> cluster.configured = on
								? List.of(ProcessSpec.of("p0", TestCluster.TYPE), ProcessSpec.of("q", TestCluster.TYPE))
								: List.of()));
	}

	private static Arguments change(String name, BiConsumer<TestCluster, Boolean> change) {
		return Arguments.of(name, change);
	}

	private static Arguments type(String name, UnaryOperator<ProcessType> changed) {
		return change(name, (cluster, on) -> cluster.typeChange = on ? changed : UnaryOperator.identity());
	}

	private static Arguments stored(String name, UnaryOperator<ProcessType> changed) {
		return change(name, (cluster, on) -> {
			cluster.durability = Durability.STORE;
			cluster.typeChange = on ? changed : UnaryOperator.identity();
		});
	}

	private static ProcessType copy(ProcessType type, RestartPolicy restart, @Nullable Duration shutdownTimeout,
			@Nullable String tag, boolean crashOnCallError) {
		return new ProcessType(type.name(), restart, shutdownTimeout, tag, type.factory(), type.handlers())
			.withErrorPolicy(crashOnCallError ? ErrorPolicy.RESTART : ErrorPolicy.REPLY)
			.withPersistence(type.states());
	}

	private static Arguments distribution(String name, DistributionStrategy strategy) {
		return change(name, (cluster, on) -> cluster.distribution = () -> on ? strategy : new ConsistentHashing(64));
	}

	private static Arguments migration(boolean handover, boolean confirm) {
		MigrationStrategy strategy = new HotSwap(handover, Duration.ofSeconds(2), confirm, Duration.ofSeconds(3),
				Duration.ofSeconds(10));
		return change("hot-swap, confirm " + confirm,
				(cluster, on) -> cluster.migration = on ? strategy : new ColdSwap());
	}

	private static Arguments synchronization(SynchronizationStrategy strategy) {
		return change(strategy.getClass().getSimpleName(),
				(cluster, on) -> cluster.synchronization = on ? strategy : new PubSub(Duration.ofSeconds(15)));
	}

	private static Arguments partition(PartitionToleranceStrategy strategy) {
		return change(strategy.getClass().getSimpleName(),
				(cluster, on) -> cluster.partitionTolerance = on ? strategy : new Divergence());
	}

	private static Arguments settings(String name, int callTimeout, int migrationTimeout, int starts, int mailbox) {
		return change(name, (cluster, on) -> cluster.settingsChange = on ? (before) -> {
			SupervisorSettings supervisor = before.supervisor();
			return new HubEngineSettings(before.hubId(), before.nodeName(), before.discoveryInterval(),
					before.purgeInterval(), Duration.ofSeconds(callTimeout), Duration.ofSeconds(migrationTimeout),
					before.deadlockRecoveryTimeout(), before.maxConcurrentMigrations(),
					new SupervisorSettings(supervisor.maxRestarts(), supervisor.restartWindow(), supervisor.backoff(),
							supervisor.shutdownTimeout(), mailbox, starts),
					before.processes(), before.childMapping(), before.durability(), before.placement());
		} : UnaryOperator.identity());
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("changes")
	void eachCallCountsOnceThereAndBack(String name, BiConsumer<TestCluster, Boolean> change) {
		this.cluster.durability = Durability.PERIODIC;
		change.accept(this.cluster, false);
		List<Member> members = new ArrayList<>(List.of(this.cluster.join("a"), this.cluster.join("b")));
		this.up.addAll(members);
		IDS.forEach((id) -> this.cluster.await(members.get(0).hub.start(ProcessSpec.of(id, TestCluster.TYPE))));
		call();
		for (boolean changed : new boolean[] { true, false }) {
			change.accept(this.cluster, changed);
			members.replaceAll((member) -> replace(member, member.name + "'"));
		}
		this.up.clear();
		this.cluster.advance(Duration.ofSeconds(6));
		Member last = members.get(0);
		this.calls.forEach((id, answers) -> {
			assertThat(answers).as(id).isNotEmpty().allSatisfy((answer) -> assertThat(answer).isCompleted());
			assertThat(this.cluster.<Object>await(last.hub.call(id, "get"))).as(id).isEqualTo((long) answers.size());
		});
	}

	private Member replace(Member old, String name) {
		Member next = this.cluster.join(name);
		this.up.add(next);
		this.cluster.advance(Duration.ofSeconds(2));
		this.up.remove(old);
		this.cluster.leave(old);
		this.cluster.advance(Duration.ofSeconds(2));
		return next;
	}

	/**
	 * Call one process after the other, through one node after the other.
	 */
	private void call() {
		if (!this.up.isEmpty()) {
			String id = IDS.get(this.called % IDS.size());
			Member caller = this.up.get(this.called / IDS.size() % this.up.size());
			this.calls.computeIfAbsent(id, (key) -> new ArrayList<>()).add(caller.hub.call(id, "add"));
			this.called++;
			this.cluster.scheduler.schedule(CALL_INTERVAL, this::call);
		}
	}

}
