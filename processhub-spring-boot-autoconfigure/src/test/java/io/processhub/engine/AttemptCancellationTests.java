/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.SendOptions;
import io.processhub.StopOptions;
import io.processhub.engine.messages.MessageDeletions;
import io.processhub.process.TaskContext;
import io.processhub.store.MessagePolicy;
import io.processhub.store.MessageStore;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.StoredMessage;
import io.processhub.store.UncertainCommitException;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.HandlerMethod;
import io.processhub.supervisor.handler.MessageHandlers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.BDDMockito.willCallRealMethod;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.atLeastOnce;

/**
 * Tests for timeouts of tasks, and for deleted work, in virtual time.
 */
class AttemptCancellationTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final Duration TIMEOUT = Duration.ofSeconds(100);

	private static final String QUEUE = TaskType.PREFIX + "job:";

	private final TestCluster cluster = new TestCluster();

	private final List<Object> begun = new ArrayList<>();

	private final List<CompletableFuture<Void>> hanging = new ArrayList<>();

	private final List<TaskContext> contexts = new ArrayList<>();

	private final List<Runnable> handedOver = new ArrayList<>();

	private int concurrency = 1;

	@BeforeEach
	void declareTypes() {
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, SECOND, 1, SECOND, SECOND);
		this.cluster.types = (member) -> List.of("clerk", TaskType.PREFIX + "job");
		TaskType.Invoker invoker = (task, context) -> {
			this.contexts.add(context);
			return handle(task);
		};
		this.cluster.typeChange = (type) -> type.name().equals("clerk")
				? new ProcessType("clerk", type.restart(), null, null, type.factory(),
						MessageHandlers.forAll((instance, message, context) -> handle(message)))
					.withOnDemand(new OnDemand("clerk*", TIMEOUT))
				: new TaskType("job", String.class, HandlerMethod.NONE, invoker, this.concurrency, Duration.ZERO,
						AttemptCancellationTests::keyOf, TIMEOUT)
					.queueType(null);
	}

	/**
	 * Return the text before the slash of a task, or the empty key if there is no slash.
	 */
	private static String keyOf(Object task) {
		int slash = task.toString().indexOf('/');
		return (slash < 0) ? "" : task.toString().substring(0, slash);
	}

	@Test
	void timeoutCancelsTheAttemptAndCountsAsAFailure() {
		Member member = this.cluster.join("m1");
		send(member, QUEUE, "hang", "next");
		this.cluster.advance(TIMEOUT.minusSeconds(2));
		assertThat(this.contexts).extracting(TaskContext::isCancelled).containsExactly(false);
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(this.hanging.get(0)).isCancelled();
		assertThat(this.contexts).extracting(TaskContext::isCancelled).containsExactly(true, false);
		assertThat(messages(member, MessageStatus.FAILED)).singleElement()
			.extracting(MessageInfo::error)
			.asString()
			.contains("TimeoutException", "100000 ms");
	}

	@ParameterizedTest
	@CsvSource({ QUEUE + ", m1", QUEUE + ", m2", "clerk, m1", "clerk, m2" })
	void messageThatWasReadAheadDoesNotBeginAfterItsDeletion(String recipient, String deleter) {
		this.cluster.join("m1");
		send(this.cluster.join("m2"), recipient, "hang", "deleted", "next");
		drop(this.cluster.members.get(deleter), 1);
		this.hanging.get(0).complete(null);
		this.cluster.advance(SECOND);
		assertThat(this.begun).containsExactly("hang", "next");
	}

	@ParameterizedTest
	@ValueSource(strings = { "m1", "m2" })
	void deletionOnAnyNodeCancelsTheRunningAttempt(String deleter) {
		this.cluster.join("m1");
		send(this.cluster.join("m2"), QUEUE, "hang", "next");
		drop(this.cluster.members.get(deleter), 0);
		this.cluster.advance(SECOND);
		assertThat(this.hanging.get(0)).isCancelled();
		assertThat(this.begun).containsExactly("hang", "next");
	}

	@Test
	void deletionThatOvertakesAReadPreventsTheStart() {
		MessageStore store = this.cluster.spyOnMessages();
		Member member = this.cluster.join("m1");
		willAnswer((invocation) -> {
			Slice<?> read = (Slice<?>) invocation.callRealMethod();
			for (Object item : read.items()) {
				long id = ((StoredMessage) item).id();
				this.cluster.store.messages().drop(member.hub.hubId(), id);
				member.parts().hub().messages().deletions().announce(List.of(id));
			}
			return read;
		}).given(store).readAfter(any(), any(), anyLong(), anyInt());
		send(member, QUEUE, "deleted");
		assertThat(messages(member, MessageStatus.WAITING)).isEmpty();
		assertThat(this.begun).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void uncertainCommitIsRepeatedOnlyIfItWasRolledBack(boolean committed) {
		MessageStore store = this.cluster.spyOnMessages();
		Member member = this.cluster.join("m1");
		willAnswer((invocation) -> {
			if (committed) {
				invocation.callRealMethod();
				store.cancel(member.hub.hubId(), "key");
			}
			throw new UncertainCommitException(new IllegalStateException("Connection lost"), () -> committed);
		}).willCallRealMethod().given(store).add(any(), any());
		CompletableFuture<Void> sent = member.hub.submit("task", SendOptions.durable().key("key").after(TIMEOUT));
		this.cluster.advance(SECOND);
		assertThat(sent).isCompleted();
		assertThat(messages(member, MessageStatus.DELAYED)).hasSize(committed ? 0 : 1);
	}

	@Test
	void lateCopiesOfAMessageThatWasDeletedInMemoryAreDeletedToo() {
		Member member = this.cluster.join("m1");
		send(member, QUEUE, "hang");
		long id = messages(member, MessageStatus.WAITING).get(0).id();
		drop(member, 0);
		MessageDeletions deletions = member.parts().hub().messages().deletions();
		List<Boolean> deleted = new ArrayList<>();
		for (Duration delay : List.of(SECOND, SECOND, Duration.ofMinutes(1))) {
			this.cluster.advance(delay);
			deletions.track(id);
			deleted.add(deletions.isDeleted(id));
			deletions.untrack(id);
		}
		assertThat(deleted).containsExactly(true, true, false);
	}

	@Test
	void deletionWithoutAnAnnouncementIsFoundInTheStore() {
		Member member = this.cluster.join("m1");
		send(member, QUEUE, "hang", "deleted", "next");
		messages(member, MessageStatus.WAITING).subList(0, 2)
			.forEach((message) -> this.cluster.store.messages().drop(member.hub.hubId(), message.id()));
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(this.begun).containsExactly("hang", "next");
	}

	@Test
	void databaseOutageCancelsNoAttempt() {
		MessageStore store = this.cluster.spyOnMessages();
		send(this.cluster.join("m1"), QUEUE, "hang");
		willThrow(new IllegalStateException("Unavailable")).given(store).findExisting(any(), any());
		this.cluster.advance(Duration.ofSeconds(15));
		then(store).should(atLeastOnce()).findExisting(any(), any());
		assertThat(this.hanging.get(0)).isNotDone();
	}

	@Test
	void erasureOfAQueueCancelsItsAttemptAndStartsNoOther() {
		Member member = this.cluster.join("m1");
		send(member, QUEUE, "hang", "deleted");
		member.hub.stop(List.of(QUEUE), StopOptions.defaults().withErase(true));
		this.cluster.run();
		assertThat(this.hanging.get(0)).isCancelled();
		assertThat(this.begun).containsExactly("hang");
	}

	@Test
	void erasureThatFailsAnnouncesTheMessagesThatItHasDeleted() {
		MessageStore store = this.cluster.spyOnMessages();
		Member member = this.cluster.join("m1");
		send(member, QUEUE, "hang", "next");
		willCallRealMethod().willThrow(new IllegalStateException("Unavailable")).given(store).drop(any(), anyLong());
		CompletableFuture<?> erased = member.hub.stop(List.of(QUEUE), StopOptions.defaults().withErase(true))
			.toCompletionStage()
			.toCompletableFuture();
		this.cluster.advance(SECOND);
		assertThat(erased).isCompletedExceptionally();
		assertThat(this.hanging.get(0)).isCancelled();
	}

	@Test
	void attemptThatIgnoresItsCancellationKeepsItsPlaceForTheGracePeriod() {
		Member member = this.cluster.join("m1");
		send(member, QUEUE, "ignore", "next");
		drop(member, 0);
		this.cluster.advance(Duration.ofSeconds(9));
		assertThat(this.begun).containsExactly("ignore");
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(this.begun).containsExactly("ignore", "next");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void timedOutCodeOnAnotherExecutorKeepsItsPlaceUntilItEndsOrIsAbandoned(boolean ends) {
		Member member = this.cluster.join("m1");
		send(member, QUEUE, "async", "next");
		this.cluster.advance(TIMEOUT.plusSeconds(5));
		assertThat(this.contexts).extracting(TaskContext::isCancelled).containsExactly(true);
		if (ends) {
			this.handedOver.forEach(Runnable::run);
		}
		this.cluster.advance(Duration.ofSeconds(ends ? 1 : 5));
		assertThat(this.begun).containsExactly("async", "next");
		assertThat(this.hanging.get(0).isCancelled()).isEqualTo(!ends);
		assertThat(messages(member, MessageStatus.FAILED).get(0).error()).contains("TimeoutException");
	}

	@Test
	void abandonedAttemptsAreBounded() {
		this.concurrency = 256;
		Member member = this.cluster.join("m1");
		send(member, QUEUE, Collections.nCopies(300, "ignore").toArray(String[]::new));
		this.cluster.advance(TIMEOUT.plusSeconds(15));
		assertThat(this.begun).hasSize(257);
		List.copyOf(this.hanging).forEach((result) -> result.complete(null));
		this.cluster.advance(SECOND);
		assertThat(this.begun).hasSize(300);
	}

	@Test
	void abandonedAttemptsOfOneKeyLeaveTheReserveToOtherKeys() {
		this.concurrency = 8;
		Member member = this.cluster.join("m1");
		send(member, QUEUE, Collections.nCopies(300, "ignore").toArray(String[]::new));
		// 32 rounds reach the limit of the method, and 32 more could fill the reserve
		this.cluster.advance(TIMEOUT.plusSeconds(10).multipliedBy(65));
		send(member, QUEUE, "healthy/1", "healthy/2");
		assertThat(this.begun).filteredOn((task) -> !task.equals("ignore")).containsExactly("healthy/1", "healthy/2");
		assertThat(this.hanging).hasSize(257);
		this.hanging.get(256).complete(null);
		this.cluster.advance(SECOND);
		assertThat(this.hanging).hasSize(258);
	}

	@Test
	void keyWithAnAbandonedAttemptBelowTheLimitCanUseTheReserve() {
		this.concurrency = 256;
		Member member = this.cluster.join("m1");
		send(member, QUEUE, "ignore");
		this.cluster.advance(TIMEOUT.plusSeconds(15));
		send(member, QUEUE, Collections.nCopies(256, "other/hang").toArray(String[]::new));
		assertThat(this.hanging).hasSize(256);
		send(member, QUEUE, "next");
		assertThat(this.begun).endsWith("next");
	}

	private CompletableFuture<Void> handle(Object message) {
		this.begun.add(message);
		if (message.equals("async")) {
			this.hanging.add(CompletableFuture.supplyAsync(() -> null, this.handedOver::add));
			return this.hanging.get(0);
		}
		if (!List.of("hang", "other/hang", "ignore").contains(message)) {
			return CompletableFuture.completedFuture(null);
		}
		CompletableFuture<Void> result = new CompletableFuture<>() {

			@Override
			public boolean cancel(boolean interrupt) {
				return !message.equals("ignore") && super.cancel(interrupt);
			}

		};
		this.hanging.add(result);
		return result;
	}

	private void send(Member member, String recipient, String... messages) {
		for (String message : messages) {
			if (recipient.equals(QUEUE)) {
				member.hub.submit(message);
			}
			else {
				member.hub.send(recipient, message, SendOptions.durable());
			}
		}
		this.cluster.advance(SECOND);
	}

	private void drop(Member member, int index) {
		assertThat(this.cluster.await(member.hub.dropMessage(messages(member, MessageStatus.WAITING).get(index).id())))
			.isTrue();
	}

	private List<MessageInfo> messages(Member member, MessageStatus status) {
		return this.cluster.await(member.hub.messages(MessageQuery.of(status))).items();
	}

}
