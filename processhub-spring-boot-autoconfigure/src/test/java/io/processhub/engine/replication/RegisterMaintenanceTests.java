/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.annotation.Durability;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.replication.RegisterCluster.Packet;
import io.processhub.engine.replication.RegisterCommand.Kind;
import io.processhub.engine.replication.RegisterTable.Register;
import io.processhub.engine.view.NodeRecord.Status;
import io.processhub.wire.WireWriter;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RegisterMaintenance}, {@link RegisterSynchronizer} and
 * {@link RegisterCleaner}.
 */
class RegisterMaintenanceTests extends AbstractRegisterTests {

	private static final long NO_DEADLINE = Long.MAX_VALUE / 2;

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void lostBackupIsReplacedEachTime(boolean running) {
		form(3);
		startAndAppend(this.a, "x");
		if (!running) {
			this.a.supervisor.instance = null;
		}
		for (RegisterNode remaining : List.of(this.c, this.b, this.c)) {
			this.cluster.connect(this.a, remaining);
			this.cluster.advance(1000);
			assertThat(this.a.holders()).containsExactlyInAnyOrder(this.a, remaining);
			assertThat(remaining.register().copy().state()).asString().isEqualTo("x");
		}
	}

	@Test
	void instanceContinuesAfterOtherNodesHaveCopiedItsState() {
		form(3);
		ListInstance owner = startAndAppend(this.a, "x");
		this.cluster.connect(this.b, this.c);
		assertThat(this.b.holders()).as("while a failover is likely").containsExactly(this.a, this.b);
		this.cluster.advance(1000);
		assertThat(this.b.holders()).containsExactly(this.b, this.c);
		this.cluster.connect(this.a, this.b, this.c);
		assertThat(this.cluster.completes(owner.append("y"))).isTrue();
	}

	@Test
	void repairIsRetriedUntilItSucceeds() {
		form(3);
		startAndAppend(this.a, "x");
		this.cluster.intercept((packet) -> packet.has(Kind.WRITE));
		this.cluster.connect(this.b, this.c);
		this.cluster.advance(6000);
		this.cluster.repairNetwork();
		this.cluster.advance(4000);
		assertThat(this.c.holders()).containsExactly(this.b, this.c);
	}

	@Test
	void repairThatOutlastsItsRoundIsNotAbortedByTheNextRound() {
		form(3);
		startAndAppend(this.a, "x");
		this.cluster.network = (packet) -> this.cluster.after(750, packet::deliver);
		this.cluster.connect(this.b, this.c);
		this.cluster.advance(20_000);
		assertThat(List.of(this.b, this.c)).extracting(RegisterNode::holders).containsOnly(List.of(this.b, this.c));
	}

	@Test
	void holderSetsAreFetchedAfterAViewChangeWhileARepairHangs() {
		form(3);
		startAndAppend(this.a, "x");
		List<Packet> writes = this.cluster.intercept((packet) -> packet.has(Kind.WRITE));
		regroup(this.a, this.c);
		assertThat(writes).isNotEmpty();
		this.b.table.learn("other", new HolderSet(5, "list", List.of("x", "y"), List.of(1L), 1));
		regroup(this.a, this.b, this.c);
		assertThat(this.a.table.find("other")).isNotNull();
	}

	@Test
	void lostBackupIsReplacedWhileASynchronizationHangs() {
		form(4);
		startAndAppend(this.a, "x");
		List<Packet> requests = this.cluster.intercept((packet) -> packet.kind() == MessageKind.REGISTER_SYNC);
		regroup(this.a, this.b, this.c);
		assertThat(requests).isNotEmpty();
		assertThat(this.a.holders()).contains(this.b);
		regroup(this.a, this.c, this.d);
		this.cluster.advance(600);
		assertThat(this.a.holders()).hasSize(2).doesNotContain(this.b);
	}

	@Test
	void leavingHoldersWaitUntilOthersHaveTheState() {
		form(5);
		startAndAppend(this.a, "x");
		this.a.supervisor.instance = null;
		for (RegisterNode leaving : List.of(this.b, this.a)) {
			leaving.nodes.changeStatus(Status.LEAVING);
			assertThat(leaving.states.handOff(leaving.nanoTime() - 1)).isCompleted();
			this.cluster.await(leaving.states.handOff(NO_DEADLINE).toCompletableFuture());
			assertThat(leaving.holders()).hasSize(2).doesNotContain(leaving);
		}
	}

