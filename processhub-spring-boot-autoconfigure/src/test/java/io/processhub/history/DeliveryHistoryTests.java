/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.history.Violation.Kind;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link DeliveryHistory} finds each kind of violation, and accepts every
 * legal outcome.
 */
class DeliveryHistoryTests {

	private final DeliveryHistory history = new DeliveryHistory();

	@ParameterizedTest
	@CsvSource(textBlock = """
			true,  1, 1,
			false, 1, 1,
			false, 0, 0,
			true,  0, 0, LOST
			true,  0, 1, LOST
			false, 0, 1, LOST
			true,  1, 0, OVERDUE
			false, 1, 0, OVERDUE
			true,  1, 2, DUPLICATED
			false, 2, 1, DUPLICATED
			true,  2, 2, DUPLICATED
			""")
	void scheduledDeliveryMustHappenExactlyOnce(boolean acknowledged, int scheduled, int delivered,
			@Nullable Kind expected) {
		this.history.request(7, new Operation("request", 0, 1, acknowledged ? "7" : null));
		assertThat(this.history.check(Collections.nCopies(scheduled, 7L), Collections.nCopies(delivered, 7L)))
			.extracting(Violation::kind)
			.isEqualTo(Stream.ofNullable(expected).toList());
	}

	@Test
	void requestWhoseCommitWasLostMustNotBeDelivered() {
		this.history.request(7, new Operation("request", 0, 1, "7", Operation.Fate.LOST));
		assertThat(this.history.check(List.of(), List.of())).isEmpty();
		assertThat(this.history.check(List.of(), List.of(7L))).extracting(Violation::kind).containsExactly(Kind.LOST);
	}

	@Test
	void deliveryThatWasNeverRequestedIsUnexpected() {
		assertThat(this.history.check(List.of(), List.of(7L))).extracting(Violation::kind)
			.containsExactly(Kind.UNEXPECTED);
	}

}
