/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.retry;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.util.Assert;

import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.context.HubProcessScanner;
import io.processhub.process.HubRunnable;
import io.processhub.process.ProcessContext;
import io.processhub.retry.Notebook.Add;
import io.processhub.retry.Notebook.View;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for {@code @HubProcess(atomic = true)}.
 */
@ProcessHubTest(properties = "processhub.messages.keep-keys=5m")
class AtomicHandlerTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private ManualTime time;

	@Autowired
	private NotebookApplication application;

	@AfterEach
	void allActionsHaveRun() {
		this.application.assertAllActionsHaveRun();
	}

	@ParameterizedTest
	@ValueSource(strings = { "stored", "replicated", "copied", "handover" })
	void failedCallMessageAndTimerLeaveNoTrace(String id) {
		this.application.once("first", (context) -> {
			context.remind("earlier", Duration.ofDays(1), new Add("reminded"));
			context.scheduleOnce(Duration.ofSeconds(1), new Add("timer"));
			this.hub.send("plain", new Add("kept"));
			return "";
		});
		List.of("timer", "message", "call").forEach((entry) -> this.application.once(entry, this::changeAllAndFail));
		this.hub.call(id, new Add("first")).join();
		this.time.advance(Duration.ofSeconds(1));
		this.hub.send(id, new Add("unsaved"));
		this.hub.send(id, new Add("message"));
		assertDeclined(this.hub.call(id, new Add("call")));
		assertThat(view(id)).isEqualTo(new View(List.of("first", "unsaved"), Set.of("earlier")));
		assertThat(view("plain").entries()).containsExactly("kept");
	}

	@ParameterizedTest
	@ValueSource(strings = { "stored", "replicated", "copied", "handover" })
	void failedReminderAndDurableMessageAreAppliedOnce(String id) {
		this.application.once("first", (context) -> {
			context.remind("due", Duration.ofSeconds(1), new Add("reminder"));
			return "";
		});
		List.of("reminder", "durable").forEach((entry) -> this.application.once(entry, this::changeAllAndFail));
		this.hub.call(id, new Add("first")).join();
		this.hub.send(id, new Add("durable"), SendOptions.durable()).join();
		this.time.advance(Duration.ofSeconds(20));
		assertThat(view(id).entries()).containsExactlyInAnyOrder("first", "reminder", "durable");
		assertThat(view(id).reminders()).isEmpty();
		assertThat(view("plain").entries()).isEmpty();
	}

	@Test
	void heldMessagesThatExceedTheWriteQueueAreAllStored() {
		List<CompletableFuture<Void>> sent = new CopyOnWriteArrayList<>();
		Add large = new Add("x".repeat(900_000));
		this.application.once("fan-out", (context) -> {
			for (int i = 0; i < 120; i++) {
				sent.add(this.hub.send("plain", large, SendOptions.durable().after(Duration.ofDays(1))));
			}
			return "";
		});
		this.hub.send("copied", new Add("fan-out"), SendOptions.durable()).join();
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> sent.size() == 120);
		assertThat(sent).allSatisfy((each) -> assertThat(each).succeedsWithin(Duration.ofMinutes(1)));
		assertThat(view("copied").entries()).containsExactly("fan-out");
	}

	@Test
	void failedRequestAndReplyAreAppliedOnce() {
		this.application.once("first", (context) -> {
			context.request("stored-2", new Add("step"));
			return "";
		});
		List.of("step", "reply to step").forEach((entry) -> this.application.once(entry, this::changeAllAndFail));
		this.hub.call("stored", new Add("first")).join();
		this.time.advance(Duration.ofSeconds(20));
		assertThat(view("stored").entries()).containsExactly("first", "reply to step");
		assertThat(view("stored-2").entries()).containsExactly("step");
		assertThat(view("plain").entries()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "stored", "replicated", "copied", "handover" })
	void asynchronousFailureLeavesNoTrace(String id) {
		for (boolean reactive : List.of(false, true)) {
			CompletableFuture<Object> result = new CompletableFuture<>();
			this.application.once("late", (context) -> {
				changeAll(context);
				return reactive ? Mono.fromFuture(result) : result;
			});
			CompletableFuture<Object> reply = this.hub.call(id, new Add("late"));
			Awaitility.await().pollInterval(Duration.ofMillis(2)).until(() -> result.getNumberOfDependents() > 0);
			result.completeExceptionally(new IOException("Declined"));
			assertDeclined(reply);
		}
		assertThat(view(id)).isEqualTo(new View(List.of(), Set.of()));
		assertThat(view("plain").entries()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void messagesOfACallbackShareTheOutcomeOfTheHandler(boolean fails) {
		CompletableFuture<Object> slow = new CompletableFuture<>();
		this.application.once("slow", (context) -> slow);
		this.application.once("outer", (context) -> {
			CompletableFuture<Void> result = this.hub.call("copied", new Add("slow")).thenRun(() -> {
				this.hub.send("plain", new Add("sent"));
				this.hub.reference("plain").durable().send(new Add("durable"));
				Assert.state(!fails, "Declined");
			});
			slow.complete("");
			return result;
		});
		assertThat(this.hub.call("stored", new Add("outer")).handle((value, error) -> error != null).join())
			.isEqualTo(fails);
		assertThat(view("plain").entries()).hasSize(fails ? 0 : 2);
	}

	@ParameterizedTest
	@ValueSource(strings = { "stored", "replicated", "copied", "handover" })
	void failureReturnsToTheLastCheckpoint(String id) {
		this.application.once("saved", (context) -> {
			this.hub.send("plain", new Add("kept"));
			context.checkpoint();
			return changeAllAndFail(context);
		});
		assertDeclined(this.hub.call(id, new Add("saved")));
		assertThat(view(id)).isEqualTo(new View(List.of("saved"), Set.of()));
		assertThat(view("plain").entries()).containsExactly("kept");
	}

	@ParameterizedTest
	@ValueSource(strings = { "stored", "replicated", "copied", "handover" })
	void failureUndoesAStop(String id) {
		this.application.once("stop", (context) -> {
			context.stop();
			return NotebookApplication.decline();
		});
		this.hub.call(id, new Add("first")).join();
		assertDeclined(this.hub.call(id, new Add("stop")));
		assertThat(view(id).entries()).containsExactly("first");
	}

	@ParameterizedTest
	@ValueSource(strings = { "stored", "replicated", "copied", "handover" })
	void failureOfAReadOnlyHandlerUndoesAStop(String id) {
		this.application.once("stop", (context) -> {
			context.stop();
			return NotebookApplication.decline();
		});
		this.hub.call(id, new Add("first")).join();
		assertDeclined(this.hub.call(id, new Notebook.Inspect("stop")));
		assertThat(view(id).entries()).containsExactly("first");
	}

	@ParameterizedTest
	@ValueSource(strings = { "stored", "replicated", "copied" })
	void durableMessageIsNotSentIfTheStateIsTooLarge(String id) {
		String large = "x".repeat(17 << 20);
		this.application.once(large, (context) -> {
			this.hub.send("stored-recipient", new Add("sent"), SendOptions.durable());
			return "done";
		});
		assertThatException().isThrownBy(this.hub.call(id, new Add(large))::join);
		assertThat(view("stored-recipient").entries()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "stored", "replicated", "copied" })
	void durableMessageWhoseHandlerMakesTheStateTooLargeSendsNoMessage(String id) {
		this.hub.call(id, new Add("x".repeat((16 << 20) - 400_000))).join();
		String excess = "y".repeat(800_000);
		this.application.once(excess, (context) -> {
			this.hub.send("stored-recipient", new Add("sent"), SendOptions.durable());
			return "done";
		});
		this.hub.send(id, new Add(excess), SendOptions.durable()).join();
		assertThat(view("stored-recipient").entries()).isEmpty();
	}

	@Test
	void attributeHasNoEffectOnABackgroundProcess() {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		new AnnotatedBeanDefinitionReader(beans).register(Loop.class);
		assertThat(HubProcessScanner.scan(beans, Map.of("hub", Durability.STORE), "hub").get("hub").types().values())
			.singleElement()
			.satisfies((type) -> assertThat(type.states().atomic()).isFalse());
	}

	private Object changeAllAndFail(ProcessContext context) throws IOException {
		changeAll(context);
		return NotebookApplication.decline();
	}

	private void changeAll(ProcessContext context) {
		context.cancelReminder("earlier");
		context.remind("trace", Duration.ofDays(1), new Add("reminded"));
		this.hub.send("plain", new Add("sent"));
		// In other processes, a call releases the messages that were sent before it
		this.hub.client(Notebook.class, "plain").view();
		this.hub.send("plain", new Add("sent durably"), SendOptions.durable());
		if (context.type().equals("stored")) {
			context.request("plain", new Add("requested"));
		}
	}

	private static void assertDeclined(CompletableFuture<?> reply) {
		assertThatException().isThrownBy(reply::join).withMessageContaining("Declined");
	}

	private View view(String id) {
		this.tester.awaitQuiet();
		return this.hub.client(Notebook.class, id).view();
	}

	@HubProcess(atomic = true)
	abstract static class Loop implements HubRunnable {

	}

}
