/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.processhub.annotation.Durability;
import io.processhub.strategy.partition.Divergence;
import io.processhub.strategy.partition.StaticQuorum;
import io.processhub.strategy.partition.StoreQuorum;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which side has the quorum under {@code store-quorum}.
 */
class MemberListQuorumTests extends AbstractMemberListTests {

	@Test
	void survivorOfTwoNeverLosesItsQuorum() {
		form(2);
		this.a.crash();
		this.b.see(List.of(this.b));
		assertThat(this.cluster.advanceUntil(() -> !hasQuorum(this.b), 20)).isFalse();
		assertThat(this.b.nodes.cluster().undecided()).isFalse();
		assertThat(this.cluster.members()).containsExactly(this.b);
		assertThat(this.b.memberList.warnings()).singleElement().asString().contains("only one copy");
	}

	@Test
	void exactlyOneOfTwoSimultaneousSidesWins() {
		form(2);
		this.a.see(List.of(this.a));
		this.b.see(List.of(this.b));
		this.cluster.advance(20);
		assertThat(this.cluster.advanceUntil(() -> !hasQuorum(this.a) || hasQuorum(this.b), 60_000)).isFalse();
		assertThat(this.b.memberList.warnings()).singleElement().asString().contains("cannot reach the members [a]");
	}

	@Test
	void minorityWaitsForAMajorityThatNoticesThePartitionLater() {
		form(3);
		this.cluster.intercept((packet) -> packet.from() == this.c || packet.to() == this.c);
		this.c.see(List.of(this.b, this.c));
		this.cluster.advance(1500);
		regroup(this.c);
		this.cluster.advance(30_000);
		assertThat(hasQuorum(this.c)).isFalse();
		regroup(this.a, this.b);
		assertThat(this.cluster.members()).containsExactly(this.a, this.b);
	}

	@Test
	void minorityContinuesIfTheOthersHaveCrashed() {
		form(3);
		this.a.crash();
		this.b.crash();
		regroup(this.c);
		assertThat(hasQuorum(this.c)).isFalse();
		assertThat(this.cluster.advanceUntil(() -> hasQuorum(this.c), 4100)).isTrue();
	}

	@Test
	void databaseOutageStopsNothingEvenIfANodeShutsDown() {
		form(3);
		disconnectDatabase();
		assertThat(this.cluster.advanceUntil(() -> !hasQuorum(this.a), 300_000)).isFalse();
		startAndAppend(this.c, "x");
		shutDown(this.c);
		regroup(this.a, this.b);
		assertThat(this.cluster.advanceUntil(() -> !hasQuorum(this.a), 30_000)).isFalse();
		assertThat(startOn(this.a).state).isEqualTo("x");
	}

	@Test
	void sidesThatCannotAskStopUntilThePartitionHeals() {
		form(2);
		disconnectDatabase();
		this.cluster.advance(5000);
		regroup(this.a);
		regroup(this.b);
		assertThat(List.of(this.a, this.b)).noneMatch(AbstractMemberListTests::hasQuorum);
		assertThat(this.a.memberList.warnings()).singleElement().asString().contains("cannot reach the database");
		regroup(this.a, this.b);
		assertThat(List.of(this.a, this.b)).allMatch(AbstractMemberListTests::hasQuorum);
	}

	@Test
	void gracePeriodEndsIfTheDatabaseHangs() {
		form(2);
		this.cluster.database = (node, request) -> {
		};
		regroup(this.a);
		assertThat(this.a.nodes.cluster().undecided()).isTrue();
		assertThat(this.cluster.advanceUntil(() -> !hasQuorum(this.a), 3000)).isTrue();
	}

	@Test
	void winnerWhoseReplyIsLostFindsOutFromTheList() {
		form(2);
		this.cluster.database = (node, request) -> {
			Runnable reply = request.execute();
			this.cluster.after(1, request.replacing() ? request::fail : reply);
		};
		partition(this.a, this.b);
		assertThat(this.cluster.advanceUntil(() -> !hasQuorum(this.a) || hasQuorum(this.b), 30_000)).isFalse();
	}

	@Test
	void excludedNodeLetsTheMembersRenewTheHeartbeatAfterAnOutage() {
		form(2);
		partition(this.a, this.b);
		disconnectDatabase();
		this.cluster.advance(60_000);
		this.cluster.database = (node, request) -> this.cluster.after(1,
				(node == this.a) ? request::fail : request.execute());
		this.cluster.advance(6000);
		assertThat(this.cluster.members()).containsExactly(this.a);
	}

	@Test
	void nodeThatStartsAfterAnOutageLetsTheMembersRenewTheHeartbeat() {
		form(2);
		disconnectDatabase();
		this.cluster.advance(60_000);
		RegisterNode next = this.cluster.start("next");
		this.cluster.database = (node, request) -> this.cluster.after(1,
				(node != next) ? request::fail : request.execute());
		assertThat(this.cluster.advanceUntil(() -> hasQuorum(next), 4500)).isFalse();
		assertThat(this.cluster.advanceUntil(() -> hasQuorum(next), 2000)).isTrue();
	}