	@Test
	void joiningNodeWaitsUntilItHasCopiedAllPagesOfHolderSets() {
		form(3);
		HolderSet set = new HolderSet(5, "list", List.of("x", "y"), List.of(1L), 1);
		IntStream.range(0, 10_500).forEach((number) -> this.a.table.learn("p" + number, set));
		this.cluster.intercept((packet) -> packet.kind() == MessageKind.REGISTER_SYNC);
		RegisterNode joining = restart(this.c);
		this.cluster.connect(this.a, this.b, joining);
		assertThat(joining.states.catchUp(joining.nanoTime() - 1)).isCompleted();
		CompletableFuture<Void> caughtUp = joining.states.catchUp(NO_DEADLINE).toCompletableFuture();
		this.cluster.intercept((packet) -> packet.kind() == MessageKind.REGISTER_SYNC && packet.from() != joining);
		this.cluster.await(caughtUp);
		assertThat(joining.table.digests()).isEqualTo(this.a.table.digests());
		assertThat(IntStream.range(0, 10_500)).allMatch((number) -> joining.table.find("p" + number) != null);
	}

	@Test
	void restartedNodeRejectsTheTermsOfDeletedRegisters() {
		form(3);
		startOn(this.a);
		long term = this.a.register().term();
		this.cluster.started.forEach((node) -> node.unregister(1));
		assertThat(this.cluster.started).extracting(RegisterNode::register).containsOnly(Register.EMPTY);
		RegisterNode restarted = restart(this.c);
		this.cluster.connect(this.a, this.b, restarted);
		assertThat(restarted.table.execute(RegisterCommand.prepare(RegisterNode.PROCESS, term)).accepted()).isFalse();
	}

	@Test
	void stateWithoutARecordIsKeptUntilItsIncarnationIsKnownToBeStopped() {
		form(3);
		startAndAppend(this.a, "x");
		this.cluster.started.forEach((node) -> node.unregister(0));
		clean(3);
		assertThat(this.cluster.started).extracting(RegisterNode::holders).containsOnly(List.of(this.a, this.b));
		this.cluster.removedIncarnations.add(1L);
		clean(1);
		assertThat(this.cluster.started).extracting(RegisterNode::register).containsOnly(Register.EMPTY);
	}

	@Test
	void emptyRegisterIsDeletedOnlyAfterTwoRunsWithoutARecord() {
		form(3);
		startOn(this.a);
		this.b.unregister(0);
		clean(2);
		this.a.unregister(0);
		clean(1);
		assertThat(this.cluster.started).extracting(RegisterNode::holders).containsOnly(List.of(this.a, this.b));
		clean(1);
		assertThat(this.cluster.started).extracting(RegisterNode::register).containsOnly(Register.EMPTY);
	}

	@Test
	void delayedHolderSetIsNotStoredOnceItsTypeIsNotReplicated() {
		form(3);
		List<Packet> delayed = this.cluster.intercept((packet) -> packet.has(Kind.PUBLISH) && packet.to() == this.c);
		startOn(this.a);
		this.cluster.connect(this.a, this.b, this.c, this.cluster.start("d", Durability.PERIODIC));
		delayed.get(0).deliver();
		assertThat(this.c.holders()).isEmpty();
	}

	@Test
	void synchronizationIsRetriedUntilItSucceeds() {
		form(3);
		this.cluster.intercept((packet) -> packet.kind() == MessageKind.REGISTER_SYNC);
		this.cluster.connect(this.a, this.b);
		this.cluster.advance(8000);
		this.cluster.repairNetwork();
		assertThat(this.cluster.advanceUntil(this.a.roster::isSynchronized, 3000)).isTrue();
	}

	@Test
	void pageThatDoesNotAdvanceEndsTheSynchronization() {
		form(3);
		List<Packet> pulls = this.cluster
			.intercept((packet) -> packet.from() == this.a && packet.kind() == MessageKind.REGISTER_SYNC);
		regroup(this.a, this.b);
		WireWriter page = Frame.begin(MessageKind.ANSWER, Frame.read(pulls.remove(0).bytes()).correlation(), 64);
		this.b.roster.report().writeTo(page);
		page.writeLong(0).writeInt(0).writeAll(List.<String>of(), WireWriter::writeString);
		new Packet(this.b, this.a, page.toByteArray()).deliver();
		assertThat(pulls).isEmpty();
	}

	private void clean(int runs) {
		for (int run = 0; run < runs; run++) {
			this.cluster.started.forEach((node) -> node.states.clean());
			this.cluster.advance(50);
		}
	}

}
