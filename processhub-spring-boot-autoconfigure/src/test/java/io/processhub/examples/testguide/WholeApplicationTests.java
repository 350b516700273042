/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.testguide;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import io.processhub.ProcessHubOperations;
import io.processhub.test.AutoConfigureTestProcessHub;
import io.processhub.test.ManualTime;
import io.processhub.test.TestTime;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest
@AutoConfigureTestProcessHub(time = TestTime.MANUAL, startTime = "2026-01-07T12:00:00Z", verifySerialization = true)
class WholeApplicationTests {

	@Test
	void usesTheRealMailer(@Autowired ProcessHubOperations hub, @Autowired Mailer mailer, @Autowired ManualTime time) {
		hub.client(Reservation.class, "reservation-1").add(2);

		assertThat(mailer.confirmed).containsExactly("reservation-1");
		assertThat(time.clock().instant().toString()).startsWith("2026-01-07");
	}

}
