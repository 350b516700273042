/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.metrics;

import org.junit.jupiter.api.Test;

import io.processhub.IdempotencyKeyMismatchException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CallOutcome}.
 */
class CallOutcomeTests {

	@Test
	void misusedIdempotencyKeyCountsAsFailed() {
		assertThat(CallOutcome.of(new IdempotencyKeyMismatchException("hub", "p", "Other arguments")))
			.isEqualTo(CallOutcome.FAILED);
	}

}
