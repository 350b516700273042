/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.history.Fault.NodeFault;
import io.processhub.history.FaultSchedule.Step;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link FaultSchedule}.
 */
class FaultScheduleTests {

	private static final int SECONDS = 120;

	@Test
	void seedDeterminesTheSchedule() {
		assertThat(draw(1, 5, 2)).isEqualTo(draw(1, 5, 2)).isNotEqualTo(draw(2, 5, 2));
	}

	@ParameterizedTest
	@CsvSource({ "3, 1", "5, 1", "5, 2" })
	void everyFaultEndsAndAtMostBackupCountNodesLoseTheirMemory(int nodes, int backupCount) {
		for (int seed = 0; seed < 200; seed++) {
			List<Fault> active = new ArrayList<>();
			Set<Integer> restarted = new HashSet<>();
			for (Step step : draw(seed, nodes, backupCount)) {
				assertThat(step.second()).isBetween(0, SECONDS);
				assertThat(step.starts() ? active.add(step.fault()) : active.remove(step.fault())).isTrue();
				assertThat(
						active.stream().filter(NodeFault.class::isInstance).map((fault) -> ((NodeFault) fault).node()))
					.doesNotHaveDuplicates();
				if (step.fault() instanceof NodeFault fault && fault.type() != FaultType.PAUSE
						&& fault.node() != Fault.DATABASE_HOST) {
					restarted.add(fault.node());
				}
			}
			assertThat(active).isEmpty();
			assertThat(restarted).hasSizeLessThanOrEqualTo(backupCount);
		}
	}

	@Test
	void everyTypeOfFaultOverlapsWithEveryOther() {
		Set<List<FaultType>> pairs = new HashSet<>();
		for (int seed = 0; seed < 1000; seed++) {
			List<FaultType> active = new ArrayList<>();
			for (Step step : draw(seed, 5, 2)) {
				FaultType type = step.fault().type();
				if (step.starts()) {
					active.forEach((earlier) -> pairs.add(List.of(earlier, type)));
					active.add(type);
				}
				else {
					active.remove(type);
				}
			}
		}
		// There is only one primary database server
		Set<FaultType> ofServer = Set.of(FaultType.DATABASE_CRASH, FaultType.SYNC_PROMOTION, FaultType.ASYNC_PROMOTION);
		assertThat(pairs).noneMatch(ofServer::containsAll)
			.hasSize(FaultType.values().length * FaultType.values().length - ofServer.size() * ofServer.size());
	}

	@Test
	void oneOfTwoNodesEndsOnlyBeforeEitherMayHaveContinuedAlone() {
		HistorySettings settings = new HistorySettings(0, SECONDS, 2, 1, Setup.DATABASE.defaultFaults(),
				Setup.DATABASE);
		Set<FaultType> keepTogether = Set.of(FaultType.DATABASE_CUT, FaultType.DATABASE_OUTAGE,
				FaultType.DATABASE_CRASH, FaultType.SYNC_PROMOTION, FaultType.MESSAGE_PORT, FaultType.KILL,
				FaultType.RESTART);
		Set<FaultType> drawn = new HashSet<>();
		for (int seed = 0; seed < 200; seed++) {
			List<FaultType> types = FaultSchedule.draw(new Random(seed), settings, SECONDS)
				.stream()
				.filter(Step::starts)
				.map((step) -> step.fault().type())
				.toList();
			assertThat(types.stream().dropWhile(keepTogether::contains)).doesNotContain(FaultType.KILL,
					FaultType.RESTART);
			drawn.addAll(types);
		}
		assertThat(drawn).isEqualTo(EnumSet.complementOf(EnumSet.of(FaultType.BRIDGE, FaultType.ASYNC_PROMOTION)));
	}

	private static List<Step> draw(long seed, int nodes, int backupCount) {
		HistorySettings settings = new HistorySettings(seed, SECONDS, nodes, backupCount, List.of(FaultType.values()),
				Setup.MEMBERS);
		return FaultSchedule.draw(new Random(seed), settings, SECONDS);
	}

}
