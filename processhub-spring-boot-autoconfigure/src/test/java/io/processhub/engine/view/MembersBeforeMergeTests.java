/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.Answers;

import io.processhub.HubNode;
import io.processhub.cluster.Membership;
import io.processhub.engine.support.HubContext;
import io.processhub.time.HubScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link MemberListQuorum#membersBeforeMerge()}.
 */
class MembersBeforeMergeTests {

	private final HubNode local = new HubNode("a", "a");

	private final HubNode other = new HubNode("b", "b");

	private final HubScheduler clock = mock(HubScheduler.class, Answers.RETURNS_SELF);

	private final Membership membership = mock(Membership.class);

	@ParameterizedTest
	@CsvSource({ "false, 60, 2", "true, 2, 2", "true, 60, 0" })
	void readmittedNodeSpeaksForItsSideOnlyIfItWasRemovedRecently(boolean removed, int secondsSinceHeartbeat,
			int members) {
		MemberListQuorum quorum = createQuorum();
		List<HubNode> both = List.of(this.local, this.other);
		MemberList list = MemberList.NONE.nextGeneration(both);
		quorum.learn(list);
		quorum.renewed(0);
		given(this.clock.nanoTime()).willReturn(Duration.ofSeconds(secondsSinceHeartbeat).toNanos());
		given(this.membership.local()).willReturn("merged");
		quorum.learn(list.with(removed ? List.of(this.other) : both, (node) -> 0).with(both, (node) -> 0));
		quorum.renewed(this.clock.nanoTime());
		assertThat(quorum.membersBeforeMerge()).hasSize(members);
	}

	private MemberListQuorum createQuorum() {
		HubContext context = mock(HubContext.class);
		given(context.node()).willReturn(this.local);
		given(context.scheduler()).willReturn(this.clock);
		given(this.membership.local()).willReturn("original");
		given(this.membership.heartbeatTimeout()).willReturn(Duration.ofSeconds(5));
		return new MemberListQuorum(context, this.membership, true);
	}

}
