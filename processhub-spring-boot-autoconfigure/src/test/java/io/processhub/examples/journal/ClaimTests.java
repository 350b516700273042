/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.journal;

import java.util.List;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;

import io.processhub.JournalEntry;
import io.processhub.ProcessHubOperations;
import io.processhub.StoredPage;
import io.processhub.test.ProcessHubTest;

import static org.assertj.core.api.Assertions.assertThat;

@ProcessHubTest
class ClaimTests {

	@Autowired
	private ProcessHubOperations hub;

	@Test
	void journalHasTheMethodAndItsArguments() {
		this.hub.reference("claim-17").as(Claim.class).file("anna", List.of("bike"));
		StoredPage<JournalEntry> page = this.hub.journal("claim-17").join();
		JournalEntry newest = page.items().get(0);
		assertThat(newest.name()).isEqualTo("Claim.file");
		assertThat(newest.content()).isEqualTo("[\"anna\",[\"bike\"]]");
	}

	@SpringBootApplication
	static class Application {

	}

}
