/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.transaction;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessUnavailableException;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.testing.transaction.DatabaseCluster;
import io.processhub.testing.transaction.DatabaseRelay;
import io.processhub.testing.transaction.TransactionConfiguration;
import io.processhub.testing.transaction.TransactionSetup;
import io.processhub.transaction.Account.View;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Nodes with {@link Account accounts}, which reach a server through a
 * {@link DatabaseRelay}.
 */
final class Bank extends DatabaseCluster {

	Bank(TransactionSetup setup, int size, String... properties) throws IOException {
		super(setup, size, beans(new Script()), properties);
	}

	private static Consumer<AnnotationConfigApplicationContext> beans(Script script) {
		return (node) -> {
			node.registerBean(Script.class, () -> script);
			node.register(Application.class);
		};
	}

	static String recipientOf(String id) {
		return id + "-to";
	}

	static boolean isRecipient(String id) {
		return id.endsWith(recipientOf(""));
	}

	Script script() {
		return bean(Script.class);
	}

	ProcessHubOperations hub() {
		return bean(ProcessHubOperations.class);
	}

	Account account(String id) {
		return hub().client(Account.class, id);
	}

	/**
	 * Read the committed rows of an account, on a connection of the test.
	 */
	Row row(String id) {
		return Objects.requireNonNull(database().jdbc()
			.queryForObject(
					"SELECT STATE, BOOK, (SELECT COUNT(*) FROM PROCESSHUB_MESSAGE WHERE PROCESS_ID = ?) "
							+ "FROM PROCESSHUB_PROCESS WHERE PROCESS_ID = ?",
					(row, number) -> new Row(text(row.getBytes(1)), text(row.getBytes(2)), row.getInt(3)), id, id));
	}

	/**
	 * Return the revision of the stored state, which each write raises.
	 */
	long revision(String id) {
		return Objects.requireNonNull(database().jdbc()
			.queryForObject("SELECT REVISION FROM PROCESSHUB_PROCESS WHERE PROCESS_ID = ?", Long.class, id));
	}

	private static String text(byte @Nullable [] bytes) {
		return (bytes != null) ? new String(bytes, StandardCharsets.ISO_8859_1) : "";
	}

	/**
	 * Wait until a process has handled all of its durable messages.
	 */
	void awaitMessages(String id) {
		await().atMost(TIMEOUT)
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(20))
			.alias("messages of " + id)
			.until(() -> database().jdbc()
				.queryForList("SELECT ID FROM PROCESSHUB_MESSAGE WHERE PROCESS_ID = ?", id)
				.isEmpty());
	}

	/**
	 * Return the entries that the recipient of an account has received from it.
	 */
	List<String> received(String id) {
		awaitMessages(recipientOf(id));
		return account(recipientOf(id)).view().entries();
	}

	/**
	 * Assert that exactly these entries are in the fields, the reminders, the stored
	 * state and the ledger of an account.
	 */
	void assertWritten(String id, String... entries) {
		assertThat(account(id).view()).as("instance")
			.isEqualTo(new View(List.of(entries), entries.length, Set.of(entries)));
		assertThat(row(id).entries()).as("stored state").containsExactly(entries);
		assertThat(database().ledger(id)).as("ledger").containsExactlyInAnyOrder(entries);
	}

	/**
	 * Return whether a failure says that the outcome of the operation is unknown.
	 */
	static boolean reportsUnknownOutcome(Throwable failure) {
		Throwable cause = (failure instanceof CompletionException) ? failure.getCause() : failure;
		return cause instanceof ProcessUnavailableException
				&& String.valueOf(cause.getMessage()).matches("(?s).*(unknown|may or may not).*");
	}

	/**
	 * The committed data of an account.
	 *
	 * @param state the state as JSON
	 * @param reminders the column that has the names of the reminders, and the replies
	 * @param messages the number of durable messages to the account
	 */
	record Row(String state, String reminders, int messages) {

		List<String> entries() {
			return this.state.isEmpty() ? List.of()
					: JsonMapper.shared()
						.readTree(this.state)
						.path("entries")
						.valueStream()
						.map(JsonNode::asString)
						.toList();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class })
	@Import({ TransactionConfiguration.class, AccountProcess.OnMethod.class, AccountProcess.OnClass.class,
			AccountProcess.Atomic.class, AccountProcess.CallerRuns.class })
	static class Application {

	}

}
