/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.ContextConfiguration;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessSpec;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestOptions;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for callers that wait for the result of a process without state, whose row is
 * deleted when the process is passivated.
 */
@ProcessHubTest
@ContextConfiguration(classes = StatelessResultTests.Callback.class)
class StatelessResultTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private ManualTime time;

	@Test
	void waitContinuesAfterAPassivation() {
		CompletableFuture<String> result = startAndWait("callback-1");
		this.time.advance(Duration.ofMinutes(20));
		assertThat(this.hub.contains("callback-1")).isFalse();
		// A change of the cluster makes the waiting callers read the row again
		this.tester.startNode("second").stop();
		this.tester.awaitQuiet();
		assertThat(result).isNotDone();
		this.hub.call("callback-1", "paid").join();
		assertThat(result).succeedsWithin(Duration.ofSeconds(10)).isEqualTo("paid");
	}

	@Test
	void stopEndsTheWait() {
		CompletableFuture<String> result = startAndWait("callback-2");
		this.hub.stop("callback-2").join().orThrow();
		assertThat(result).failsWithin(Duration.ofSeconds(10))
			.withThrowableThat()
			.withCauseInstanceOf(ProcessNotFoundException.class);
	}

	@Test
	void parentAndChildKeepTheirRowsWhileARequestIsOpen() {
		this.hub.call("callback-parent", new Ask("callback-child")).join();
		this.time.advance(Duration.ofMinutes(20));
		assertThat(this.hub.contains("callback-parent") || this.hub.contains("callback-child")).isFalse();
		this.hub.call("callback-child", "paid").join();
		this.tester.awaitQuiet();
		assertThat(this.hub.reference("callback-parent").result(String.class, Duration.ZERO).join()).isEqualTo("paid");
	}

	private CompletableFuture<String> startAndWait(String id) {
		this.hub.start(ProcessSpec.of(id, "callback")).join().orThrow();
		CompletableFuture<String> result = this.hub.reference(id).result(String.class, Duration.ofDays(1));
		this.tester.awaitQuiet();
		return result;
	}

	@HubProcess(value = "callback", onDemand = "callback-*")
	static class Callback {

		@OnMessage
		void receive(String outcome, ProcessContext context) {
			context.complete(outcome);
		}

		@OnMessage
		void ask(Ask ask, ProcessContext context) {
			context.request(ask.child(), 1, RequestOptions.named("child").untilComplete());
		}

		@OnMessage
		void begin(Integer request) {
		}

		@OnReply
		void replied(Integer request, String outcome, ProcessContext context) {
			context.complete(outcome);
		}

	}

	record Ask(String child) {
	}

}
