/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.durable;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.annotation.HubTask;
import io.processhub.process.TaskContext;
import io.processhub.testing.transaction.DatabaseCluster;
import io.processhub.testing.transaction.ExtendedSetups;
import io.processhub.testing.transaction.ServerSetups;
import io.processhub.testing.transaction.TransactionSetup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for messages whose key is in use, in each kind of commit.
 */
class MessageKeyTests {

	@Nested
	@ParameterizedClass
	@EnumSource(value = TransactionSetup.class, names = "H2_JDBC")
	class Embedded extends Cases {

	}

	@Nested
	@ServerSetups
	class OnServers extends Cases {

	}

	@Nested
	@ExtendedSetups
	class Extended extends Cases {

	}

	@Timeout(120)
	@ExtendWith(OutputCaptureExtension.class)
	@TestInstance(TestInstance.Lifecycle.PER_CLASS)
	@SuppressWarnings("NullAway.Init")
	abstract static class Cases {

		@Parameter
		private TransactionSetup setup;

		private DatabaseCluster cluster;

		private ProcessHubOperations hub;

		private String id;

		private SendOptions now;

		private SendOptions later;

		@BeforeParameterizedClassInvocation
		void start() throws IOException {
			this.cluster = new DatabaseCluster(this.setup, 1,
					(node) -> node.register(MessageTransactionTests.Application.class, Countdown.class, Poller.class));
			this.hub = this.cluster.bean(ProcessHubOperations.class);
		}

		@AfterParameterizedClassInvocation
		void stop() throws IOException {
			if (this.cluster != null) {
				this.cluster.close();
			}
		}

		@BeforeEach
		void useAnotherKey() {
			this.id = "stored-" + UUID.randomUUID();
			this.now = SendOptions.durable().replacing().key(this.id);
			this.later = this.now.after(Duration.ofHours(1));
		}

		@ParameterizedTest
		@EnumSource
		void replacementSupersedesADelayedMessageAndFollowsAHandledOne(Commit commit) {
			commit(commit, () -> {
				send("first", this.later);
				return send("second", this.later);
			});
			commit(commit, () -> send("third", this.later));
			assertDelayedMessageYields("third");
			commit(commit, () -> send("fourth", this.later));
			commit(commit, () -> send("fifth", this.now));
			assertHandled("third", "fifth");
			assertThat(messages(MessageStatus.DELAYED)).isEmpty();
		}

		@ParameterizedTest
		@EnumSource
		void duplicateIsReportedOnlyIfItIsADifferentMessage(Commit commit, CapturedOutput output) {
			SendOptions keyed = SendOptions.durable().key(this.id).after(Duration.ofHours(1));
			send("first", keyed).join();
			commit(commit, () -> send("again", keyed));
			assertThat(output).doesNotContain("its key '" + this.id);
			commit(commit, () -> this.hub.send("stored-other", "other", keyed));
			assertThat(output).contains("to process 'stored-other', because its key '" + this.id);
		}

		@ParameterizedTest
		@EnumSource
		void cancellationFreesTheKeyOfAHandledMessage(Commit commit) {
			SendOptions keyed = SendOptions.durable().key(this.id);
			send("first", keyed).join();
			assertHandled("first");
			this.cluster.bean(TransactionTemplate.class).executeWithoutResult((status) -> {
				this.hub.cancelMessage(this.id).join();
				status.setRollbackOnly();
			});
			send("duplicate", keyed).join();
			commit(commit, () -> {
				assertThat(this.hub.cancelMessage(this.id).join()).isFalse();
				return send("second", keyed);
			});
			assertHandled("first", "second");
		}

		@ParameterizedTest
		@EnumSource
		void duplicatesOfADelayedMessageStayIgnoredAfterItsCancellation(Commit commit) {
			SendOptions keyed = SendOptions.durable().key(this.id);
			send("first", this.later).join();
			commit(commit, () -> {
				send("duplicate", keyed);
				send("delayed duplicate", keyed.after(Duration.ofHours(1)));
				assertThat(this.hub.cancelMessage(this.id).join()).isTrue();
				return send("second", keyed);
			});
			assertHandled("second");
			assertThat(messages(MessageStatus.DELAYED)).isEmpty();
		}

		@ParameterizedTest
		@EnumSource
		void duplicatesOfAHandledMessageStayIgnoredAfterItsKeyIsFreed(Commit commit) {
			SendOptions keyed = SendOptions.durable().key(this.id);
			send("first", keyed).join();
			assertHandled("first");
			commit(commit, () -> {
				send("duplicate", keyed);
				send("delayed duplicate", keyed.after(Duration.ofHours(1)));
				assertThat(this.hub.cancelMessage(this.id).join()).isFalse();
				return send("second", keyed);
			});
			assertHandled("first", "second");
		}

