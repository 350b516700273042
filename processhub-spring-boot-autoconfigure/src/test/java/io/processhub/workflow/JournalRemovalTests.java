/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import io.processhub.StopOptions;
import io.processhub.store.NewMessage;
import io.processhub.store.StoredJournalEntry;
import io.processhub.test.InMemoryProcessStore;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the removal of journals whose process types have lost the attribute.
 */
class JournalRemovalTests extends AbstractWorkflowTests {

	private static final Instant DISTANT = Instant.parse("3000-01-01T00:00:00Z");

	@Autowired
	private InMemoryProcessStore store;

	@Test
	void journalOutlivesAStopButNotAnErasure() {
		startWithEntry("listed-1", DISTANT);
		this.hub.stop(List.of("listed-1"), StopOptions.defaults()).join().orThrow();
		assertThat(entries("listed-1")).hasSize(1);
		this.hub.stop(List.of("listed-1"), StopOptions.defaults().withErase(true)).join();
		assertThat(entries("listed-1")).isEmpty();
	}

	@Test
	void journalExpiresWithItsProcess() {
		startWithEntry("listed-1", DISTANT);
		startWithEntry("listed-refused", DISTANT);
		this.steps.on("remove listed-refused", Steps.throwing(new IllegalStateException()));
		this.time.advance(Duration.ofDays(91));
		assertThat(entries("listed-1")).isEmpty();
		assertThat(entries("listed-refused")).hasSize(1);
	}

	@Test
	@Tag("integration")
	void expiredEntriesAreDeleted() {
		startWithEntry("stored-1", Instant.EPOCH.plusMillis(1));
		startWithEntry("stored-2", DISTANT);
		// A long advance would skip the hourly housekeeping
		IntStream.rangeClosed(0, 120).forEach((step) -> advance(30));
		assertThat(entries("stored-1")).isEmpty();
		assertThat(entries("stored-2")).hasSize(1);
	}

	private void startWithEntry(String id, Instant expiresAt) {
		log(id);
		this.store.journal()
			.append(this.hub.hubId(), List.of(NewMessage.journalEntry(id, new byte[1], Instant.EPOCH, expiresAt)));
		assertThat(entries(id)).hasSize(1);
	}

	private List<StoredJournalEntry> entries(String id) {
		this.tester.awaitQuiet();
		return this.store.journal().read(this.hub.hubId(), id, 0, true, 10, Instant.EPOCH);
	}

}
