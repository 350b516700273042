/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.security.context.DelegatingApplicationListener;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessRole;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.process.HubRunnable;
import io.processhub.process.ProcessContext;
import io.processhub.process.RoleAware;
import io.processhub.store.ProcessStore;
import io.processhub.test.InMemoryProcessStore;
import io.processhub.test.ProcessHubTestAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for the warnings about settings that abandon state or have no effect.
 */
@ExtendWith(OutputCaptureExtension.class)
class ChangedSettingsTests {

	private static final String HUB = "processhub.hubs.default.";

	private final InMemoryProcessStore store = new InMemoryProcessStore();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class,
				ProcessHubTestAutoConfiguration.class))
		.withBean(ProcessStore.class, () -> this.store)
		.withPropertyValues("processhub-test.time=system");

	@Test
	void abandonedRowsAreReportedBehindManyOthers(CapturedOutput output) {
		this.runner.withUserConfiguration(Account.class, StoredRoom.class, Ticket.class).run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			hub.start(IntStream.range(0, 1100).mapToObj((i) -> ProcessSpec.of("account-" + i, "account")).toList(),
					StartOptions.defaults())
				.join()
				.orThrow();
			hub.start(List.of(ProcessSpec.of("room-1", "room"), ProcessSpec.of("ticket-1", "ticket")),
					StartOptions.defaults())
				.join()
				.orThrow();
		});
		this.runner.withUserConfiguration(Account.class, Room.class)
			.run((context) -> await().untilAsserted(() -> assertThat(output)
				.contains("set aside 1 stored processes of type 'room'", "@FormerNames(\"ticket\")")
				.doesNotContain("processes of type 'account'")));
	}

	@Test
	void changedSettingsOfAStaticProcessAreReportedWithoutTheirValues(CapturedOutput output) {
		ApplicationContextRunner configured = this.runner.withUserConfiguration(Account.class)
			.withPropertyValues(HUB + "processes[0].id=same", HUB + "processes[0].type=account",
					HUB + "processes[0].argument=a", HUB + "processes[1].id=changed",
					HUB + "processes[1].type=account");
		start(configured);
		assertThat(output).doesNotContain("ignores the changed");
		start(configured.withPropertyValues(HUB + "processes[1].argument=s3cret", HUB + "processes[1].tag=eu"));
		assertThat(output).contains("already exist: {changed=[argument, tag]}").doesNotContain("s3cret");
	}

	@Test
	void changedSettingsAreReportedDespiteAListenerForAllEvents(CapturedOutput output) {
		ApplicationContextRunner configured = this.runner.withUserConfiguration(Account.class)
			.withBean(DelegatingApplicationListener.class)
			.withPropertyValues(HUB + "processes[0].id=changed", HUB + "processes[0].type=account");
		start(configured);
		start(configured.withPropertyValues(HUB + "processes[0].tag=eu"));
		assertThat(output).contains("already exist: {changed=[tag]}");
	}

	@Test
	void reconfigurableProcessAdoptsAndStoresItsArgumentAfterAFullRestart() {
		ApplicationContextRunner application = this.runner.withUserConfiguration(Feed.class);
		ApplicationContextRunner configured = application.withPropertyValues(HUB + "processes[0].id=feed",
				HUB + "processes[0].type=feed");
		assertReply(configured.withPropertyValues(HUB + "processes[0].argument=a"), "a a");
		assertReply(configured.withPropertyValues(HUB + "processes[0].argument=b"), "a b");
		assertReply(application, "a b");
	}

	private static void assertReply(ApplicationContextRunner application, String reply) {
		application.run((context) -> await().untilAsserted(() -> assertThat(
				context.getBean(ProcessHubOperations.class).call("feed", "arguments", String.class).join())
			.isEqualTo(reply)));
	}

	@Test
	void hotSwapWithoutHandoverIsReportedForStateInMemory(CapturedOutput output) {
		ApplicationContextRunner hotSwap = this.runner.withUserConfiguration(Account.class, Room.class)
			.withPropertyValues(HUB + "migration.strategy=hot-swap");
		start(hotSwap);
		assertThat(output).doesNotContain("have state");
		start(hotSwap.withPropertyValues(HUB + "migration.handover=false"));
		assertThat(output).contains("[room] have state", HUB + "migration.handover");
	}

	@Test
	void hotSwapWithoutHandoverIsNotReportedForTypesThatAreSavedWhenTheyStop(CapturedOutput output) {
		start(this.runner.withUserConfiguration(ClusterRoom.class, ClusterPoller.class, StoredPoller.class)
			.withPropertyValues(HUB + "migration.strategy=hot-swap", HUB + "migration.handover=false"));
		assertThat(output).doesNotContain("have state");
	}

	@Test
	void hotSwapThatAppliesToNoTypeIsReported(CapturedOutput output) {
		ApplicationContextRunner hotSwap = this.runner.withUserConfiguration(Account.class)
			.withPropertyValues(HUB + "migration.strategy=hot-swap");
		start(hotSwap.withUserConfiguration(Room.class));
		assertThat(output).doesNotContain("has no effect");
		start(hotSwap);
		assertThat(output).contains("has no effect", "[account] save each change");
	}

	@Test
	void roleAwareWithoutSignalIsReported(CapturedOutput output) {
		ApplicationContextRunner replicated = this.runner.withUserConfiguration(Standby.class, Room.class)
			.withPropertyValues(HUB + "redundancy.strategy=replication");
		start(replicated.withPropertyValues(HUB + "redundancy.redundancy-signal=all"));
		assertThat(output).doesNotContain("implement RoleAware");
		start(replicated);
		assertThat(output).contains("[standby] implement RoleAware", HUB + "redundancy.redundancy-signal");
	}

	private static void start(ApplicationContextRunner application) {
		application.run((context) -> assertThat(context).hasNotFailed());
	}

	@HubProcess(value = "room", durable = Durability.PERIODIC)
	static class Room {

		@ProcessState
		int count;

	}

	@HubProcess(value = "account", reconfigurable = false)
	static class Account extends Room {

	}

	@HubProcess(value = "room", durable = Durability.STORE)
	static class StoredRoom extends Room {

	}

	@HubProcess(value = "ticket", durable = Durability.STORE)
	static class Ticket extends Room {

	}

	@HubProcess(value = "cluster-room", durable = Durability.CLUSTER)
	static class ClusterRoom extends Room {

	}

	@HubProcess(value = "cluster-poller", durable = Durability.CLUSTER)
	static class ClusterPoller extends Room implements HubRunnable {

		@Override
		public void run(ProcessContext context) {
		}

	}

	@HubProcess(value = "stored-poller", durable = Durability.STORE)
	static class StoredPoller extends ClusterPoller {

	}

	@HubProcess("feed")
	static class Feed {

		@ProcessState
		String first = "";

		@OnMessage
		String firstAndCurrentArgument(String question, ProcessContext context) {
			this.first = this.first.isEmpty() ? String.valueOf(context.argument()) : this.first;
			return this.first + " " + context.argument();
		}

	}

	@HubProcess("standby")
	static class Standby implements RoleAware {

		@Override
		public void roleChanged(ProcessRole role) {
		}

	}

}
