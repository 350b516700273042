/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the member list while the members join another side one by one, and whether they
 * consider their side the winner of the partition if no excluded node replies.
 */
class MemberListMergeTests extends AbstractMemberListTests {

	@Test
	void winnerWaitsForTheLastMemberToFollow() {
		form(3);
		disconnectDatabase();
		this.a.merge();
		this.b.merge();
		regroup(this.a, this.b);
		CompletableFuture<Boolean> won = hasWon(this.a);
		this.cluster.advance(2000);
		this.c.merge();
		regroup(this.a, this.b, this.c);
		assertThat(this.cluster.await(won)).isTrue();
	}

	@Test
	void firstMemberToMergeStaysListedAndHasWon() {
		form(2);
		this.b.prepareMerge();
		this.a.merge();
		regroup(this.b);
		regroup(this.a);
		CompletableFuture<Boolean> won = hasWon(this.a);
		this.cluster.advance(2000);
		assertThat(this.cluster.members()).containsExactlyInAnyOrder(this.a, this.b);
		this.b.merge();
		regroup(this.a, this.b);
		assertThat(this.cluster.await(won)).isTrue();
	}

	@Test
	void failedMemberIsRemovedIfThePendingMergeNeverHappens() {
		form(2);
		this.b.prepareMerge();
		this.a.crash();
		regroup(this.b);
		this.cluster.advance(6500);
		assertThat(this.cluster.members()).containsExactly(this.b);
		assertThat(hasQuorum(this.b)).isTrue();
	}

	/**
	 * Both nodes have run, so the changes of one node are lost in either case.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void soleMemberWhoseSuccessorHasFailedWinsUnlessItLearnsOfItsExclusion(boolean databaseReturns) {
		form(2);
		partition(this.a, this.b);
		this.cluster.database = (node, request) -> {
			if (node == this.a && !(databaseReturns && this.b.hasCrashed())) {
				request.fail();
			}
			else {
				request.execute().run();
			}
		};
		this.cluster.advance(15_000);
		assertThat(this.cluster.members()).containsExactly(this.b);
		assertThat(hasQuorum(this.a)).isTrue();
		this.b.crash();
		this.a.merge();
		regroup(this.a);
		assertThat(this.cluster.await(hasWon(this.a))).isEqualTo(!databaseReturns);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void readmittedNodeWinsTheNextMergeOnlyIfItHasReloadedItsRegistry(boolean reloaded) {
		form(2);
		partition(this.a, this.b);
		this.cluster.advance(15_000);
		this.b.merge();
		heal(this.a, this.b);
		assertThat(this.cluster.members()).containsExactly(this.a, this.b);
		if (reloaded) {
			this.b.nodes.memberList().registryReloaded(this.b.local());
		}
		this.a.merge();
		this.b.merge();
		regroup(this.a, this.b);
		assertThat(this.cluster.await(hasWon(this.a))).isTrue();
		assertThat(this.cluster.await(hasWon(this.b))).isEqualTo(reloaded);
	}

	@Test
	void nodeThatReturnsDuringARefreshOfTheViewIsNotLost() {
		form(2);
		partition(this.a, this.b);
		this.b.merge();
		this.a.refreshOvertakenBy(() -> heal(this.a, this.b));
		assertThat(this.a.nodes.cluster().view().nodes()).hasSize(2);
	}

	@Test
	void nodeThatJoinsAnotherMemberHasNotWon() {
		form(2);
		this.a.merge();
		regroup(this.a, this.b);
		assertThat(this.cluster.await(hasWon(this.a))).isFalse();
	}

	@Test
	void nodeThatDoesNotKnowOfItsExclusionHasNotWon() {
		form(2);
		regroup(this.b);
		disconnectDatabase();
		assertThat(this.cluster.members()).containsExactly(this.b);
		this.b.crash();
		this.a.merge();
		regroup(this.a);
		assertThat(this.cluster.await(hasWon(this.a))).isFalse();
	}

	private static CompletableFuture<Boolean> hasWon(RegisterNode node) {
		return node.memberList.hasWonPartition().toCompletableFuture();
	}

}
