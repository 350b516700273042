/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessNotFoundException;
import io.processhub.StopOptions;
import io.processhub.StopResult;
import io.processhub.directory.Slots;
import io.processhub.process.ProcessContext;
import io.processhub.store.ProcessStore;
import io.processhub.store.SleepRequest;
import io.processhub.store.StateSave;
import io.processhub.store.StoredState;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.workflow.Clerk.Declined;
import io.processhub.workflow.Clerk.Later;
import io.processhub.workflow.Clerk.Work;
import io.processhub.workflow.Jobs.Job;

import static io.processhub.workflow.Steps.throwing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for projections, expiry and erasure.
 */
class ProjectionTests extends AbstractWorkflowTests {

	private static final String ID = "listed-1";

	@Test
	void rowFollowsEveryKindOfChange() {
		log(ID);
		assertThat(this.rows.byId).isEmpty();
		ask(ID, (context) -> context.checkpoint().join());
		log(ID);
		assertThat(this.steps.runs("update " + ID)).hasSize(1);
		this.hub.call(ID, new Later("asynchronous")).join();
		assertThat(this.rows.byId.get(ID)).endsWith("asynchronous");
		this.steps.on("kept", throwing(new Declined()));
		assertThatThrownBy(() -> this.hub.call(ID, "kept").join()).hasRootCauseInstanceOf(Declined.class);
		assertThat(this.rows.byId.get(ID)).containsExactly("ask", "asynchronous", "kept").isEqualTo(log(ID));
	}

	@Test
	void failingUpdateRollsBackTheStateAndTheRequests() {
		this.steps.on("update " + ID, throwing(new Declined()));
		assertThatThrownBy(() -> ask(ID, (context) -> context.request(new Job("a"))))
			.hasRootCauseInstanceOf(Declined.class);
		assertThat(log(ID)).isEmpty();
		assertThat(this.steps.runs("a")).isEmpty();
		assertThat(this.steps.runs("update " + ID)).hasSize(1);
	}

	@Test
	void rowIsRemovedHoweverTheProcessEnds() {
		this.hub.call("listed-passivated", "a").join();
		advance(100);
		Stream.of("listed-active", "listed-reset").forEach((id) -> this.hub.call(id, "a").join());
		assertThat(this.rows.byId).hasSize(3);
		ask("listed-ended", ProcessContext::stop);
		this.hub.stop("listed-passivated", "listed-active").join().orThrow();
		this.hub.reset("listed-reset").join();
		advance(1);
		assertThat(this.rows.byId).isEmpty();
	}

	@Test
	void failingRemovalIsReportedForItsProcessAndRetried() {
		Stream.of(ID, "listed-2").forEach((id) -> this.hub.call(id, "a").join());
		this.steps.on("remove " + ID, throwing(new Declined()));
		StopResult result = this.hub.stop(ID, "listed-2").join();
		assertThat(result.stopped()).containsExactly("listed-2");
		assertThat(result.errors()).singleElement().asString().contains(ID, "Declined");
		assertThat(isStored(ID)).isTrue();
		this.steps.clear();
		IntStream.range(0, 2).forEach((i) -> advance(20));
		assertThat(isStored(ID)).isFalse();
		assertThat(this.rows.byId).isEmpty();
	}

	@Test
	void repeatedErasureDoesNotReportAProcessAsMissingWhileItsStateIsStored() {
		this.hub.call(ID, "a").join();
		this.steps.on("remove " + ID, throwing(new Declined()));
		assertThat(erase().errors()).singleElement().asString().contains("Declined");
		assertThat(erase().errors()).singleElement().asString().contains("Declined");
		this.steps.clear();
		assertThat(erase().orThrow().stopped()).containsExactly(ID);
		assertThat(isStored(ID)).isFalse();
		assertThat(this.rows.byId).isEmpty();
		assertThatThrownBy(() -> erase().orThrow()).isInstanceOf(ProcessNotFoundException.class);
	}

	@Test
	void failedRemovalIsNotRetriedAfterTheHubHasBeenReset() {
		String[] ids = IntStream.range(0, 20).mapToObj((i) -> "listed-" + i).toArray(String[]::new);
		for (String id : ids) {
			this.hub.call(id, "before").join();
			this.steps.on("remove " + id, throwing(new Declined()));
		}
		assertThat(this.hub.stop(ids).join().errors()).hasSameSizeAs(ids);
		this.steps.clear();
		this.tester.reset();
		Stream.of(ids).forEach((id) -> this.hub.call(id, "after").join());
		IntStream.range(0, 2).forEach((i) -> advance(20));
		assertThat(ids).allSatisfy((id) -> assertThat(log(id)).containsExactly("after"));
	}

	private StopResult erase() {
		return this.hub.stop(List.of(ID), StopOptions.defaults().withErase(true)).join();
	}

	@Test
	void reprojectionContinuesAfterAFailureAndActivatesNothing() {
		IntStream.range(0, 210).forEach((i) -> this.hub.send("listed-" + i, "a"));
		log("listed-unchanged");
		this.hub.call("stored-1", "a").join();
		advance(100);
		this.rows.byId.clear();
		this.steps.once("update " + ID, throwing(new Declined()));
		assertThatThrownBy(() -> this.hub.reproject("listed").join()).hasMessageContainingAll("209", ID);
		assertThat(this.hub.reproject("listed").join()).isEqualTo(210);
		assertThat(this.rows.byId.values()).hasSize(210).containsOnly(List.of("a"));
		assertThat(this.hub.size()).isZero();
		assertThatIllegalArgumentException().isThrownBy(() -> this.hub.reproject("stored"));
	}

