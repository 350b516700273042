/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.retry;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.MDC;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.UnknownProcessTypeException;
import io.processhub.process.RequestOptions;
import io.processhub.retry.Notebook.Add;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for the ids, keys and names that can come from the clients of an application.
 */
@ProcessHubTest(properties = "processhub.messages.keep-keys=5m")
@ExtendWith(OutputCaptureExtension.class)
class UntrustedTextTests {

	private static final String LONGEST = "k".repeat(4096);

	private static final String TOO_LONG = LONGEST + "k";

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private NotebookApplication application;

	@Test
	void longestIdempotencyKeyDeduplicatesCalls() throws IOException {
		Notebook keyed = this.hub.reference("stored").withIdempotencyKey(LONGEST).as(Notebook.class);
		keyed.add("a");
		assertThat(keyed.add("a")).containsExactly("a");
	}

	@Test
	void longerKeysAndNamesAreRefusedWithTheLimit() {
		assertTooLong(() -> this.hub.reference("stored").withIdempotencyKey(TOO_LONG));
		assertTooLong(() -> RequestOptions.named(TOO_LONG));
		assertTooLong(() -> this.hub.ensure(TOO_LONG, List.of()));
		assertTooLong(() -> this.hub.tasks(TOO_LONG));
		this.application.once("a", (context) -> {
			context.remind(LONGEST, Duration.ofDays(1), new Add("later"));
			assertTooLong(() -> context.remind(TOO_LONG, Duration.ofDays(1), new Add("later")));
			return null;
		});
		this.hub.call("stored", new Add("a")).join();
		assertThat(this.hub.client(Notebook.class, "stored").view().reminders()).containsExactly(LONGEST);
	}

	@Test
	void exceptionDoesNotRepeatOversizedInput() {
		ProcessSpec spec = ProcessSpec.of("a", "k".repeat(1 << 20));
		assertThatExceptionOfType(UnknownProcessTypeException.class).isThrownBy(() -> this.hub.start(spec))
			.withMessageContainingAll("There is no process type 'kkk", "Available types")
			.satisfies((ex) -> assertThat(ex.getMessage()).hasSizeLessThan(1000));
	}

	@Test
	void idWithLineBreakIsUsableAndIsEscapedInTheLog(CapturedOutput output) throws IOException {
		String id = "stored\r\nFORGED";
		this.application.once("context", (context) -> MDC.get("processId"));
		assertThat(this.hub.call(id, new Add("context"), String.class).join()).isEqualTo("stored\\r\\nFORGED");
		this.application.once("one-way", (context) -> NotebookApplication.decline());
		this.hub.send(id, new Add("one-way"));
		this.application.once("durable", (context) -> NotebookApplication.decline());
		this.hub.send(id, new Add("durable"), SendOptions.durable()).join();
		this.hub.send("missing\nFORGED", new Add("lost"));
		this.tester.awaitQuiet();
		assertThat(this.hub.client(Notebook.class, id).add("last")).startsWith("context").endsWith("last");
		assertThat(output).contains("stored\\r\\nFORGED").doesNotContain("\nFORGED");
	}

	@Test
	void exceptionEscapesTheIdInItsMessageOnly() {
		assertThatExceptionOfType(ProcessNotFoundException.class)
			.isThrownBy(() -> this.hub.client(Notebook.class, "missing\nFORGED").view())
			.withMessageContaining("'missing\\nFORGED'")
			.withMessageNotContaining("\n")
			.satisfies((ex) -> assertThat(ex.getProcessId()).isEqualTo("missing\nFORGED"));
	}

	private static void assertTooLong(Runnable operation) {
		assertThatIllegalArgumentException().isThrownBy(operation::run)
			.withMessageEndingWith("must not be longer than 4096 characters, but has 4097");
	}

}
