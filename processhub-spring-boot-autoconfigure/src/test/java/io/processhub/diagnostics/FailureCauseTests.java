/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Instant;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link FailureCause}.
 */
class FailureCauseTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			Broken                                           | ``
			Broken: order-17 lacks 1,200.50 EUR.             | * lacks * EUR.
			Broken: GET /a/550e8400-e29b-41d4-a716-ffffffff  | GET /a/*
			Broken: Can't mail 'Ann Lee' at a.b@example.org  | Can't mail * at *
			Broken: cart/ann is not cart/anna                | * is not cart/anna
			Broken: HTTP 503 after 200 ms                    | HTTP 503 after * ms
			Broken: Violates "uk_mail" at '                  | Violates "uk_mail" at '
			""")
	void idsAndNumbersAreMasked(String error, String pattern) {
		MessageInfo letter = new MessageInfo(1, "cart/ann", "Mail", null, MessageStatus.FAILED, Instant.EPOCH, null, 1,
				error, 0);
		assertThat(FailureCause.of(letter)).isEqualTo(new FailureCause("Mail", "Broken", pattern));
	}

}