	@Test
	void reprojectionIsRepeatedAfterADeadlock() {
		this.hub.call(ID, "a").join();
		this.rows.byId.clear();
		this.steps.once("update " + ID, throwing(new IllegalStateException(new SQLException("Deadlock", "40001"))));
		assertThat(this.hub.reproject("listed").join()).isOne();
		assertThat(this.rows.byId).containsEntry(ID, List.of("a"));
	}

	@Test
	void requesterExpiresAfterItsRecipientHasFailedAfterACheckpoint() {
		this.steps.on("a", (run) -> {
			run.context().checkpoint().join();
			throw new IOException();
		});
		ask(ID, (context) -> context.request("stored-1", new Work("a")));
		advance(70);
		assertThat(log(ID)).containsExactly("ask", "unknown a");
		this.time.advance(Duration.ofDays(91));
		assertThat(isStored(ID)).isFalse();
	}

	@Test
	void requesterDoesNotExpireWhileAnOverdueReplyCanFollow() {
		ask(ID, (context) -> context.request("missing", new Work("b"), Duration.ofSeconds(5)));
		advance(70);
		assertThat(log(ID)).containsExactly("ask", "unknown b");
		this.time.advance(Duration.ofDays(91));
		assertThat(this.rows.byId).containsOnlyKeys(ID);
	}

	@Test
	void onlyProcessesWithoutWorkExpire() {
		Duration year = Duration.ofDays(365);
		Stream.of(ID, "listed-called", "listed-message", "listed-refused", "stored-1")
			.forEach((id) -> this.hub.call(id, "a").join());
		this.steps.on("remove listed-refused", throwing(new Declined()));
		this.steps.on("dead", throwing(new Declined()));
		this.hub.send("listed-message", "b", DURABLE.after(year));
		ask("listed-reminder", (context) -> context.remind("r", year, "b"));
		ask("listed-request", (context) -> context.request("stored-1", "dead"));
		ask("listed-replied", (context) -> context.request(new Job("a")));
		this.time.advance(Duration.ofDays(89));
		assertThat(this.rows.byId).hasSize(7);
		log("listed-called");
		this.time.advance(Duration.ofDays(2));
		assertThat(this.rows.byId).containsOnlyKeys("listed-called", "listed-message", "listed-refused",
				"listed-reminder", "listed-request");
		assertThat(Stream.of(ID, "listed-refused", "stored-1").filter(this::isStored)).containsExactly("listed-refused",
				"stored-1");
		this.hub.dropMessage(this.hub.messages(MessageQuery.of(MessageStatus.FAILED)).join().items().get(0).id())
			.join();
		this.time.advance(Duration.ofDays(91));
		assertThat(isStored("listed-request")).isFalse();
	}

	@Test
	void unreadableRowStopsNeitherReprojectionNorExpiry(@Autowired ProcessStore store) {
		String damaged = "listed-0";
		store.take(this.hub.hubId(), List
			.of(new TakeRequest(damaged, Slots.of(damaged), 1, 1, "node", new byte[] { '{' }, TakeCause.STARTED)));
		store.sleep(this.hub.hubId(), List.of(new SleepRequest(damaged, 1, null)));
		this.hub.call(ID, "a").join();
		assertThat(this.hub.reproject("listed").join()).isOne();
		this.time.advance(Duration.ofDays(91));
		assertThat(isStored(ID)).isFalse();
		assertThat(store.contains(this.hub.hubId(), damaged)).isTrue();
	}

	@Test
	void unreadableRemindersDoNotStopExpiry(@Autowired ProcessStore store) {
		String damaged = "listed-0";
		byte[] spec = "{\"type\":\"listed\",\"restart\":\"PERMANENT\",\"shutdownTimeout\":1}"
			.getBytes(StandardCharsets.UTF_8);
		store.take(this.hub.hubId(),
				List.of(new TakeRequest(damaged, Slots.of(damaged), 1, 1, "node", spec, TakeCause.STARTED)));
		store.save(this.hub.hubId(),
				List.of(new StateSave(damaged, 1, 1, new StoredState(0, null, new byte[] { -1 }))));
		store.sleep(this.hub.hubId(), List.of(new SleepRequest(damaged, 1, null)));
		this.hub.call(ID, "a").join();
		this.time.advance(Duration.ofDays(91));
		assertThat(isStored(ID)).isFalse();
		assertThat(store.contains(this.hub.hubId(), damaged)).isTrue();
	}

	@Test
	void erasureDeletesMessagesAndTellsRequesters() {
		this.steps.on("dead", throwing(new Declined()));
		this.steps.on("retried", throwing(new IOException()));
		this.hub.call(ID, "a").join();
		this.hub.send(ID, new Work("dead"), DURABLE);
		IntStream.range(0, 120).forEach((i) -> this.hub.send(ID, "b", DURABLE.after(Duration.ofSeconds(20))));
		request(ID, "retried");
		advance(1);
		this.hub.stop(List.of(ID), StopOptions.defaults().withErase(true).withTimeout(Duration.ofSeconds(5)))
			.join()
			.orThrow();
		assertThat(messages()).isEmpty();
		advance(30);
		assertThat(isStored(ID)).isFalse();
		assertThat(this.rows.byId).isEmpty();
		assertThat(log(REQUESTER)).containsExactly("ask", "unknown retried");
	}

}
