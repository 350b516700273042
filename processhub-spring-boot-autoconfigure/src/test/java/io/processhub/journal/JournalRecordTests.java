/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.journal;

import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.JournalEntry;
import io.processhub.JournalEntry.Kind;
import io.processhub.JournalEntry.Outcome;
import io.processhub.store.StoredJournalEntry;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the bodies in {@code journal-entries.csv} open, as they must in every later
 * version.
 */
class JournalRecordTests {

	@ParameterizedTest
	@CsvFileSource(resources = "/io/processhub/store/journal-entries.csv")
	void storedEntryOpensAndToleratesAdditions(Kind kind, Outcome outcome, String hex) {
		JournalRecord expected = new JournalRecord(7, Instant.EPOCH, kind, outcome, Duration.ofNanos(1_500_000), 2,
				"Charge", "node-1", "anna", "bank", "id", "pay", "trace", "Declined", "Zo\u00eb", "{}");
		assertThat(HexFormat.of().formatHex(expected.toBody())).isEqualTo(hex);
		assertThat(read(hex)).isEqualTo(expected).isEqualTo(read(hex + "0102"));
		assertThat(read("017f7f" + hex.substring(6))).extracting("kind", "outcome", "name")
			.containsExactly(Kind.OTHER, Outcome.UNKNOWN, "Charge");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "02", "010000", "01000000007f41" })
	void unreadableEntryBecomesAPlaceholder(String hex) {
		assertThat(read(hex).kind()).isEqualTo(Kind.OTHER);
	}

	private static JournalEntry read(String hex) {
		return JournalRecord.read(new StoredJournalEntry(7, Instant.EPOCH, HexFormat.of().parseHex(hex)));
	}

}
