/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AnnouncementRoundRobin}.
 */
class AnnouncementRoundRobinTests {

	private final AnnouncementRoundRobin turns = new AnnouncementRoundRobin();

	private static List<String> members(int count) {
		return IntStream.range(0, count).mapToObj((i) -> "m" + i).toList();
	}

	@Test
	void allHaveTheirTurnAtOnceInASmallCluster() {
		List<String> members = members(AnnouncementRoundRobin.SIZE + 1);
		for (int i = 0; i < 3; i++) {
			assertThat(this.turns.next(members, "m7", Set.of())).hasSize(AnnouncementRoundRobin.SIZE)
				.doesNotContain("m7");
		}
	}

	@Test
	void eachHasItsTurnAndHearsFromAsManyAtATime() {
		List<String> members = members(100);
		Map<String, AnnouncementRoundRobin> all = new HashMap<>();
		members.forEach((member) -> all.put(member, new AnnouncementRoundRobin()));
		Map<String, Collection<String>> heard = new HashMap<>();
		for (int round = 0; round < 4; round++) {
			Map<String, Integer> told = new HashMap<>();
			all.forEach((from, turns) -> turns.next(members, from, Set.of()).forEach((member) -> {
				told.merge(member, 1, Integer::sum);
				heard.computeIfAbsent(member, (key) -> new ArrayList<>()).add(from);
			}));
			assertThat(told.values()).containsOnly(AnnouncementRoundRobin.SIZE);
		}
		assertThat(heard).hasSize(100);
		heard.forEach((member, senders) -> assertThat(Set.copyOf(senders)).hasSize(99).doesNotContain(member));
	}

	@Test
	void whoHasMissedSomethingIsToldAnyway() {
		List<String> members = members(100);
		for (int round = 0; round < 4; round++) {
			assertThat(this.turns.next(members, "m0", Set.of("m50", "gone"))).contains("m50")
				.doesNotContain("gone")
				.doesNotHaveDuplicates();
		}
	}

	@Test
	void memberThatTheClusterDoesNotHaveTellsAll() {
		assertThat(this.turns.next(members(3), "stranger", Set.of())).containsExactlyElementsOf(members(3));
	}

}
