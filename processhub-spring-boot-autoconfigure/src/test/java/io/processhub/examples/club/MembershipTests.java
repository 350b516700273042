/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.club;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests of {@link Membership}, whose reminders outlive nodes.
 */
@ProcessHubTest(startTime = "2026-01-07T12:00:00Z")
class MembershipTests {

	@Test
	void isRenewedEachYearAndReportsEachMonday(@Autowired ProcessHubOperations hub, @Autowired ManualTime time,
			@Autowired ProcessHubTester tester) {
		hub.call(ProcessSpec.of("anna", "membership"), new Membership.Join()).join();
		pass(time, Duration.ofDays(7));
		assertThat(account(hub)).isEqualTo(new Membership.Account(1, 1));
		tester.startNode("second");
		hub.move("anna", "second").join();
		pass(time, Duration.ofDays(359));
		assertThat(account(hub).fees()).isEqualTo(2);
	}

	private static void pass(ManualTime time, Duration duration) {
		time.skip(duration);
		time.advance(Duration.ofSeconds(5));
	}

	private static Membership.Account account(ProcessHubOperations hub) {
		return hub.<Membership.Account>call("anna", new Membership.GetAccount()).join();
	}

}
