/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.HubPartitionedException;
import io.processhub.StopReason;
import io.processhub.annotation.Durability;
import io.processhub.engine.replication.RegisterCluster.Packet;
import io.processhub.engine.replication.RegisterCommand.Kind;
import io.processhub.supervisor.BatchListener;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.definition.Activation.StateSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link StateLease} and {@link StateLeases}.
 */
class StateLeaseTests extends AbstractRegisterTests {

	@BeforeEach
	void formCluster() {
		form(3);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void instanceThatHasMissedATakeoverIsFencedByItsBackup(boolean changing) {
		ListInstance stale = startAndAppend(this.a, "x");
		this.cluster.intercept((packet) -> packet.to() == this.a);
		startAndAppend(this.c, "y");
		this.cluster.repairNetwork();
		assertThat(this.cluster.completes(changing ? stale.append("z") : stale.confirm())).isFalse();
		assertThat(this.a.supervisor.stops).containsExactly(StopReason.FENCED);
		assertThat(startOn(this.b).state).isEqualTo("xy");
	}

	@Test
	void supersededInstanceWhoseRecordIsLostIsFenced() {
		ListInstance stale = startAndAppend(this.a, "x");
		startAndAppend(this.c, "y");
		this.a.unregister(0);
		assertThat(this.cluster.completes(stale.append("z"))).isFalse();
		assertThat(this.a.supervisor.stops).containsExactly(StopReason.FENCED);
	}

	@Test
	void instanceContinuesAfterACompetitorHasOnlyPrepared() {
		ListInstance owner = startAndAppend(this.a, "x");
		this.c.activate();
		this.c.crash();
		this.cluster.advance(50);
		this.cluster.await(owner.append("y"));
		assertThat(startOn(this.b).state).isEqualTo("xy");
	}

	@Test
	void roundTripDoesNotAcknowledgeALaterWrite() {
		ListInstance owner = startOn(this.a);
		CompletableFuture<Void> first = owner.append("x");
		CompletableFuture<Void> second = owner.append("y");
		this.cluster.await(first);
		assertThat(second).isNotDone();
		this.cluster.await(second);
		assertThat(this.b.register().copy().state()).asString().isEqualTo("xy");
	}

	@Test
	void suspendedInstanceThatWasSupersededIsStoppedOnlyWhenItResumes() {
		ListInstance stale = startOn(this.a);
		startOn(this.c);
		this.a.supervisor.suspended = true;
		assertThat(this.cluster.completes(stale.confirm())).isFalse();
		assertThat(this.a.supervisor.stops).isEmpty();
		this.a.supervisor.suspended = false;
		assertThat(stale.append("x")).isNotDone();
		assertThat(this.a.supervisor.stops).containsExactly(StopReason.FENCED);
	}

	@Test
	void instanceThatWritesWhileItsLeaseIsAcquiredAgainIsStopped() {
		ListInstance stale = startAndAppend(this.a, "x");
		this.a.supervisor.suspended = true;
		CompletableFuture<ListInstance> next = this.a.activate(stale.activation);
		CompletableFuture<Void> write = stale.append("y");
		assertThat(this.a.supervisor.stops).containsExactly(StopReason.FENCED);
		assertThat(this.cluster.await(next).state).isEqualTo("x");
		assertThat(write).isNotDone();
	}

	@Test
	void pendingWriteOfAReplacedLeaseIsNotRetried() {
		ListInstance stale = startAndAppend(this.a, "x");
		stale.append("y");
		CompletableFuture<Void> queued = stale.append("z");
		this.a.supervisor.suspended = true;
		List<Packet> writes = this.cluster.intercept((packet) -> packet.commands()
			.stream()
			.anyMatch((command) -> command.copy() != null && ListInstance.text(command.copy().state()).contains("z")));
		assertThat(this.cluster.await(this.a.activate(stale.activation)).state).isEqualTo("xy");
		assertThat(this.cluster.completes(queued)).isFalse();
		assertThat(writes).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "false, HANDOVER", "true, LOADED" })
	void resumedInstanceKeepsItsMemoryUnlessAnotherHasRun(boolean anotherHasRun, StateSource source) {
		ListInstance suspended = startAndAppend(this.a, "x");
		this.a.supervisor.suspended = true;
		if (anotherHasRun) {
			startOn(this.c);
		}
		assertThat(this.cluster.await(this.a.activate(suspended.activation)).activation.source()).isEqualTo(source);
	}

	@Test
	void runningInstanceKeepsItsStateWhenItIsActivatedAgain() {
		Activation activation = startAndAppend(this.a, "x").activation;
		assertThat(this.cluster.await(this.a.activate(activation)).activation.source()).isEqualTo(StateSource.INSTANCE);
	}

	@Test
	void concurrentActivationsOfOneAssignmentShareTheLease() {
		Activation activation = this.a.assign(this.a.local(), 1);
		CompletableFuture<?> both = CompletableFuture.allOf(this.a.activate(activation), this.a.activate(activation));
		assertThat(this.a.busy.ids()).containsExactly(RegisterNode.PROCESS);
		this.cluster.await(both);
		assertThat(this.a.busy.ids()).isEmpty();
		assertThat(this.cluster.completes(this.a.supervisor.instance.append("x"))).isTrue();
	}

