/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Instant;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.processhub.JournalEntry;
import io.processhub.StoredPage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ProcessJson}.
 */
class ProcessJsonTests {

	@Test
	void contentsOfAJournalAreShownOnlyIfAllowed() {
		JournalEntry entry = mock(JournalEntry.class);
		given(entry.kind()).willReturn(JournalEntry.Kind.CALL);
		given(entry.outcome()).willReturn(JournalEntry.Outcome.ROLLED_BACK);
		given(entry.content()).willReturn("secret content");
		given(entry.errorMessage()).willReturn("secret error");
		StoredPage<JournalEntry> page = new StoredPage<>(List.of(entry), null);
		assertThat(ProcessJson.ofJournal(page, true)).asString().contains("secret content", "secret error");
		assertThat(ProcessJson.ofJournal(page, false)).asString().contains("rolled-back").doesNotContain("secret");
	}

	@Test
	void processIsNotCalledAbsentIfTheStoreCannotBeRead() {
		ProcessReport report = new ProcessReport("a", Instant.EPOCH, null, null, List.of(), List.of());
		assertThat(ProcessJson.of(report, false)).containsEntry("status", "unknown");
	}

}
