/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.Answers;

import io.processhub.HubNode;
import io.processhub.cluster.Membership;
import io.processhub.engine.support.HubContext;
import io.processhub.strategy.HubView;
import io.processhub.time.HubScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for the grace period of {@link MemberListQuorum}.
 */
@SuppressWarnings("NullAway.Init")
class GracePeriodTests {

	private final HubNode local = new HubNode("a", "a");

	private final HubNode second = new HubNode("b", "b");

	private final HubNode third = new HubNode("c", "c");

	private final MemberList firstList = MemberList.NONE.nextGeneration(List.of(this.local, this.second));

	private final MemberList withoutLocal = this.firstList.with(List.of(this.second, this.third), (node) -> 0);

	private final HubScheduler clock = mock(HubScheduler.class, Answers.RETURNS_SELF);

	private MemberListQuorum quorum;

	private Cluster cluster;

	@BeforeEach
	void joinAsOneOfTwoMembers() {
		HubContext context = mock(HubContext.class);
		given(context.node()).willReturn(this.local);
		given(context.scheduler()).willReturn(this.clock);
		Membership membership = mock(Membership.class);
		given(membership.local()).willReturn("member");
		given(membership.heartbeatTimeout()).willReturn(Duration.ofSeconds(5));
		this.quorum = new MemberListQuorum(context, membership, true);
		this.quorum.storeReplied();
		this.quorum.learn(this.firstList);
		this.cluster = clusterOf(List.of(this.local));
		assertThat(hasQuorumWith(this.local, this.second)).isTrue();
	}

	@Test
	void memberThatReachesHalfOfTheListKeepsItsQuorumForTheGracePeriod() {
		assertThat(hasQuorumWith(this.local)).isTrue();
		given(this.clock.nanoTime()).willReturn(MemberListQuorum.GRACE_PERIOD.toNanos());
		assertThat(hasQuorumWith(this.local)).isFalse();
	}

	@Test
	void removedNodeThatReachesHalfOfTheListLosesItsQuorumAtOnce() {
		this.quorum.learn(this.withoutLocal);
		assertThat(hasQuorumWith(this.local, this.second)).isFalse();
	}

	@Test
	void removedNodeHasAGracePeriodAgainOnceItHasReachedAllMembers() {
		this.quorum.learn(this.withoutLocal);
		assertThat(hasQuorumWith(this.local, this.second, this.third)).isTrue();
		assertThat(hasQuorumWith(this.local, this.second)).isTrue();
	}

	@Test
	void onlyMemberWithoutTheDatabaseHasAGracePeriodIfACandidateVanishes() {
		MemberList alone = this.firstList.with(List.of(this.local), (node) -> 0);
		this.quorum.learn(alone);
		this.quorum.propose(alone.version(), Set.of(this.second.id()));
		given(this.clock.nanoTime()).willReturn(Duration.ofSeconds(5).toNanos());
		assertThat(hasQuorumWith(this.local)).isTrue();
		given(this.clock.nanoTime()).willReturn(Duration.ofSeconds(5).plus(MemberListQuorum.GRACE_PERIOD).toNanos());
		assertThat(hasQuorumWith(this.local)).isFalse();
	}

	private boolean hasQuorumWith(HubNode... reachable) {
		this.cluster = this.quorum.apply(this.cluster, clusterOf(List.of(reachable)), List.of(), false);
		return this.cluster.quorum();
	}

	private Cluster clusterOf(List<HubNode> nodes) {
		SharedSettings settings = mock(SharedSettings.class);
		given(settings.usesMemberList()).willReturn(true);
		return new Cluster(new HubView(1, this.local, nodes, nodes), mock(), 1, false, Map.of(), Map.of(), true, 0,
				Map.of(), settings, mock(), mock(), false);
	}

}