	@Test
	void checkpointOfTheDirectoryIsUsedOnlyIfTheRegisterIsEmpty() {
		this.cluster.await(this.a.activate(this.a.assign(this.a.local(), 1).withHandover(ListInstance.bytes("first"))));
		Activation next = this.c.assign(this.c.local(), 1).withHandover(ListInstance.bytes("stale"));
		assertThat(this.cluster.await(this.c.activate(next)).state).isEqualTo("first");
	}

	@Test
	void nextInstanceStartsWithTheFinalStateOfASuspendedOne() {
		startAndAppend(this.a, "x");
		this.a.states.leave(RegisterNode.PROCESS, ListInstance.bytes("final"));
		assertThat(startOn(this.b).state).isEqualTo("final");
	}

	@Test
	void finalStateOfASupersededInstanceIsIgnored() {
		startAndAppend(this.b, "x");
		startAndAppend(this.a, "y");
		this.b.states.leave(RegisterNode.PROCESS, ListInstance.bytes("final"));
		assertThat(startOn(this.c).state).isEqualTo("xy");
	}

	@Test
	void processThatWasMovedOrStoppedDoesNotAcquireTheRegister() {
		Activation activation = this.a.assign(this.a.local(), 1);
		this.a.assign(this.c.local(), 1);
		assertThat(failureOf(this.a.activate(activation))).hasMessageContaining("stopped or moved");
		this.a.unregister(1);
		assertThat(failureOf(this.a.activate(activation))).hasMessageEndingWith("stopped");
		assertThat(this.a.states.hasLease(RegisterNode.PROCESS)).isFalse();
	}

	@Test
	void startWithoutAQuorumIsReportedAsFailed() {
		this.cluster.connect(this.a);
		CompletionStage<Map<String, Throwable>> failures = this.a.states
			.acquireAndStart(List.of(this.a.assign(this.a.local(), 1)), null, BatchListener.none());
		assertThat(this.cluster.await(failures.toCompletableFuture()).get(RegisterNode.PROCESS))
			.isInstanceOf(HubPartitionedException.class);
	}

	@Test
	void instanceMayWriteBeforeItsActivationHasEnded() {
		CompletableFuture<Void> write = this.a.activate().thenCompose((starting) -> starting.append("x"));
		assertThat(this.cluster.completes(write)).isTrue();
	}

	@Test
	void writeIsRetriedUntilTheQuorumReturns() {
		ListInstance owner = startOn(this.a);
		this.cluster.connect(this.a);
		CompletableFuture<Void> write = owner.append("x");
		assertThat(this.a.states.isFailing()).isFalse();
		assertThat(this.cluster.completes(write)).isFalse();
		assertThat(this.a.states.isFailing()).isTrue();
		this.cluster.connect(this.a, this.b, this.c);
		assertThat(this.cluster.completes(write)).isTrue();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void requestOfAnInstanceThatHasEndedIsNotRetried(boolean changing) {
		ListInstance owner = startOn(this.a);
		this.cluster.connect(this.a);
		CompletableFuture<Void> request = changing ? owner.append("x") : owner.confirm();
		this.a.supervisor.instance = null;
		this.cluster.advance(1000);
		this.cluster.connect(this.a, this.b, this.c);
		assertThat(this.cluster.completes(request)).isFalse();
	}

	@Test
	void nodeThatDoesNotReplicateTheTypeEndsTheLeasesAndDiscardsTheRegisters() {
		ListInstance owner = startAndAppend(this.a, "x");
		this.cluster.intercept((packet) -> packet.has(Kind.WRITE) || packet.has(Kind.PREPARE));
		CompletableFuture<Void> write = owner.append("y");
		CompletableFuture<ListInstance> start = this.c.activate();
		this.cluster.connect(this.a, this.b, this.c, this.cluster.start("d", Durability.PERIODIC));
		assertThat(write).isCompleted();
		assertThat(owner.append("z")).isCompleted();
		assertThat(this.cluster.await(start).state).isEmpty();
		assertThat(this.cluster.started).noneMatch((node) -> node.states.hasLease(RegisterNode.PROCESS))
			.allMatch((node) -> node.register().copy() == null);
	}

	@Test
	void onlyOneOfTwoInstancesThatPredateTheReplicationGetsALease() {
		this.cluster.connect(this.a, this.b, this.c, this.cluster.start("d", Durability.PERIODIC));
		ListInstance first = startOn(this.a);
		ListInstance second = startOn(this.c);
		this.cluster.connect(this.a, this.b, this.c);
		assertThat(this.a.supervisor.requestedSnapshots).containsExactly(RegisterNode.PROCESS);
		this.cluster.await(first.append("x"));
		assertThat(this.cluster.completes(second.append("y"))).isFalse();
		assertThat(startOn(this.b).state).isEqualTo("x");
	}

	@Test
	void leaseIsReleasedOnceItsProcessHasLeftTheNode() {
		startOn(this.a);
		this.a.assign(this.c.local(), 1);
		this.a.states.clean();
		assertThat(this.a.states.hasLease(RegisterNode.PROCESS)).isTrue();
		this.a.supervisor.instance = null;
		this.a.states.clean();
		assertThat(this.a.states.hasLease(RegisterNode.PROCESS)).isFalse();
	}

}
