/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.view.NodeRecord;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that replicated state keeps one history under {@code store-quorum}.
 */
@ExtendWith(OutputCaptureExtension.class)
class MemberListReplicationTests extends AbstractMemberListTests {

	@Test
	void processWhoseStateIsAcquiredElsewhereBeforeItsStartDoesNotStart() {
		form(2);
		List<RegisterCluster.Packet> held = this.cluster
			.intercept((packet) -> packet.to() == this.a && this.b.register().holders() != null);
		CompletableFuture<ListInstance> late = this.a.activate();
		assertThat(this.cluster.advanceUntil(() -> !held.isEmpty(), 100)).isTrue();
		this.cluster.repairNetwork();
		startAndAppend(this.b, "x");
		held.forEach(RegisterCluster.Packet::deliver);
		assertThat(failureOf(late)).hasMessageEndingWith("another node has acquired its state");
		int sweeps = this.a.sweeps;
		assertThat(this.cluster.advanceUntil(() -> this.a.sweeps > sweeps, 1000)).isTrue();
		assertThat(startOn(this.a).state).isEqualTo("x");
	}

	@Test
	void processThatMovesWhileItsStateIsReadDoesNotStartOnItsFormerNode() {
		form(2);
		CompletableFuture<ListInstance> instance = this.a.activate();
		this.a.assign(this.b.local(), 1);
		assertThat(failureOf(instance)).hasMessageEndingWith("cannot start because it was moved");
	}

	@Test
	void stateSurvivesWhileEachNodeInTurnCrashesAndIsReplacedUnderANewName() {
		form(1);
		RegisterNode node = this.a;
		for (int i = 0; i < 4; i++) {
			startAndAppend(node, "" + i);
			RegisterNode next = this.cluster.start("pod" + i);
			heal(node, next);
			node.crash();
			regroup(next);
			node = next;
		}
		assertThat(startOn(node).state).isEqualTo("0123");
		this.cluster.advance(ReplicatedStates.CLEAN_INTERVAL.toMillis());
		assertThat(node.roster.report().missing()).isEmpty();
	}

	@Test
	void nodeWritesAloneOnlyAfterItHasReplacedTheList() {
		form(2);
		ListInstance instance = startOn(this.a);
		disconnectDatabase();
		regroup(this.a);
		CompletableFuture<Void> reply = instance.append("x");
		assertThat(this.cluster.completes(reply)).isFalse();
		this.cluster.repairNetwork();
		this.cluster.await(reply);
	}

	@Test
	void excludedNodeWaitsForAFrozenWinner() {
		excludeSecondNode();
		this.a.pause(20_000);
		this.cluster.advance(15_000);
		assertThat(this.cluster.members()).containsExactly(this.b);
		assertThat(failureOf(this.b.activate())).hasMessageContaining("cannot be reached: a");
		assertThat(this.b.memberList.warnings()).singleElement().asString().contains("only the nodes [a]");
		this.cluster.advance(6000);
		heal(this.a, this.b);
		assertThat(startOn(this.b).state).isEqualTo("old new");
	}

	@Test
	void processWaitsForTheDatabaseIfAFrozenWinnerReturnsDuringAnOutage() {
		excludeSecondNode();
		this.a.pause(20_000);
		this.cluster.advance(15_000);
		assertThat(this.cluster.members()).containsExactly(this.b);
		this.cluster.repairNetwork();
		disconnectDatabase();
		this.cluster.advance(6000);
		this.cluster.connect(this.a, this.b);
		this.cluster.advance(2000);
		assertThat(failureOf(this.b.activate())).hasMessageContaining("not in the member list yet: a")
			.hasMessageNotContaining("reset");
		heal(this.a, this.b);
		assertThat(startOn(this.b).state).isEqualTo("old new");
	}

	@Test
	void excludedNodeContinuesWithoutTheWinnerOnlyAfterAReset(CapturedOutput output) {
		excludeSecondNode();
		this.c = restart(this.a);
		heal(this.b, this.c);
		this.cluster.advance(60_000);
		assertThat(failureOf(this.c.activate())).hasMessageContaining("reset the quorum");
		this.cluster.await(this.c.memberList.resetQuorum().toCompletableFuture());
		assertThat(startOn(this.c).state).isEqualTo("old");
		assertThat(output).doesNotContain("has formed a new cluster");
	}

	@Test
	void readmittedNodeIsNotInSyncUntilItHasCopiedTheHolderSets() {
		excludeSecondNode();
		this.cluster.intercept((packet) -> packet.kind() == MessageKind.REGISTER_SYNC
				|| packet.kind() == MessageKind.REGISTER_COMMANDS);
		this.cluster.connect(this.a, this.b);
		this.cluster.advance(2000);
		assertThat(this.cluster.members()).containsExactly(this.a, this.b);
		this.a.crash();
		regroup(this.b);
		this.cluster.advance(12_000);
		assertThat(failureOf(this.b.activate())).hasMessageContaining("cannot be reached: a");
	}

