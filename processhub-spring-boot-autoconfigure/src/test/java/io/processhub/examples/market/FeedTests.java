/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.market;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessInfo;
import io.processhub.ProcessSpec;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willReturn;
import static org.mockito.Mockito.times;

/**
 * Tests of {@link Feed}, which must outlive the loss of its endpoint.
 */
@ProcessHubTest
class FeedTests {

	@Autowired
	private ManualTime time;

	@MockitoBean
	private FeedClient client;

	@Test
	void backsOffUntilItsEndpointIsBack(@Autowired ProcessHubOperations hub) {
		given(this.client.read(anyString())).willThrow(new IllegalStateException("The endpoint is away"));
		hub.start(ProcessSpec.of("feed-eu", "feed", "https://example.org/eu")).join().orThrow();
		this.time.advance(Duration.ofSeconds(130));
		then(this.client).should(times(3)).read(anyString());
		assertThat(hub.<String>call("feed-eu", new Feed.GetPrices()).join()).isEmpty();
		willReturn("tea 3").given(this.client).read("https://example.org/eu");
		this.time.advance(Duration.ofSeconds(11));
		assertThat(hub.<String>call("feed-eu", new Feed.GetPrices()).join()).isEqualTo("tea 3");
	}

	@Test
	void thereIsOneForEachRow(@Autowired ProcessHubOperations hub) {
		List<FeedTable.Row> rows = new ArrayList<>();
		FeedTable table = new FeedTable(hub, () -> rows);
		rows.add(new FeedTable.Row("eu", "https://example.org/eu"));
		rows.add(new FeedTable.Row("us", "https://example.org/us"));
		table.update();
		rows.remove(0);
		rows.add(new FeedTable.Row("asia", "https://example.org/asia"));
		table.update();
		assertThat(hub.findByTag("feeds")).extracting(ProcessInfo::id)
			.containsExactlyInAnyOrder("feed-us", "feed-asia");
	}

}
