/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import org.assertj.core.api.ThrowableAssertAlternative;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.HubNotRunningException;
import io.processhub.HubProcessSupervisor;
import io.processhub.ProcessFailure;
import io.processhub.ProcessInstance;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessRole;
import io.processhub.ProcessStartException;
import io.processhub.ProcessUnavailableException;
import io.processhub.SupervisedInstance;
import io.processhub.SupervisedInstance.Status;
import io.processhub.annotation.Durability;
import io.processhub.strategy.RedundancySignal;
import io.processhub.strategy.ReplicationModel;
import io.processhub.strategy.redundancy.Replication;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.time.Backoff;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link HubProcessSupervisor}.
 */
class HubProcessSupervisorTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private final TestCluster cluster = new TestCluster();

	private Member caller;

	private Member owner;

	private String id;

	private boolean startFails;

	@Test
	void instanceIsListedOnlyByItsNode() {
		start();
		assertThat(this.owner.hub.supervisor().instances()).containsExactly(
				new SupervisedInstance(this.id, TestCluster.TYPE, ProcessRole.ACTIVE, Status.RUNNING, 0, null));
		assertThat(this.owner.hub.supervisor().size()).isOne();
		assertThat(this.owner.hub.supervisor().crashedInstances()).isEmpty();
		assertThat(this.caller.hub.supervisor().instances()).isEmpty();
		assertThat(this.caller.hub.supervisor().instance(this.id)).isEmpty();
	}

	@Test
	void stoppedHubHasTypesButNoInstances() {
		start();
		this.cluster.leave(this.owner);
		HubProcessSupervisor supervisor = this.owner.hub.supervisor();
		assertThat(supervisor.types()).containsExactly(TestCluster.TYPE);
		assertThat(supervisor.instances()).isEmpty();
		assertThat(supervisor.size()).isZero();
		assertThatExceptionOfType(HubNotRunningException.class).isThrownBy(() -> supervisor.restart(this.id));
	}

	@Test
	void crashedInstanceIsRestartingDuringItsBackoffAndKeepsItsFailure() {
		this.cluster.backoff = Backoff.fixed(Duration.ofMillis(500));
		start();
		crash();
		assertThat(instance().status()).isEqualTo(Status.RESTARTING);
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(instance().status()).isEqualTo(Status.RUNNING);
		assertThat(instance().restarts()).isOne();
		assertThat(instance().lastFailure()).extracting(ProcessFailure::exception, ProcessFailure::message)
			.containsExactly(IllegalStateException.class.getName(), "Told to crash");
		assertThat(this.owner.hub.supervisor().crashedInstances()).containsExactly(instance());
	}

	@Test
	void failureIsForgottenWhenTheProcessLeavesTheNode() {
		start();
		crash();
		this.cluster.advance(Duration.ofSeconds(1));
		this.cluster.await(this.caller.hub.move(this.id, this.caller.hub.localNode()));
		this.cluster.await(this.caller.hub.move(this.id, this.owner.hub.localNode()));
		assertThat(instance().lastFailure()).isNull();
		assertThat(instance().restarts()).isOne();
	}

	@ParameterizedTest
	@EnumSource(names = { "NONE", "PERIODIC", "CLUSTER", "STORE" })
	void restartFromAnyNodeReplacesTheInstanceAndKeepsItsState(Durability durability) {
		this.cluster.durability = durability;
		start();
		for (Member member : List.of(this.caller, this.owner)) {
			call("add");
			Object before = this.owner.engine.instance(this.id);
			this.cluster.await(member.hub.supervisor().restart(this.id));
			assertThat(this.owner.engine.instance(this.id)).isNotNull().isNotSameAs(before);
		}
		assertThat(call("get")).isEqualTo(2L);
		assertThat(call("why")).isEqualTo("RESTARTED with state");
		assertThat(instance().restarts()).isZero();
	}

	@ParameterizedTest
	@EnumSource(names = { "NONE", "PERIODIC", "CLUSTER", "STORE" })
	void restartKeepsQueuedMessagesRemindersAndNewMetadata(Durability durability) {
		this.cluster.durability = durability;
		start();
		call(Map.of("later", MINUTE));
		this.cluster.heldUp = true;
		CompletableFuture<Void> restart = this.owner.hub.supervisor().restart(this.id);
		this.cluster.run();
		CompletableFuture<Void> update = this.caller.hub.updateMetadata(this.id, Map.of("plan", "gold"));
		List<CompletableFuture<Long>> replies = List.of(this.caller.hub.call(this.id, "add"),
				this.caller.hub.call(this.id, "add"));
		this.cluster.release();
		this.cluster.await(restart);
		this.cluster.await(update);
		assertThat(replies.stream().map(this.cluster::await)).containsExactly(1L, 2L);
		assertThat(this.caller.hub.lookup(this.id).orElseThrow().metadata()).containsEntry("plan", "gold");
		this.cluster.advance(MINUTE.plusSeconds(1));
		assertThat(call("get")).isEqualTo(3L);
	}

	@Test
	void restartEndsTheBackoffAndDeliversTheQueuedMessages() {
		this.cluster.backoff = Backoff.fixed(MINUTE);
		start();
		call("add");
		call("crash soon");
		this.cluster.advance(Duration.ofMillis(100));
		CompletableFuture<Long> queued = this.caller.hub.call(this.id, "add");
		this.cluster.run();
		assertThat(queued).isNotDone();
		restart();
		assertThat(this.cluster.await(queued)).isEqualTo(2L);
		assertThat(instance().status()).isEqualTo(Status.RUNNING);
		assertThat(instance().lastFailure()).isNotNull();
	}

	@ParameterizedTest
	@EnumSource(names = { "PERIODIC", "CLUSTER", "STORE" })
	void permanentlyFailedProcessShowsItsFailureAndRestartsWithItsState(Durability durability) {
		this.cluster.durability = durability;
		start();
		call("add");
		this.cluster.advance(Duration.ofSeconds(3));
		this.cluster.giveUp(this.owner, this.id);
		assertThat(instance().status()).isEqualTo(Status.FAILED);
		assertThat(instance().lastFailure().message()).isEqualTo("Told to crash");
		restart();
		assertThat(instance().status()).isEqualTo(Status.RUNNING);
		assertThat(call("get")).isEqualTo(1L);
	}

	@Test
	void passivatedProcessStaysPassivated() {
		this.cluster.durability = Durability.STORE;
		this.cluster.onDemand = new OnDemand("*", Duration.ofSeconds(5), null);
		start();
		call("add");
		this.cluster.advance(MINUTE);
		restart();
		assertThat(this.caller.hub.contains(this.id)).isFalse();
		assertThat(this.owner.hub.supervisor().instances()).isEmpty();
		assertThat(call("get")).isEqualTo(1L);
	}

	@Test
	void restartOfAnUnknownProcessFails() {
		start();
		this.id = "unknown";
		assertThatRestartFails().isInstanceOf(ProcessNotFoundException.class).withMessageContaining("'unknown'");
	}

	@Test
	void restartThatWouldLoseTheStateIsRefused() {
		start();
		call("add");
		call("break");
		assertThatRestartFails().isInstanceOf(ProcessUnavailableException.class)
			.withMessageContainingAll("Told to break", "reset it");
		assertThat(call("get")).isEqualTo(1L);
	}

	@Test
	void instanceThatCannotStartFailsTheRestartAndKeepsTheState() {
		this.cluster.instances = (member) -> () -> {
			if (this.startFails) {
				throw new IllegalStateException("The database is away");
			}
			return new Counter(this.cluster);
		};
		this.cluster.backoff = Backoff.fixed(Duration.ofSeconds(2));
		start();
		call("add");
		this.startFails = true;
		assertThatRestartFails().isInstanceOf(ProcessStartException.class)
			.withMessageContaining("The database is away");
		this.startFails = false;
		this.cluster.advance(MINUTE);
		assertThat(call("get")).isEqualTo(1L);
	}

	@Test
	void restartLeavesTheOtherReplicasRunning() {
		this.cluster.redundancy = new Replication(2, ReplicationModel.ACTIVE_ACTIVE, RedundancySignal.NONE);
		start();
		List<ProcessInstance> before = this.caller.hub.lookup(this.id).orElseThrow().instances();
		Object replica = this.caller.engine.instance(this.id);
		restart();
		this.cluster.advance(MINUTE);
		List<ProcessInstance> after = this.caller.hub.lookup(this.id).orElseThrow().instances();
		assertThat(after.getFirst().epoch()).isGreaterThan(before.getFirst().epoch());
		assertThat(after).hasSize(2).endsWith(before.getLast());
		assertThat(this.caller.engine.instance(this.id)).isNotNull().isSameAs(replica);
	}

	private void start() {
		this.caller = this.cluster.join("m1");
		this.owner = this.cluster.join("m2");
		this.id = this.cluster.startOn(this.owner);
	}

	private Object call(Object message) {
		return this.cluster.await(this.caller.hub.call(this.id, message));
	}

	private void crash() {
		this.caller.hub.send(this.id, "crash");
		this.cluster.run();
	}

	private void restart() {
		this.cluster.await(this.caller.hub.supervisor().restart(this.id));
	}

	private ThrowableAssertAlternative<?> assertThatRestartFails() {
		CompletableFuture<Void> restart = this.caller.hub.supervisor().restart(this.id);
		this.cluster.advance(Duration.ofSeconds(1));
		return assertThat(restart).failsWithin(Duration.ZERO)
			.withThrowableOfType(ExecutionException.class)
			.havingCause();
	}

	private SupervisedInstance instance() {
		return this.owner.hub.supervisor().instance(this.id).orElseThrow();
	}

}
