/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.processhub.history.Violation.Kind;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link LedgerWorkload} finds each disagreement of a list with its rows.
 */
class LedgerWorkloadTests {

	@Test
	void appendsBetweenTheReadsAreAccepted() {
		assertThat(compare(List.of(1L), List.of(1L, 2L), List.of(3L, 2L, 1L))).isEmpty();
	}

	@Test
	void listMustHaveEachRowAndEachValueMustHaveOneRow() {
		assertThat(compare(List.of(1L), List.of(), List.of(1L))).containsExactly(Kind.LOST);
		assertThat(compare(List.of(), List.of(1L), List.of())).containsExactly(Kind.UNEXPECTED);
		assertThat(compare(List.of(1L), List.of(1L), List.of(1L, 1L))).containsExactly(Kind.DUPLICATED);
	}

	private static List<Kind> compare(List<Long> before, List<Long> content, List<Long> after) {
		return LedgerWorkload.compare("ledger", before, content, after).stream().map(Violation::kind).toList();
	}

}
