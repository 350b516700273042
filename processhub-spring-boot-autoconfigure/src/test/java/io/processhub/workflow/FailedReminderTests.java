/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;

import io.processhub.FailedReminder;
import io.processhub.ProcessHubOperations;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for reminders that fail in every attempt, with serialization between two nodes.
 */
@ProcessHubTest
@ContextConfiguration(classes = FailedReminderTests.Application.class)
class FailedReminderTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private ManualTime time;

	@Autowired
	private Steps steps;

	@Test
	void reminderWithoutAttemptsLeftIsKeptUntilItIsRepeated() {
		List<String> ids = List.of("none-1", "stored-1");
		this.steps.clear();
		this.steps.on("ring", Steps.throwing(new IOException("Mail is down")));
		ids.forEach((id) -> this.hub.call(id, 1).join());
		this.time.advance(Duration.ofDays(3));
		assertThat(this.steps.runs("ring")).hasSize(2 * 35);
		assertThat(this.hub.contains("stored-1")).as("active").isFalse();
		ProcessHubOperations second = this.tester.startNode("second").operations();
		this.hub.move("none-1", this.hub.localNode()).join();
		List<FailedReminder> failed = second.failedReminders(null).join().items();
		assertThat(failed).isEqualTo(ids.stream()
			.map((id) -> new FailedReminder(id + "/wake%2Fup", id, "wake/up", null,
					"java.io.IOException: Mail is down"))
			.toList());
		this.steps.clear();
		assertThat(failed).allMatch((reminder) -> second.repeatReminder(reminder.id()).join());
		this.time.advance(Duration.ofSeconds(5));
		assertThat(this.steps.runs("ring")).hasSize(2);
		assertThat(second.failedReminders(null).join().items()).isEmpty();
	}

	@HubProcess(value = "none", onDemand = "none-*", idle = "1m", durable = Durability.NONE)
	static class Alarm {

		@Autowired
		private Steps steps;

		@OnMessage
		void set(Integer minutes, ProcessContext context) {
			context.remind("wake/up", Duration.ofMinutes(minutes), "ring");
		}

		@OnMessage
		void ring(String step) {
			this.steps.run(step);
		}

	}

	@HubProcess(value = "stored", onDemand = "stored-*", idle = "1m", durable = Durability.STORE)
	static class StoredAlarm extends Alarm {

		@ProcessState
		int volume;

	}

	@Configuration(proxyBeanMethods = false)
	@Import({ Steps.class, Alarm.class, StoredAlarm.class })
	static class Application {

	}

}
