/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.history.Fault.Block;
import io.processhub.history.Fault.NetworkFault;
import io.processhub.history.Fault.NodeFault;
import io.processhub.history.Fault.Traffic;
import io.processhub.history.FaultSchedule.Step;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterReplacement}.
 */
class ClusterReplacementTests {

	@Test
	void warningYieldsItsTimeAndMembers() {
		String prefix = "1970-01-01T01:00:00.000+01:00  WARN 1 --- [main] Warnings : Hub 'default' ";
		assertThat(ClusterReplacement
			.parse(prefix + "has formed a new cluster on n3-4, because the members [n1-1, n2-2] are unreachable"))
			.contains(new ClusterReplacement(Instant.EPOCH, List.of("n1-1", "n2-2")));
		assertThat(ClusterReplacement.parse(prefix + "cannot reach the members [n1-1]")).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "PAUSE, 18, false", "PAUSE, 19, true", "PAUSE, 35, true", "PAUSE, 36, false", "KILL, 60, true" })
	void faultOfAMemberExplainsAReplacementOnlyWhileTheListCanHaveExpired(FaultType type, int second,
			boolean explained) {
		assertThat(explains(new NodeFault(type, 1), second, "n1-1")).isEqualTo(explained);
	}

	@Test
	void replacementOfAMemberThatReachesTheDatabaseIsNotExplained() {
		Fault cut = new NetworkFault(FaultType.DATABASE_CUT,
				List.of(new Block(1, Fault.DATABASE_HOST, Traffic.DROP_ALL)));
		Fault split = new NetworkFault(FaultType.SPLIT, List.of(new Block(1, 2, Traffic.DROP_ALL)));
		assertThat(explains(cut, 25, "n1-1")).isTrue();
		assertThat(explains(cut, 25, "n1-1", "n2-2")).isFalse();
		assertThat(explains(split, 25, "n1-1")).isFalse();
	}

	@Test
	void killDoesNotExplainTheReplacementOfTheSuccessor() {
		assertThat(explains(new NodeFault(FaultType.KILL, 1), 60, "n1-4")).isFalse();
	}

	@Test
	void outageExplainsNoReplacementOnceTheMembersCanHaveReconnected() {
		Fault outage = new NetworkFault(FaultType.DATABASE_OUTAGE,
				List.of(new Block(1, Fault.DATABASE_HOST, Traffic.DROP_ALL),
						new Block(2, Fault.DATABASE_HOST, Traffic.DROP_ALL)));
		assertThat(explains(outage, 36, "n1-1")).isFalse();
		assertThat(explains(new NodeFault(FaultType.DATABASE_CRASH, Fault.DATABASE_HOST), 36, "n1-1")).isFalse();
	}

	@ParameterizedTest
	@CsvSource({ "STALE, DATABASE_CUT, n1-1, 200, true", "STALE, DATABASE_CUT, n1-1, 50, false",
			"STALE, DATABASE_CUT, n1-1, 400, false", "STALE, DATABASE_CUT, n1-10, 200, false",
			"STALE, DATABASE_CUT, n2-2, 200, false", "STALE, PAUSE, n1-1, 200, false",
			"REORDERED, DATABASE_CUT, n1-1, 200, false" })
	void staleReplyIsExplainedOnlyWhileAReplacedMemberIsCutOffFromTheDatabase(Violation.Kind kind, FaultType type,
			String replier, int second, boolean explained) {
		Fault fault = (type == FaultType.PAUSE) ? new NodeFault(type, 1)
				: new NetworkFault(type, List.of(new Block(1, Fault.DATABASE_HOST, Traffic.DROP_ALL)));
		Instant start = Instant.now();
		long sent = System.nanoTime() + Duration.ofSeconds(second).toNanos();
		Operation read = new Operation("read", sent, sent, "0 0 on " + replier + " epoch 1");
		List<Step> schedule = List.of(new Step(0, true, fault), new Step(300, false, fault));
		ClusterReplacement replacement = new ClusterReplacement(start.plusSeconds(100), List.of("n1-1"));
		assertThat(replacement.explains(new Violation(kind, "list", read), schedule, start)).isEqualTo(explained);
	}

	private static boolean explains(Fault fault, int second, String... members) {
		return new ClusterReplacement(Instant.ofEpochSecond(second), List.of(members)).isExplainedBy(
				List.of(new Step(10, true, fault), new Step(30, false, fault)), Instant.EPOCH, List.of("n1-4"));
	}

}
