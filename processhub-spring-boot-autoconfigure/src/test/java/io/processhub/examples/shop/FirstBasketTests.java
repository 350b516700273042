/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.shop;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestHubNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;

/**
 * The tests that docs/guide/testing.md begins with.
 */
@ProcessHubTest
class FirstBasketTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private ManualTime time;

	@MockitoBean
	private Prices prices;

	@Test
	void isThrownAwayAfterHalfAnHour() {
		given(this.prices.of("tea")).willReturn(3);
		this.hub.start(ProcessSpec.of("anna", "basket")).join().orThrow();
		assertThat(this.hub.<Integer>call("anna", new Put("tea")).join()).isEqualTo(3);

		this.time.advance(Duration.ofMinutes(30));

		this.tester.awaitQuiet();
		assertThat(this.hub.contains("anna")).isFalse();
	}

	@Test
	void movesToAnotherNodeWithWhatIsInIt() {
		given(this.prices.of("tea")).willReturn(3);
		this.hub.start(ProcessSpec.of("carl", "basket")).join().orThrow();
		this.hub.call("carl", new Put("tea")).join();

		TestHubNode second = this.tester.startNode("second");
		assertThat(second.process("carl", Basket.class).total()).isEqualTo(3);
		second.stop();

		assertThat(this.tester.process("carl", Basket.class).total()).isEqualTo(3);
	}

}
