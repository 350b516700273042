/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.retry;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import io.processhub.IdempotencyKeyMismatchException;
import io.processhub.MessageHandlerException;
import io.processhub.MessageSerializationException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessReference;
import io.processhub.ProcessUnavailableException;
import io.processhub.StopOptions;
import io.processhub.retry.Notebook.Add;
import io.processhub.retry.Notebook.View;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestHubNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link ProcessReference#withIdempotencyKey}.
 */
@ProcessHubTest(properties = "processhub.messages.keep-keys=5m")
class IdempotencyKeyTests {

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

	@Test
	void concurrentRepetitionsFromTwoNodesGetTheFirstReply() {
		List<ProcessHubOperations> nodes = List.of(this.hub, this.tester.startNode("second").operations());
		List<CompletableFuture<Integer>> replies = IntStream.range(0, 80)
			.mapToObj((i) -> nodes.get(i % 2)
				.reference("plain")
				.withIdempotencyKey("key-" + i / 4)
				.as(Notebook.class)
				.addReactively("entry-" + i / 4)
				.toFuture())
			.toList();
		this.tester.awaitQuiet();
		assertThat(replies).allMatch(CompletableFuture::isDone);
		assertThat(replies.stream().map(CompletableFuture::join))
			.isEqualTo(IntStream.range(0, 80).mapToObj((i) -> i / 4 + 1).toList());
		assertThat(view("plain").entries()).hasSize(20);
	}

	@Test
	void largeReplySurvivesFailoverAndPassivationUntilItsKeyExpires() throws IOException {
		TestHubNode second = this.tester.startNode("second");
		String entry = "x".repeat(10_000);
		view("plain");
		this.hub.move("plain", second.operations().localNode()).join();
		keyed("plain").add(entry);
		second.kill();
		assertThat(keyed("plain").add(entry)).containsExactly(entry);
		this.time.advance(Duration.ofMinutes(4));
		assertThat(this.hub.lookup("plain")).isEmpty();
		assertThat(keyed("plain").add(entry)).containsExactly(entry);
		this.time.advance(Duration.ofMinutes(2));
		assertThat(keyed("plain").add(entry)).containsExactly(entry, entry);
	}

	@Test
	void differentCallIsRefusedOnlyByTheSameProcess() throws IOException {
		keyed("plain").add("a");
		for (ProcessHubOperations node : List.of(this.hub, this.tester.startNode("second").operations())) {
			Notebook client = node.reference("plain")
				.withIdempotencyKey("key")
				.withTimeout(Duration.ofMinutes(1))
				.as(Notebook.class);
			assertThatExceptionOfType(IdempotencyKeyMismatchException.class).isThrownBy(() -> client.add("b"));
			assertThatExceptionOfType(IdempotencyKeyMismatchException.class).isThrownBy(() -> client.check("a"));
		}
		assertThat(view("plain").entries()).containsExactly("a");
		assertThat(keyed("plain-2").add("b")).containsExactly("b");
	}

	@Test
	void failureWithoutChangesDoesNotUseUpTheKey() throws IOException {
		this.application.once("a", (context) -> NotebookApplication.decline());
		assertThatIOException().isThrownBy(() -> keyed("stored").add("a"));
		assertThat(keyed("stored").add("b")).containsExactly("b");
		this.application.once("a", (context) -> NotebookApplication.decline());
		assertThatIOException().isThrownBy(() -> keyed("plain").check("a"));
		assertThat(keyed("plain").add("b")).containsExactly("b");
	}

	@Test
	void failureThatLeavesChangesIsTheReply() {
		this.application.once("a", (context) -> NotebookApplication.decline());
		this.application.once("b", (context) -> {
			this.hub.send("plain", new Add("sent"));
			return NotebookApplication.decline();
		});
		this.application.once("c", (context) -> {
			context.checkpoint();
			return NotebookApplication.decline();
		});
		for (int i = 0; i < 2; i++) {
			assertThatIOException().isThrownBy(() -> keyed("plain").add("a")).withMessage("Declined");
			assertThatIOException().isThrownBy(() -> keyed("plain-2").check("b")).withMessage("Declined");
			assertThatIOException().isThrownBy(() -> keyed("stored").add("c")).withMessage("Declined");
		}
		assertThat(view("plain").entries()).containsExactly("a", "sent");
		assertThat(view("stored").entries()).containsExactly("c");
	}

	@Test
	void lostCommitDoesNotUseUpTheKey() throws IOException {
		this.tester.killBeforeCommit("stored");
		assertThatExceptionOfType(ProcessUnavailableException.class).isThrownBy(() -> keyed("stored").add("a"));
		assertThat(keyed("stored").add("a")).containsExactly("a");
	}

	@Test
	void callThatIsLostAfterACheckpointIsNotHandledAgain() {
		this.application.once("a", (context) -> context.checkpoint().thenApply((done) -> "").join());
		this.tester.killBeforeCommit("stored");
		assertThatExceptionOfType(ProcessUnavailableException.class).isThrownBy(() -> keyed("stored").add("a"));
		assertThatExceptionOfType(MessageHandlerException.class).isThrownBy(() -> keyed("stored").add("a"))
			.withMessageContaining("has committed changes");
		assertThat(view("stored").entries()).containsExactly("a");
	}

	@Test
	void replyThatCannotBeStoredFailsTheHandler() {
		assertThatExceptionOfType(MessageSerializationException.class)
			.isThrownBy(() -> keyed("stored").add("x".repeat(1 << 20)))
			.withMessageContaining("the limit is");
		assertThat(view("stored").entries()).isEmpty();
	}

	@Test
	void replySurvivesAStopButNotAnErasure() throws IOException {
		keyed("plain").add("a");
		this.hub.stop("plain").join();
		assertThat(keyed("plain").add("a")).containsExactly("a");
		assertThat(view("plain").entries()).isEmpty();
		this.hub.stop(List.of("plain"), StopOptions.defaults().withErase(true)).join();
		assertThat(keyed("plain").add("b")).containsExactly("b");
	}

	@Test
	void misuseIsRefusedWithTheRemedy() {
		ProcessReference reference = this.hub.reference("plain").withIdempotencyKey("key");
		assertThatIllegalArgumentException().isThrownBy(() -> reference.withIdempotencyKey(" "));
		assertThatIllegalStateException().isThrownBy(reference::durable).withMessageContaining("durable().key(key)");
		assertThatIllegalStateException().isThrownBy(reference::oneWay).withMessageContaining("Make a call");
		assertThatException().isThrownBy(() -> reference.send(new Add("a"))).withMessageContaining("Make a call");
		assertThatException().isThrownBy(() -> keyed("plain").watch().blockLast())
			.withMessageContaining("without an idempotency key");
		assertThatException().isThrownBy(() -> this.hub.send("plain", reference))
			.withMessageContaining("it has an idempotency key");
		assertThatExceptionOfType(MessageHandlerException.class).isThrownBy(() -> keyed("replicated").add("a"))
			.withMessageContaining("durable = STORE");
	}

	private Notebook keyed(String id) {
		return this.hub.reference(id).withIdempotencyKey("key").as(Notebook.class);
	}

	private View view(String id) {
		this.tester.awaitQuiet();
		return this.hub.client(Notebook.class, id).view();
	}

}
