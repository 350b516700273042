/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.membership;

import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.cluster.hazelcast.TestMembers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link InstanceMembership}.
 */
class InstanceMembershipTests {

	private final TestMembers members = new TestMembers();

	private final AtomicInteger told = new AtomicInteger();

	private InstanceMembership membership;

	private String other;

	@BeforeEach
	void start() {
		this.membership = new InstanceMembership(this.members.start());
		this.other = this.members.start().getCluster().getLocalMember().getUuid().toString();
		this.membership.listen(this.told::incrementAndGet);
	}

	@AfterEach
	void terminate() {
		this.members.close();
	}

	@Test
	void memberLacksTheHubUntilItIsHeardFrom() {
		this.membership.recordHubMissing(this.other, this.membership.activityCount(this.other));
		assertThat(this.membership.lacksHub(this.other)).isTrue();
		assertThat(this.told).hasValue(1);
		assertThat(this.membership.recordActivity(this.other)).isTrue();
		assertThat(this.membership.lacksHub(this.other)).isFalse();
	}

	@Test
	void answerFromBeforeTheHubStartedIsIgnored() {
		long asked = this.membership.activityCount(this.other);
		this.membership.recordActivity(this.other);
		this.membership.recordHubMissing(this.other, asked);
		assertThat(this.membership.lacksHub(this.other)).isFalse();
		assertThat(this.told).hasValue(0);
	}

	@Test
	void strangerIsNotHeard() {
		assertThat(this.membership.recordActivity("nobody")).isFalse();
		assertThat(this.membership.activityCount("nobody")).isZero();
	}

}
