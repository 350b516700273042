/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.market;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import io.processhub.MessagingOperations;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.test.ProcessHubTest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests of {@link Watchlist}, whose methods are calls.
 */
@ProcessHubTest
class WatchlistTests {

	@Test
	void isUsedThroughItsInterface(@Autowired ProcessHubOperations hub) {
		hub.start(ProcessSpec.of("anna", "watchlist")).join().orThrow();
		Watchlist watchlist = hub.client(Watchlist.class, "anna");
		watchlist.add("ACME");
		List<String> shares = watchlist.shares();
		assertThat(shares).containsExactly("ACME");
	}

	@Test
	void combinesOptions(@Autowired MessagingOperations hub) {
		Watchlist watchlist = hub.reference("anna")
			.withSpec(ProcessSpec.of("anna", "watchlist"))
			.withTimeout(Duration.ofSeconds(30))
			.oneWay()
			.as(Watchlist.class);
		watchlist.add("ACME");
		assertThat(watchlist.shares()).containsExactly("ACME");
	}

}
