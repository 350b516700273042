/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.durable;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.store.ProcessStore;
import io.processhub.test.InMemoryProcessStore;
import io.processhub.testing.transaction.DatabaseCluster;
import io.processhub.testing.transaction.TransactionSetup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.awaitility.Awaitility.await;

/**
 * Tests that the sends and cancellations of one commit take effect in their order, in the
 * in-memory store as in a database.
 */
@Timeout(120)
@SuppressWarnings("NullAway.Init")
class CancellationOrderTests {

	private static final Duration DELAY = Duration.ofHours(1);

	private DatabaseCluster cluster;

	private ProcessHubOperations hub;

	@AfterEach
	void stop() throws IOException {
		if (this.cluster != null) {
			this.cluster.close();
		}
	}

	@ParameterizedTest(name = "in memory: {0}, transactional: {1}")
	@CsvSource({ "true, false", "true, true", "false, false", "false, true" })
	void stepsOfOneHandlerMatchTheSequentialModel(boolean inMemory, boolean transactional) throws IOException {
		start(inMemory);
		List<Scenario> scenarios = scenarios();
		scenarios.forEach(this::prepare);
		awaitDelivery();
		scenarios.forEach((scenario) -> run(scenario, transactional));
		deliverDelayedMessages();
		assertSoftly((softly) -> scenarios.forEach((scenario) -> {
			Outcome actual = new Outcome(scenario.results(), this.hub.client(Journal.class, scenario.id()).entries());
			softly.assertThat(actual)
				.as("%s, then %s", scenario.key(), scenario.steps())
				.isEqualTo(scenario.expected());
		}));
	}

	@ParameterizedTest(name = "in memory: {0}")
	@ValueSource(booleans = { true, false })
	void cancellationIgnoresWritesThatWereRolledBackToASavepoint(boolean inMemory) throws IOException {
		start(inMemory);
		TransactionTemplate nested = nestedTransactions();
		SendOptions later = SendOptions.durable().after(DELAY);
		nested.executeWithoutResult((outer) -> {
			this.hub.send("stored-a", "kept", later.key("kept"));
			nested.executeWithoutResult((inner) -> {
				this.hub.send("stored-a", "undone", later.key("undone"));
				assertThat(this.hub.cancelMessage("kept").join()).isTrue();
				inner.setRollbackOnly();
			});
			assertThat(this.hub.cancelMessage("undone").join()).isFalse();
		});
		deliverDelayedMessages();
		assertThat(this.hub.client(Journal.class, "stored-a").entries()).containsExactly("kept");
	}

	@ParameterizedTest(name = "in memory: {0}")
	@ValueSource(booleans = { true, false })
	void deferredCancellationPrecedesAMessageThatIsSentAgainAfterARollbackToASavepoint(boolean inMemory)
			throws IOException {
		start(inMemory);
		TransactionTemplate nested = nestedTransactions();
		SendOptions options = SendOptions.durable().key("key").after(DELAY);
		this.hub.send("stored-old", "message", options).join();
		this.cluster.bean(Journal.Script.class).on("run", (context) -> {
			this.hub.cancelMessage("key").join();
			nested.executeWithoutResult((outer) -> {
				nested.executeWithoutResult((inner) -> {
					this.hub.send("stored-undone", "message", options);
					inner.setRollbackOnly();
				});
				this.hub.send("stored-new", "message", options);
			});
		});
		this.hub.call("stored-sender", "run").join();
		assertThat(this.hub.messages(MessageQuery.of(MessageStatus.DELAYED)).join().items())
			.extracting(MessageInfo::processId)
			.containsExactly("stored-new");
	}

	private TransactionTemplate nestedTransactions() {
		TransactionTemplate nested = new TransactionTemplate(
				this.cluster.bean(TransactionTemplate.class).getTransactionManager());
		nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
		return nested;
	}

	private void start(boolean inMemory) throws IOException {
		this.cluster = new DatabaseCluster(TransactionSetup.H2_JDBC, 1, (node) -> {
			node.register(MessageTransactionTests.Application.class);
			if (inMemory) {
				node.registerBean(ProcessStore.class, () -> new InMemoryProcessStore());
			}
		});
		this.hub = this.cluster.bean(ProcessHubOperations.class);
	}

