/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.processhub.HubNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RollCall}.
 */
class RollCallTests {

	private static final Duration EXPIRY = Duration.ofSeconds(10);

	private final HubNode crashed = new HubNode("1", "crashed");

	private final HubNode joined = new HubNode("2", "joined");

	@Test
	void newNodeWithoutTheReplicatedStateWaitsBeyondTheExpiry() {
		assertThat(rollCall(true).nextList(EXPIRY.plusMillis(1999), false)).isNull();
		assertThat(rollCall(true).nextList(EXPIRY.plusSeconds(2), false).members()).containsOnlyKeys(this.joined);
	}

	@Test
	void newMemberOfAHubWithoutReplicatedStateContinuesAtOnce() {
		assertThat(rollCall(false).nextList(Duration.ZERO, false).members()).containsOnlyKeys(this.joined);
	}

	@Test
	void listWithTheSameMembersIsWrittenIfACandidateHasVanished() {
		MemberList list = new MemberList(2, 0, Map.of(this.joined, 2L), List.of(this.joined));
		MemberListView view = new MemberListView(this.joined, list, Set.of(), Set.of(this.joined.id()), 2, false, true,
				false, false, Set.of(this.crashed.id()));
		assertThat(new RollCall(view, Map.of(this.joined, view), EXPIRY, false).nextList(Duration.ZERO, false))
			.isEqualTo(new MemberList(3, 0, list.members(), list.inSync()));
	}

	private RollCall rollCall(boolean replicated) {
		MemberList list = new MemberList(2, 0, Map.of(this.crashed, 1L, this.joined, 2L), List.of(this.crashed));
		MemberListView view = new MemberListView(this.joined, list, Set.of(), Set.of(this.joined.id()), 0, false, true,
				false, false, Set.of());
		return new RollCall(view, Map.of(this.joined, view), EXPIRY, replicated);
	}

}
