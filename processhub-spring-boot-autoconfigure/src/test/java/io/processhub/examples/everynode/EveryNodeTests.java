/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.everynode;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.times;

/**
 * Tests for {@link Relay} and {@link PriceCache}.
 */
@ProcessHubTest(properties = "spring.config.location=classpath:/io/processhub/examples/everynode/application.yml")
@Import(PriceCache.class)
class EveryNodeTests {

	@MockitoSpyBean
	private PriceCache cache;

	@Test
	void eachNodePublishesTheEvent(@Autowired ProcessHubTester tester) {
		tester.startNode("everywhere", "second");
		this.cache.get("tea", (article) -> 3);
		this.cache.evictOnAllNodes("tea");
		tester.awaitQuiet();
		then(this.cache).should(times(2)).evict(new Relay.PriceChanged("tea"));
		assertThat(this.cache.get("tea", (article) -> 4)).isEqualTo(4);
	}

}
