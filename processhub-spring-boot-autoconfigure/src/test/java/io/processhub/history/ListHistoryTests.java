/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.processhub.history.Operation.Fate;
import io.processhub.history.Violation.Kind;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link ListHistory} finds each kind of violation, and accepts every legal
 * outcome.
 */
class ListHistoryTests {

	private final ListHistory history = new ListHistory("list");

	@Test
	void sequentialHistoryIsAccepted() {
		append(0, 1, 10, 0);
		read(2, 3, 10L);
		append(4, 5, 20, 1);
		read(6, 7, 10L, 20L);
		assertThat(check(10L, 20L)).isEmpty();
	}

	@Test
	void overlappingOperationsMayTakeEffectInAnyOrder() {
		append(0, 9, 10, 1);
		append(1, 3, 20, 0);
		read(2, 8);
		read(4, 5, 20L, 10L);
		assertThat(check(20L, 10L)).isEmpty();
	}

	@Test
	void failedAppendMayTakeEffectLaterOrNever() {
		failedAppend(0, 1, 10);
		failedAppend(2, 3, 20);
		read(4, 5);
		append(6, 7, 30, 0);
		assertThat(check(30L, 10L)).isEmpty();
	}

	@Test
	void missingAcknowledgedValueIsLost() {
		append(0, 1, 10, 0);
		append(2, 3, 20, 1);
		assertThat(check(10L)).containsExactly(Kind.LOST);
	}

	@Test
	void missingValueThatWasOnlyReadIsLost() {
		failedAppend(0, 1, 10);
		read(2, 3, 10L);
		assertThat(check()).containsExactly(Kind.LOST);
		append(4, 5, 20, 0);
		assertThat(check(20L)).containsExactly(Kind.LOST);
	}

	@Test
	void valueThatAppearsTwiceIsDuplicated() {
		failedAppend(0, 1, 10);
		assertThat(check(10L, 10L)).containsExactly(Kind.DUPLICATED);
	}

	@Test
	void valueThatWasNeverSentIsUnexpected() {
		assertThat(check(10L)).containsExactly(Kind.UNEXPECTED);
	}

	@Test
	void valuesAtOtherIndexesThanAcknowledgedAreReordered() {
		append(0, 3, 10, 0);
		append(1, 2, 20, 1);
		assertThat(check(20L, 10L)).containsExactly(Kind.REORDERED, Kind.REORDERED);
	}

	@Test
	void appendThatPrecedesAnEarlierOneIsReordered() {
		append(0, 1, 10, 1);
		append(2, 3, 20, 0);
		assertThat(check(20L, 10L)).containsExactly(Kind.REORDERED);
	}

	@Test
	void valueThatWasReadBeforeItWasSentIsReordered() {
		read(0, 1, 10L);
		failedAppend(2, 3, 10);
		assertThat(check(10L)).containsExactly(Kind.REORDERED);
	}

	@Test
	void readThatMissesAnAcknowledgedValueIsStale() {
		append(0, 1, 10, 0);
		read(2, 3);
		assertThat(check(10L)).containsExactly(Kind.STALE);
	}

	@Test
	void readThatMissesAValueOfAnEarlierReadIsStale() {
		failedAppend(0, 1, 10);
		read(2, 3, 10L);
		read(0, 4);
		read(5, 6);
		assertThat(check(10L)).containsExactly(Kind.STALE);
	}

	@Test
	void readOnlyReadMayBeStaleButMustNotShowALostValue() {
		append(0, 1, 10, 0);
		this.history.read(operation(2, 3, summary()), true);
		assertThat(check(10L)).isEmpty();
		failedAppend(4, 5, 20);
		this.history.read(operation(6, 7, summary(10L, 20L)), true);
		assertThat(check(10L)).containsExactly(Kind.LOST);
	}

	@Test
	void appendWhoseCommitWasLostMustStayLost() {
		append(0, 1, 10, 0);
		this.history.append(20, new Operation("request", 2, 3, "1 on n1", Fate.LOST));
		this.history.read(new Operation("request", 4, 5, summary(10L, 20L), Fate.LOST), false);
		assertThat(check(10L)).isEmpty();
		assertThat(check(10L, 20L)).containsExactly(Kind.UNEXPECTED);
	}

	@Test
	void onlyAReadOnlyHandlerMayReturnALostValueAfterThePromotion() {
		this.history.append(10, new Operation("request", 0, 1, "0 on n1", Fate.UNCERTAIN));
		this.history.read(operation(2, 3, summary(10L)), true);
		assertThat(check()).isEmpty();
		read(4, 5, 10L);
		assertThat(check()).containsExactly(Kind.LOST);
	}

	@Test
	void digestDependsOnTheOrder() {
		assertThat(ListHistory.digest(List.of(1L, 2L))).isNotEqualTo(ListHistory.digest(List.of(2L, 1L)));
	}

	private void append(long sent, long completed, long value, int index) {
		this.history.append(value, operation(sent, completed, index + " on n1"));
	}

	private void failedAppend(long sent, long completed, long value) {
		this.history.append(value, operation(sent, completed, null));
	}

	private void read(long sent, long completed, Long... values) {
		this.history.read(operation(sent, completed, summary(values)), false);
	}

	private static String summary(Long... values) {
		return values.length + " " + ListHistory.digest(List.of(values));
	}

	private static Operation operation(long sent, long completed, @Nullable String reply) {
		return new Operation("request", sent, completed, reply);
	}

	private List<Kind> check(Long... content) {
		return this.history.check(List.of(content)).stream().map(Violation::kind).toList();
	}

}