	@Test
	void newNodeStartsAtOnceAfterAllHaveShutDown() {
		form(2);
		shutDown(this.a);
		shutDown(this.b);
		RegisterNode next = this.cluster.start("next");
		assertThat(this.cluster.advanceUntil(() -> hasQuorum(next), 20)).isTrue();
		startOn(next);
	}

	@Test
	void newNodeHasNoQuorumUntilTheHeartbeatsHaveStopped() {
		form(2);
		RegisterNode next = this.cluster.start("next");
		assertThat(this.cluster.advanceUntil(() -> hasQuorum(next), 60_000)).isFalse();
		assertThat(failureOf(next.memberList.resetQuorum().toCompletableFuture()))
			.hasMessageContaining("cannot restore a quorum");
		this.a.crash();
		this.b.crash();
		assertThat(this.cluster.advanceUntil(() -> hasQuorum(next), 13_100)).isTrue();
		startOn(next);
	}

	@Test
	void memberVouchesForTheListIfAnotherWasFrozenDuringAnOutage() {
		form(2);
		disconnectDatabase();
		this.b.pause(9000);
		assertThat(this.cluster.advanceUntil(() -> !hasQuorum(this.b), 30_000)).isFalse();
		startOn(this.b);
	}

	@Test
	void deletedRowIsWrittenAgain() {
		form(2);
		this.cluster.memberList.replace(this.cluster.memberList.read().version(), 0, "");
		assertThat(this.cluster.advanceUntil(() -> !hasQuorum(this.a), 1100)).isFalse();
		assertThat(this.cluster.inSync()).containsExactly(this.a, this.b);
	}

	@Test
	void nodeThatIsShuttingDownLetsTheOtherSideWin() {
		form(2);
		startAndAppend(this.a, "x");
		this.a.nodes.memberList().shutdownBegan();
		partition(this.a, this.b);
		assertThat(this.cluster.members()).containsExactly(this.b);
		assertThat(startOn(this.b).state).isEqualTo("x");
	}

	@Test
	void processThatTheWinnerHasStoppedDoesNotStartAfterTheMerge() {
		form(2);
		startAndAppend(this.a, "x");
		partition(this.a, this.b);
		this.a.supervisor.instance = null;
		this.a.unregister(1);
		heal(this.a, this.b);
		assertThat(this.cluster.completes(this.b.activate())).isFalse();
		assertThat(this.cluster.removedIncarnations).contains(1L);
	}

	@Test
	void registerOfAStoppedProcessIsDeletedAlthoughItsRepairIsRefused() {
		form(3);
		startAndAppend(this.a, "x");
		this.a.crash();
		this.c.unregister(1);
		this.b.unregister(0);
		regroup(this.b, this.c);
		this.cluster.advance(4 * (int) ReplicatedStates.CLEAN_INTERVAL.toMillis());
		assertThat(List.of(this.b, this.c)).allMatch((node) -> node.register().holders() == null);
	}

	@Test
	void nodeWhoseMessagesAreLostHasNoQuorumUntilItIsReadmitted() {
		form(2);
		this.cluster.intercept((packet) -> packet.from() == this.b);
		regroup(this.a);
		assertThat(this.cluster.advanceUntil(() -> !hasQuorum(this.b), 15_000)).isTrue();
		assertThat(this.b.memberList.warnings()).singleElement().asString().contains("its messages do not reach");
		for (int beat = 0; beat < 5; beat++) {
			this.b.nodes.beat();
		}
		assertThat(this.b.nodes.isWithdrawn()).isTrue();
		heal(this.a, this.b);
		this.b.nodes.heard(this.a.local());
		assertThat(hasQuorum(this.b)).isTrue();
	}

	@Test
	void strategyTakesEffectWhenTheLastNodeWithoutItHasGone() {
		form(1, new Divergence());
		this.b = this.cluster.start("b", Durability.CLUSTER, new StoreQuorum());
		heal(this.a, this.b);
		assertThat(this.cluster.members()).isEmpty();
		assertThat(this.b.memberList.warnings()).singleElement().asString().contains("once all nodes have it");
		this.a.crash();
		this.b.see(List.of(this.b));
		assertThat(this.cluster.advanceUntil(() -> !hasQuorum(this.b), 1000)).isFalse();
		assertThat(this.cluster.inSync()).containsExactly(this.b);
		startOn(this.b);
	}

	@Test
	void isolatedNodeDoesNotAdoptTheStrategyAgainstThePreviousQuorum() {
		form(2, new StaticQuorum(2, true));
		startAndAppend(this.a, "x");
		this.c = this.cluster.start("c", Durability.CLUSTER, new StoreQuorum());
		heal(this.a, this.b, this.c);
		assertThat(startOn(this.c).state).isEqualTo("x");
		regroup(this.a, this.b);
		regroup(this.c);
		assertThat(this.cluster.advanceUntil(() -> hasQuorum(this.c), 60_000)).isFalse();
		assertThat(this.cluster.members()).isEmpty();
	}

}
