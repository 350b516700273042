/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.Collections;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.Answers;

import io.processhub.annotation.Durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willReturn;
import static org.mockito.Mockito.mock;

/**
 * Tests that {@link QuorumOutlook} accepts a wait for a halved working group only under
 * the documented conditions.
 */
class QuorumOutlookTests {

	private final SimulatedCluster cluster = mock();

	private final QuorumOutlook outlook = new QuorumOutlook(this.cluster);

	@BeforeEach
	void crashOneNodeDuringAPartition() {
		given(this.cluster.plan()).willReturn(QuorumPlan.dynamic(Durability.CLUSTER, 5));
		given(this.cluster.isDivided()).willReturn(true);
		this.outlook.crashed(member("n1", 2));
	}

	@Test
	void singleCrashAllowsNoWait() {
		assertThat(this.outlook.awaitableNodes()).isEmpty();
	}

	@Test
	void secondCrashInAGroupOfTwoAllowsAWaitUntilBothNodesHaveRestarted() {
		this.outlook.crashed(member("n2", 2));
		assertThat(this.outlook.awaitableNodes()).containsOnly("n1", "n2");
		this.outlook.joined(member("n2", 4));
		assertThat(this.outlook.awaitableNodes()).containsOnly("n1");
		this.outlook.joined(member("n1", 5));
		this.outlook.crashed(member("n3", 5));
		assertThat(this.outlook.awaitableNodes()).isEmpty();
	}

	@Test
	void secondCrashAfterAGroupOfTwoHasLostItsQuorumAllowsAWait() {
		SimulatedMember member = member("n2", 2);
		this.outlook.observeWorkingGroup(member);
		given(member.hub().isPartitioned()).willReturn(true);
		this.outlook.crashed(member);
		assertThat(this.outlook.awaitableNodes()).containsOnly("n1", "n2");
	}

	@Test
	void secondCrashAfterAGroupOfTwoHasGrownAllowsNoWait() {
		SimulatedMember member = member("n2", 2);
		this.outlook.observeWorkingGroup(member);
		given(member.side().members()).willReturn(Collections.nCopies(3, member));
		this.outlook.crashed(member);
		assertThat(this.outlook.awaitableNodes()).isEmpty();
	}

	@Test
	void secondCrashInAGroupOfThreeAllowsNoWait() {
		this.outlook.crashed(member("n2", 3));
		assertThat(this.outlook.awaitableNodes()).isEmpty();
	}

	@Test
	void secondCrashOnASideWithoutAQuorumAllowsNoWait() {
		SimulatedMember member = member("n2", 2);
		given(member.hub().isPartitioned()).willReturn(true);
		this.outlook.crashed(member);
		assertThat(this.outlook.awaitableNodes()).isEmpty();
	}

	@Test
	void secondCrashUnderAMajorityQuorumAllowsNoWait() {
		given(this.cluster.plan()).willReturn(QuorumPlan.majority(Durability.CLUSTER, 5));
		this.outlook.crashed(member("n2", 2));
		assertThat(this.outlook.awaitableNodes()).isEmpty();
	}

	@Test
	void shutdownApartFromTheOnlyPartnerAllowsAWaitForTheAbsentNode() {
		this.outlook.left(partnerOf(member("n2", 2)));
		assertThat(this.outlook.awaitableNodes()).contains("n1");
	}

	@Test
	void shutdownBesideTheOnlyPartnerAllowsNoWaitForTheAbsentNode() {
		SimulatedMember remaining = member("n2", 2);
		SimulatedMember leaving = partnerOf(remaining);
		willReturn(remaining.side()).given(leaving).side();
		this.outlook.left(leaving);
		assertThat(this.outlook.awaitableNodes()).doesNotContain("n1");
	}

	@Test
	void shutdownOutsideTheGroupOfTwoAllowsNoWaitForTheAbsentNode() {
		partnerOf(member("n2", 2));
		this.outlook.left(member("n4", 1));
		assertThat(this.outlook.awaitableNodes()).doesNotContain("n1");
	}

	private SimulatedMember partnerOf(SimulatedMember member) {
		SimulatedMember partner = member("n3", 1);
		given(member.side().members()).willReturn(List.of(member, partner));
		this.outlook.observeWorkingGroup(member);
		return partner;
	}

	private static SimulatedMember member(String name, int sideSize) {
		SimulatedMember member = mock(SimulatedMember.class, Answers.RETURNS_DEEP_STUBS);
		given(member.name()).willReturn(name);
		given(member.isUp()).willReturn(true);
		given(member.side().members()).willReturn(Collections.nCopies(sideSize, member));
		return member;
	}

}
