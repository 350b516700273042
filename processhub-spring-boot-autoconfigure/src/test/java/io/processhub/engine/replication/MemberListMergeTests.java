/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests whether a node that has merged considers its side the winner of the partition, if
 * no excluded node replies.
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