		@ParameterizedTest
		@EnumSource
		void replacementThatIsDueIsNotCancelled(Commit commit) {
			send("first", this.later).join();
			commit(commit, () -> {
				CompletableFuture<Void> sent = send("second", this.now);
				assertThat(this.hub.cancelMessage(this.id).join()).isFalse();
				return sent;
			});
			assertHandled("second");
			assertThat(messages(MessageStatus.DELAYED)).isEmpty();
		}

		@Test
		void rollbackKeepsTheOldMessage() {
			send("old", this.later).join();
			this.cluster.bean(TransactionTemplate.class).executeWithoutResult((status) -> {
				send("new", this.now);
				status.setRollbackOnly();
			});
			assertDelayedMessageYields("old");
		}

		@Test
		void lastReplacementWinsAfterAnotherTransactionHasInsertedTheKey() {
			CompletableFuture<Void> last = this.cluster.bean(TransactionTemplate.class).execute((status) -> {
				send("uncommitted", this.later);
				return CompletableFuture.supplyAsync(() -> {
					IntStream.range(0, 3).forEach((i) -> send("earlier", this.later));
					CompletableFuture<Void> sent = send("last", this.later);
					this.hub.send("stored-other", "overtakes", SendOptions.durable()).join();
					return sent;
				}, (task) -> new Thread(task).start()).join();
			});
			last.join();
			assertDelayedMessageYields("last");
		}

		@Test
		void replacedMessageThatWasReadAheadIsNotHandled() {
			this.cluster.bean(Journal.Script.class)
				.on("replace",
						(context) -> CompletableFuture
							.runAsync(() -> send("new", this.now).join(), (task) -> new Thread(task).start())
							.join());
			commit(Commit.TRANSACTION, () -> {
				send("replace", SendOptions.durable());
				return send("old", this.now);
			});
			assertHandled("replace", "new");
		}

		@Test
		void transactionalTaskMaySubmitItsSuccessorUnderItsOwnKey() {
			this.hub.submit(new Count(this.id, 2), this.now).join();
			await().atMost(DatabaseCluster.TIMEOUT).untilAsserted(() -> assertHandled("2", "1", "0"));
		}

		@Test
		void reactiveTaskContinuesAfterItHasSubmittedItsOwnReplacement() {
			this.hub.submit(new Poll(this.id), this.now).join();
			await().atMost(DatabaseCluster.TIMEOUT).untilAsserted(() -> assertHandled("continued"));
		}

		private void commit(Commit commit, Supplier<CompletableFuture<Void>> send) {
			switch (commit) {
				case SEPARATE -> send.get().join();
				case TRANSACTION -> this.cluster.bean(TransactionTemplate.class).execute((status) -> send.get()).join();
				case STATE -> {
					this.cluster.bean(Journal.Script.class).on("send", (context) -> send.get());
					this.hub.call("stored-sender", "send").join();
				}
			}
		}

		private CompletableFuture<Void> send(String entry, SendOptions options) {
			return this.hub.send(this.id, entry, options);
		}

		private void assertDelayedMessageYields(String entry) {
			assertThat(messages(MessageStatus.DELAYED)).singleElement()
				.matches((message) -> this.hub.repeatMessage(message.id()).join());
			assertHandled(entry);
		}

		private void assertHandled(String... entries) {
			await().atMost(DatabaseCluster.TIMEOUT).until(() -> messages(MessageStatus.WAITING).isEmpty());
			assertThat(this.hub.client(Journal.class, this.id).entries()).containsExactly(entries);
		}

		private List<MessageInfo> messages(MessageStatus status) {
			return this.hub.messages(MessageQuery.of(status).withProcessId(this.id)).join().items();
		}

	}

	enum Commit {

		SEPARATE, TRANSACTION, STATE

	}

	record Count(String id, int left) {
	}

	record Poll(String id) {
	}

	static class Poller {

		private final ObjectProvider<ProcessHubOperations> hub;

		Poller(ObjectProvider<ProcessHubOperations> hub) {
			this.hub = hub;
		}

		@HubTask
		Mono<Void> poll(Poll poll, TaskContext task) {
			ProcessHubOperations hub = this.hub.getObject();
			SendOptions next = SendOptions.durable().key(poll.id()).replacing().after(Duration.ofHours(1));
			return Mono.fromFuture(() -> hub.submit(poll, next))
				.then(Mono.fromFuture(() -> hub.send(poll.id(), task.isCancelled() ? "cancelled" : "continued",
						SendOptions.durable())));
		}

	}

	static class Countdown {

		private final ObjectProvider<ProcessHubOperations> hub;

		Countdown(ObjectProvider<ProcessHubOperations> hub) {
			this.hub = hub;
		}

		@HubTask
		@Transactional
		public void count(Count count) {
			this.hub.getObject().send(count.id(), String.valueOf(count.left()), SendOptions.durable());
			if (count.left() > 0) {
				this.hub.getObject()
					.submit(new Count(count.id(), count.left() - 1), SendOptions.durable().key(count.id()).replacing());
			}
		}

	}

}
