/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.clusterjob;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.processhub.ProcessHubOperations;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.times;

/**
 * Tests for {@link InvoiceJob}.
 */
@ProcessHubTest(startTime = "2026-01-07T12:00:00Z")
class InvoiceJobTests {

	@MockitoBean
	private InvoiceService invoices;

	@Test
	void runsOncePerNightOnTwoNodes(@Autowired ProcessHubTester tester, @Autowired ManualTime time) {
		tester.startNode("second");
		time.advance(Duration.ofDays(2));
		then(this.invoices).should(times(2)).createMissingInvoices();
	}

	@Test
	void failedRunIsRetried(@Autowired ManualTime time) {
		willThrow(new IllegalStateException("Unavailable")).willDoNothing()
			.given(this.invoices)
			.createMissingInvoices();
		time.advance(Duration.ofDays(1));
		then(this.invoices).should(times(2)).createMissingInvoices();
	}

	@Test
	void canBeTriggeredManually(@Autowired ProcessHubOperations hub, @Autowired ProcessHubTester tester) {
		hub.send("invoice-job", new InvoiceJob.Run());
		tester.awaitQuiet();
		then(this.invoices).should().createMissingInvoices();
	}

}