	/**
	 * Return all sequences of two or three steps that contain a cancellation, for each
	 * initial state of the key.
	 */
	private static List<Scenario> scenarios() {
		List<List<Step>> sequences = new ArrayList<>();
		for (Step first : Step.values()) {
			for (Step second : Step.values()) {
				sequences.add(List.of(first, second));
				for (Step third : Step.values()) {
					sequences.add(List.of(first, second, third));
				}
			}
		}
		sequences.removeIf((steps) -> !steps.contains(Step.CANCEL));
		List<Scenario> scenarios = new ArrayList<>();
		for (Key key : List.of(Key.FREE, Key.DELAYED, Key.HANDLED)) {
			for (List<Step> steps : sequences) {
				scenarios.add(new Scenario("stored-" + scenarios.size(), key, steps, new CopyOnWriteArrayList<>()));
			}
		}
		return scenarios;
	}

	private void prepare(Scenario scenario) {
		if (scenario.key() != Key.FREE) {
			Step step = (scenario.key() == Key.DELAYED) ? Step.SEND_DELAYED : Step.SEND;
			this.hub.send(scenario.id(), "old", step.options(scenario.id())).join();
		}
	}

	private void run(Scenario scenario, boolean transactional) {
		this.cluster.bean(Journal.Script.class).on("run", (context) -> {
			for (int i = 0; i < scenario.steps().size(); i++) {
				Step step = scenario.steps().get(i);
				if (step == Step.CANCEL) {
					scenario.results().add(this.hub.cancelMessage(scenario.id()).join());
				}
				else {
					this.hub.send(scenario.id(), "step " + i, step.options(scenario.id()));
				}
			}
		});
		Journal sender = this.hub.client(Journal.class, "stored-sender");
		if (transactional) {
			sender.book("run");
		}
		else {
			sender.note("run");
		}
		// Wait until the handler has run
		sender.entries();
	}

	private void deliverDelayedMessages() {
		while (!messages(MessageStatus.DELAYED).isEmpty()) {
			messages(MessageStatus.DELAYED).forEach((message) -> this.hub.repeatMessage(message.id()).join());
		}
		awaitDelivery();
	}

	private void awaitDelivery() {
		await().atMost(DatabaseCluster.TIMEOUT).until(() -> messages(MessageStatus.WAITING).isEmpty());
	}

	private List<MessageInfo> messages(MessageStatus status) {
		return this.hub.messages(MessageQuery.of(status)).join().items();
	}

	private enum Key {

		FREE, DUE, DELAYED, HANDLED

	}

	private enum Step {

		SEND, SEND_DELAYED, REPLACE, REPLACE_DELAYED, CANCEL;

		boolean isDelayed() {
			return this == SEND_DELAYED || this == REPLACE_DELAYED;
		}

		boolean isReplacing() {
			return this == REPLACE || this == REPLACE_DELAYED;
		}

		SendOptions options(String key) {
			SendOptions options = SendOptions.durable().key(key);
			options = isReplacing() ? options.replacing() : options;
			return isDelayed() ? options.after(DELAY) : options;
		}

	}

	private record Outcome(List<Boolean> results, List<String> delivered) {
	}

	/**
	 * The steps of one handler.
	 *
	 * @param id the recipient, and the key of all messages
	 * @param key the initial state of the key
	 * @param steps the steps
	 * @param results collects the actual results of the cancellations
	 */
	private record Scenario(String id, Key key, List<Step> steps, List<Boolean> results) {

		Outcome expected() {
			Key state = this.key;
			String pending = (state == Key.DELAYED) ? "old" : null;
			List<Boolean> cancelled = new ArrayList<>();
			for (int i = 0; i < this.steps.size(); i++) {
				Step step = this.steps.get(i);
				if (step == Step.CANCEL) {
					cancelled.add(state == Key.DELAYED);
					if (state != Key.DUE) {
						state = Key.FREE;
						pending = null;
					}
				}
				else if (state == Key.FREE || step.isReplacing()) {
					state = step.isDelayed() ? Key.DELAYED : Key.DUE;
					pending = "step " + i;
				}
			}
			List<String> delivered = new ArrayList<>();
			if (this.key == Key.HANDLED) {
				delivered.add("old");
			}
			if (pending != null) {
				delivered.add(pending);
			}
			return new Outcome(cancelled, delivered);
		}

	}

}