	@Test
	void newNodeFoundsNoClusterWhileAnExcludedNodeHasNotReplied() {
		excludeSecondNode();
		this.c = restart(this.a);
		heal(this.b, this.c);
		this.b.pause(15_000);
		this.cluster.advance(20_000);
		assertThat(failureOf(this.c.activate())).hasMessageContaining("Reconnect these nodes");
	}

	@Test
	void newNodeFoundsAClusterIfTheOnlyMemberCrashesWhileItJoins() {
		form(1);
		startOn(this.a);
		this.b = this.cluster.start("b");
		this.cluster.intercept((packet) -> packet.kind() == MessageKind.REGISTER_SYNC
				|| packet.kind() == MessageKind.REGISTER_COMMANDS);
		this.cluster.connect(this.a, this.b);
		assertThat(this.cluster.members()).containsExactly(this.a, this.b);
		this.a.crash();
		regroup(this.b);
		this.cluster.advance(14_000);
		assertThat(startOn(this.b).state).isEmpty();
	}

	@Test
	void newNodeWarnsWhenItReplacesAFrozenMember(CapturedOutput output) {
		form(1);
		startAndAppend(this.a, "x");
		this.a.pause(60_000);
		this.b = this.cluster.start("b");
		this.cluster.advance(20_000);
		assertThat(startOn(this.b).state).isEmpty();
		assertThat(output).containsOnlyOnce("has formed a new cluster on b, because the members [a] are unreachable");
	}

	@Test
	void newNodeDoesNotWarnAfterAllMembersHaveShutDown(CapturedOutput output) {
		form(1);
		shutDown(this.a);
		this.b = this.cluster.start("b");
		this.cluster.advance(20_000);
		assertThat(startOn(this.b).state).isEmpty();
		assertThat(output).doesNotContain("has formed a new cluster");
	}

	@Test
	void stateSurvivesIfTheOnlyMemberIsReplacedDuringAnOutage() {
		form(1);
		startAndAppend(this.a, "x");
		disconnectDatabase();
		this.b = this.cluster.start("b");
		this.cluster.connect(this.a, this.b);
		this.cluster.advance(30_000);
		startAndAppend(this.b, "y");
		shutDown(this.a);
		heal(this.b);
		assertThat(startOn(this.b).state).isEqualTo("xy");
	}

	private void excludeSecondNode() {
		form(2);
		ListInstance instance = startAndAppend(this.a, "old");
		partition(this.a, this.b);
		this.cluster.await(instance.append(" new"));
	}

	@Test
	void frozenNodeThatWasReplacedAcknowledgesNothingAndLosesAgainstNewerState() {
		form(1);
		ListInstance instance = startAndAppend(this.a, "old");
		CompletableFuture<Void> reply = new CompletableFuture<>();
		this.a.pause(20_000);
		this.a.execute(() -> instance.append(" stale").thenAccept(reply::complete));
		this.b = this.cluster.start("b");
		this.cluster.advance(14_000);
		startAndAppend(this.b, "new");
		assertThat(this.b.register().term()).isGreaterThan(this.a.register().term() + (1L << 36));
		assertThat(this.cluster.advanceUntil(reply::isDone, 20_000)).isFalse();
		heal(this.a, this.b);
		assertThat(startOn(this.a).state).isEqualTo("new");
		assertThat(reply).isNotDone();
	}

	@Test
	void processWaitsIfAllItsHoldersAreOnTheSideThatHasLost() {
		form(4);
		startAndAppend(this.a, "x");
		regroup(this.c, this.d);
		regroup(this.a, this.b);
		this.cluster.advance(60_000);
		assertThat(failureOf(this.c.activate())).hasMessageContaining("cannot be reached: a, b");
		heal(this.a, this.b, this.c, this.d);
		assertThat(startOn(this.c).state).isEqualTo("x");
	}

	@Test
	void readmittedNodeWaitsForHoldersThatItHasNeverSeen() {
		form(2);
		partition(this.a, this.b);
		this.c = this.cluster.start("c");
		this.d = this.cluster.start("d");
		this.a.nodes.changeStatus(NodeRecord.Status.LEAVING);
		heal(this.a, this.c, this.d);
		startAndAppend(this.c, "x");
		regroup(this.a);
		this.c.pause(100_000);
		this.d.pause(100_000);
		this.cluster.advance(5000);
		heal(this.a, this.b);
		this.a.crash();
		regroup(this.b);
		assertThat(failureOf(this.b.activate())).hasMessageContaining("cannot be reached: c, d");
	}

	@Test
	void promisesUnderAnEarlierListDoNotActivateAHolderSet() {
		form(2);
		List<RegisterCluster.Packet> held = this.cluster.intercept((packet) -> packet.has(RegisterCommand.Kind.WRITE));
		CompletableFuture<ListInstance> activation = this.a.activate();
		this.cluster.advance(10);
		long term = this.a.register().promised();
		this.cluster.repairNetwork();
		this.cluster.connect(this.a, this.b, this.cluster.start("c"));
		held.forEach(RegisterCluster.Packet::deliver);
		this.cluster.await(activation);
		assertThat(this.a.register().term()).isGreaterThan(term);
	}

}
