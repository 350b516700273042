/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.durable;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;

import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.process.ProcessContext;
import io.processhub.testing.transaction.DatabaseCluster;
import io.processhub.testing.transaction.EmbeddedSetups;
import io.processhub.testing.transaction.ExtendedSetups;
import io.processhub.testing.transaction.ServerSetups;
import io.processhub.testing.transaction.TransactionSetup;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

/**
 * Tests for handlers that cancel a delayed message outside a transaction, and then reuse
 * its key inside one.
 */
@Tag("integration")
class DeferredCancellationTests {

	@Nested
	@EmbeddedSetups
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
	@SuppressWarnings("NullAway.Init")
	abstract static class Cases {

		/**
		 * The steps of a handler, and the positions of the steps whose delayed messages
		 * must remain. The steps "commit" and "rollback" send a delayed message in a
		 * transaction. The step "nested" does so twice, first in a nested transaction
		 * that is rolled back. Without a transaction, "send" sends a delayed message,
		 * "replace" sends a delayed replacement and "sendNow" sends an undelayed message.
		 */
		private static final Map<String, List<Integer>> SCRIPTS = Map.ofEntries(entry("cancel-commit", List.of(1)),
				entry("cancel-rollback", List.of()), entry("cancel-rollback-commit", List.of(2)),
				entry("cancel-commit-commit", List.of(1)), entry("cancel-cancel-commit", List.of(2)),
				entry("cancel-commit-cancel", List.of()), entry("cancel-send-commit", List.of(1)),
				entry("cancel-send-cancel-commit", List.of(3)), entry("send-cancel-commit", List.of(2)),
				entry("cancel-sendNow-commit", List.of()), entry("replace-cancel-commit", List.of(2)),
				entry("replace-cancel-rollback", List.of()), entry("replace-cancel-rollback-commit", List.of(3)),
				entry("cancel-nested", List.of(1)), entry("replace-cancel-nested", List.of(2)));

		@Parameter
		private TransactionSetup setup;

		private DatabaseCluster cluster;

		@Test
		void stepsTakeEffectInTheirOrder() throws IOException {
			try (DatabaseCluster started = start()) {
				this.cluster = started;
				Map<String, List<Integer>> scripts = new TreeMap<>(SCRIPTS);
				// JpaTransactionManager does not support nested transactions
				scripts.keySet().removeIf((script) -> this.setup.isJpa() && script.contains("nested"));
				assertSoftly((softly) -> List.of("stored-sender", "atomic-sender")
					.forEach((sender) -> scripts.forEach((script, remaining) -> softly.assertThat(run(sender, script))
						.as("%s of %s", script, sender)
						.isEqualTo(remaining.stream().map((step) -> "stored-" + step).toList()))));
			}
		}

		@Test
		void transactionAfterAnUndelayedMessageAndItsCancellationIsRefusedOnlyIfBothAreHeld() throws IOException {
			try (DatabaseCluster started = start()) {
				this.cluster = started;
				assertThat(run("stored-sender", "sendNow-cancel-commit")).containsExactly("stored-2");
				assertThat(run("stored-sender", "cancel-sendNow-cancel-commit")).isEmpty();
				for (String script : List.of("sendNow-cancel-commit", "cancel-sendNow-cancel-commit",
						"sendNow-cancel-send-commit")) {
					assertThatException().as(script)
						.isThrownBy(() -> run("atomic-sender", script))
						.withStackTraceContaining("Use another key, or run all three steps in one transaction");
					assertThat(removeMessages("atomic-sender" + script)).as(script).containsExactly("stored-old");
				}
			}
		}

		private DatabaseCluster start() throws IOException {
			return new DatabaseCluster(this.setup, 1,
					(node) -> node.register(MessageTransactionTests.Application.class, AtomicJournal.class));
		}

		/**
		 * Run a script whose steps each send their message to a process of their own.
		 * @return the recipients of the remaining messages
		 */
		private List<String> run(String sender, String script) {
			ProcessHubOperations hub = this.cluster.bean(ProcessHubOperations.class);
			String key = sender + script;
			SendOptions options = SendOptions.durable().key(key).after(Duration.ofHours(1));
			hub.send("stored-old", "message", options).join();
			this.cluster.bean(Journal.Script.class).on("run", (context) -> {
				String[] steps = script.split("-");
				for (int i = 0; i < steps.length; i++) {
					String recipient = "stored-" + i;
					switch (steps[i]) {
						case "cancel" -> hub.cancelMessage(key).join();
						case "sendNow" -> hub.send(recipient, "message", SendOptions.durable().key(key));
						case "send" -> hub.send(recipient, "message", options);
						case "replace" -> hub.send(recipient, "message", options.replacing());
						case "nested" -> inTransaction(true, () -> {
							rollBackToSavepoint(() -> hub.send("stored-undone", "message", options));
							hub.send(recipient, "message", options);
						});
						default ->
							inTransaction(steps[i].equals("commit"), () -> hub.send(recipient, "message", options));
					}
				}
			});
			hub.call(sender, "run").join();
			return removeMessages(key);
		}

		/**
		 * Cancel the delayed message with a key.
		 * @return the recipients of all delayed messages before the cancellation
		 */
		private List<String> removeMessages(String key) {
			ProcessHubOperations hub = this.cluster.bean(ProcessHubOperations.class);
			List<MessageInfo> remaining = hub.messages(MessageQuery.of(MessageStatus.DELAYED)).join().items();
			hub.cancelMessage(key).join();
			return remaining.stream().map(MessageInfo::processId).toList();
		}

		private void rollBackToSavepoint(Runnable action) {
			TransactionTemplate nested = new TransactionTemplate(this.cluster.bean(PlatformTransactionManager.class));
			nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
			nested.executeWithoutResult((status) -> {
				action.run();
				status.setRollbackOnly();
			});
		}

		private void inTransaction(boolean commit, Runnable action) {
			this.cluster.bean(TransactionTemplate.class).executeWithoutResult((status) -> {
				action.run();
				if (!commit) {
					status.setRollbackOnly();
				}
			});
		}

	}

	@HubProcess(value = "atomic", onDemand = "atomic-*", durable = Durability.PERIODIC)
	static class AtomicJournal extends Journal.Base {

		AtomicJournal(Journal.Script script, ProcessContext context) {
			super(script, context);
		}

	}

}
