/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.durable;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Import;
import org.springframework.util.Assert;

import io.processhub.InvalidProcessException;
import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageSerializationException;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.RestartPolicy;
import io.processhub.SendOptions;
import io.processhub.StoredPage;
import io.processhub.StoredProcessInfo;
import io.processhub.StoredQuery;
import io.processhub.durable.Journal.Entry;
import io.processhub.durable.Journal.Script;
import io.processhub.process.When;
import io.processhub.store.ProcessStore;
import io.processhub.test.InMemoryProcessStore;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Durable messages with the store of tests, in manual time.
 */
@ProcessHubTest(
		properties = { "processhub.messages.retry.max-attempts=3", "processhub.messages.retry.initial-delay=10s",
				"processhub.messages.keep-keys=5m", "processhub.messages.propagate=tenant" })
class DurableMessageTests {

	private static final SendOptions DURABLE = SendOptions.durable();

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private ManualTime time;

	@Autowired
	private Script script;

	@Test
	void commitsWakeProcessesOnAllNodesAndKeepTheOrder() {
		this.tester.startNode("second");
		List<String> sent = IntStream.range(0, 150).mapToObj(String::valueOf).toList();
		List<String> ids = IntStream.range(0, 10).mapToObj((i) -> ((i % 2 == 0) ? "stored-" : "copied-") + i).toList();
		sent.forEach((entry) -> ids.forEach((id) -> this.hub.send(id, entry, DURABLE)));
		assertThat(ids).allSatisfy((id) -> assertThat(entries(id)).isEqualTo(sent));
		assertThat(list(MessageStatus.WAITING)).isEmpty();
	}

	@Test
	void delayedReplacementsAreDebounced() {
		SendOptions debounced = DURABLE.key("edit").after(Duration.ofSeconds(10)).replacing();
		for (int pause : new int[] { 6, 7, 12, 13 }) {
			this.hub.send("stored-1", "before " + pause, debounced).join();
			this.time.advance(Duration.ofSeconds(pause));
		}
		assertThat(entries("stored-1")).containsExactly("before 12", "before 13");
		assertThatIllegalArgumentException().isThrownBy(() -> this.hub.send("stored-1", "a", DURABLE.replacing()))
			.withMessageContaining("needs a key");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void duplicateOfAnotherTypeIsReported(CapturedOutput output) {
		this.hub.send("stored-1", "a", DURABLE.key("shared"));
		this.hub.send("stored-1", new Entry("b"), DURABLE.key("shared")).join();
		assertThat(output).contains("its key 'shared' belongs to the message String");
	}

	@Test
	void senderKeepsTheTypesOfArguments() {
		Journal journal = this.hub.sender(Journal.class, "stored-1", DURABLE);
		journal.noteAll(List.of(new Entry("a")), 2, Instant.EPOCH);
		journal.noteAll(List.of(new Entry("b")), 1, null);
		assertThat(entries("stored-1")).containsExactly("aa 1970-01-01T00:00:00Z", "b null");
		assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(journal::entries)
			.withMessageContaining("through a client");
		assertThatExceptionOfType(MessageSerializationException.class).isThrownBy(() -> journal.noteAny(new Entry("c")))
			.withMessageContaining("java.lang.Object");
	}

	@Test
	void whatCouldNotBeReadIsRefusedAtTheCall() {
		assertThatExceptionOfType(MessageSerializationException.class)
			.isThrownBy(() -> this.hub.send("stored-1", List.of(new Entry("a")), DURABLE))
			.withMessageContaining("Put it into a record");
		assertThatExceptionOfType(MessageSerializationException.class)
			.isThrownBy(() -> this.hub.send("stored-1", "x".repeat(1 << 20), DURABLE))
			.withMessageContaining("the limit is");
		assertThatExceptionOfType(InvalidProcessException.class)
			.isThrownBy(() -> this.hub.send("stored-\0", "a", DURABLE));
	}

	@Test
	void queriesThatNoDatabaseCouldAnswerAreRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> StoredQuery.all().withIdPrefix("\0"));
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.hub.messages(MessageQuery.of(MessageStatus.FAILED).after("9".repeat(19) + ":a")))
			.withMessageContaining("'cursor'");
	}

	@Test
	void delayedMessagesWakeAProcessThatSleeps() {
		this.hub.send("stored-1", "after", DURABLE.after(Duration.ofMinutes(4)));
		this.hub.send("stored-1", "at", DURABLE.at(this.time.clock().instant().plusSeconds(200)));
		this.hub.send("stored-1", "never", DURABLE.at(Instant.MAX));
		this.hub.send("stored-1", "past", DURABLE.at(Instant.MIN));
		this.time.advance(Duration.ofMinutes(3));
		assertThat(this.hub.storedState("stored-1").join()).contains("{\"entries\":[\"past\"]}");
		assertThat(this.hub.contains("stored-1")).isFalse();
		this.time.advance(Duration.ofMinutes(1));
		assertThat(entries("stored-1")).containsExactly("past", "at", "after");
	}

	@ParameterizedTest
	@ValueSource(strings = { "stored-1", "copied-1" })
	void keyMakesMessagesTheSameForAWhile(String id) {
		for (String entry : List.of("first", "same", "new")) {
			this.hub.send(id, entry, DURABLE.key("k"));
			this.time.advance(Duration.ofMinutes(3));
		}
		assertThat(entries(id)).containsExactly("first", "new");
	}

	@Test
	void exceptionTakesBackStateAndMessagesWhileOthersGoOn() {
		AtomicInteger attempts = new AtomicInteger();
		this.script.on("flaky", (context) -> {
			this.hub.send("stored-2", "attempt " + attempts.incrementAndGet(), DURABLE);
			Assert.state(attempts.get() == 3, "Not yet");
		});
		Stream.of("a", "b", "flaky", "c", "d").forEach((entry) -> this.hub.send("stored-1", entry, DURABLE));
		this.time.advance(Duration.ofSeconds(25));
		assertThat(attempts).hasValue(2);
		assertThat(entries("stored-1")).containsExactly("a", "b", "c", "d");
		this.time.advance(Duration.ofSeconds(10));
		assertThat(entries("stored-1")).containsExactly("a", "b", "c", "d", "flaky");
		assertThat(entries("stored-2")).containsExactly("attempt 3");
	}

	@Test
	void failedMessagesAreListedRepeatedAndDropped() {
		this.script.failOn("poison", 3);
		this.hub.send("stored-1", "poison", DURABLE);
		this.hub.send("stored-1", UUID.randomUUID(), DURABLE);
		this.time.advance(Duration.ofMinutes(5));
		List<MessageInfo> failed = list(MessageStatus.FAILED);
		assertThat(failed).extracting(MessageInfo::name, MessageInfo::attempts)
			.containsExactly(tuple("String", 3), tuple("UUID", 3));
		assertThat(failed.get(0).error()).contains("IllegalStateException: Not now");
		assertThat(failed.get(1).error()).contains("no @OnMessage method");
		assertThat(this.hub.repeatMessage(failed.get(0).id()).join()).isTrue();
		assertThat(this.hub.dropMessage(failed.get(1).id()).join()).isTrue();
		assertThat(entries("stored-1")).containsExactly("poison");
		assertThat(list(MessageStatus.FAILED)).isEmpty();
	}

	@ParameterizedTest
	@EnumSource(RestartPolicy.class)
	void manyFailuresDoNotEndTheProcess(RestartPolicy policy) {
		this.hub.start(ProcessSpec.of("ledger", "stored").withRestart(policy)).join().orThrow();
		this.script.failOn("outage", 300);
		IntStream.range(0, 300).forEach((i) -> this.hub.send("ledger", "outage", DURABLE));
		this.hub.send("ledger", "healthy", DURABLE);
		this.time.advance(Duration.ofSeconds(9));
		assertThat(this.hub.storedState("ledger").join().orElse("")).contains("healthy");
		this.time.advance(Duration.ofSeconds(30));
		assertThat(entries("ledger")).hasSize(301);
	}

	@Test
	void messagesForAProcessThatNobodyStartsAreStuck() {
		Stream.of("b", "a", "b", "b", "c").forEach((id) -> this.hub.send(id, "hello", DURABLE));
		this.time.advance(Duration.ofSeconds(5));
		assertThat(list(MessageStatus.STUCK)).extracting(MessageInfo::processId)
			.containsExactly("a", "b", "b", "b", "c");
		assertThat(this.hub.messages(MessageQuery.of(MessageStatus.STUCK).withProcessId("b")).join().items())
			.hasSize(3);
		assertThat(list(MessageStatus.WAITING)).isEmpty();
		this.hub.start(ProcessSpec.of("b", "stored")).join().orThrow();
		this.time.advance(Duration.ofSeconds(1));
		assertThat(entries("b")).hasSize(3);
	}

	@Test
	void handlerSeesKeyAndContextAtEachAttempt() {
		List<String> seen = new CopyOnWriteArrayList<>();
		this.script.on("look", (context) -> {
			seen.add(context.messageKey().orElse("none") + " " + MDC.get("tenant"));
			Assert.state(seen.size() > 1, "Once more");
		});
		MDC.put("tenant", "acme");
		this.hub.send("copied-1", "look", DURABLE);
		MDC.remove("tenant");
		this.time.advance(Duration.ofSeconds(12));
		this.hub.send("copied-1", "look", DURABLE.key("k"));
		this.tester.awaitQuiet();
		this.hub.call("copied-1", "look").join();
		assertThat(seen.get(0)).matches("#\\d+-\\p{XDigit}+ acme");
		assertThat(seen).containsExactly(seen.get(0), seen.get(0), "k null", "none null");
	}

	@Test
	void messageThatGetsTheIdOfALostOneHasAnotherKey(@Autowired ProcessStore store) {
		List<String> keys = new CopyOnWriteArrayList<>();
		this.script.on("look", (context) -> keys.add(context.messageKey().orElseThrow()));
		Runnable restore = ((InMemoryProcessStore) store).backUp(this.hub.hubId());
		for (int i = 0; i < 2; i++) {
			this.hub.send("copied-1", "look", DURABLE).join();
			this.time.advance(Duration.ofSeconds(5));
			restore.run();
		}
		assertThat(keys).hasSize(2).doesNotHaveDuplicates();
		assertThat(keys.get(1)).startsWith(keys.get(0).split("-")[0] + "-");
	}

	@Test
	void readOnlyHandlersAndLastHandlersSendToo() {
		this.script.on("tell", (context) -> this.hub.sender(Journal.class, "stored-2", DURABLE).note("told"));
		this.script.on("end", (context) -> {
			this.hub.send("stored-2", "goodbye", DURABLE);
			context.stop();
		});
		this.hub.call("stored-1", new Entry("tell")).join();
		this.hub.send("stored-1", new Entry("tell"), DURABLE);
		this.hub.send("stored-1", "end", DURABLE);
		this.time.advance(Duration.ofSeconds(3));
		assertThat(entries("stored-2")).containsExactly("told", "told", "goodbye");
	}

	@Test
	void handlerThatWaitsForItsOwnCommitIsTold() {
		this.script.on("wait", (context) -> this.hub.send("stored-2", "a", DURABLE).join());
		assertThatException().isThrownBy(() -> this.hub.client(Journal.class, "stored-1").note("wait"))
			.withMessageContaining("ignore the result of 'send'");
	}

	@Test
	void storedProcessesAreListedAwakeOrAsleep() {
		Instant due = this.time.clock().instant().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.MILLIS);
		this.script.on("remind", (context) -> context.remind("later", When.at(due), "reminded"));
		this.hub.start(ProcessSpec.of("tagged", "stored").withTag("gold")).join().orThrow();
		Stream.of("stored-1", "stored-2", "tagged", "copied-1").forEach((id) -> this.hub.call(id, "remind").join());
		this.time.advance(Duration.ofMinutes(3));
		StoredQuery query = StoredQuery.all().withType("stored").withLimit(2);
		StoredPage<StoredProcessInfo> first = this.hub.stored(query).join();
		StoredPage<StoredProcessInfo> last = this.hub.stored(query.after(first.next())).join();
		assertThat(Stream.concat(first.items().stream(), last.items().stream()))
			.extracting(StoredProcessInfo::id, StoredProcessInfo::asleep, StoredProcessInfo::nextReminder)
			.containsExactly(tuple("stored-1", true, due), tuple("stored-2", true, due), tuple("tagged", false, due));
		assertThat(last.next()).isNull();
		assertThat(List.of(query.withTag("gold").withLimit(1), query.withAsleep(false), query.withIdPrefix("t")))
			.allSatisfy((each) -> assertThat(this.hub.stored(each).join()).isEqualTo(last));
		assertThat(this.hub.stored(query.withType("copied")).join().items()).isEmpty();
	}

	private List<String> entries(String id) {
		this.tester.awaitQuiet();
		return this.hub.client(Journal.class, id).entries();
	}

	private List<MessageInfo> list(MessageStatus status) {
		List<MessageInfo> all = new ArrayList<>();
		String cursor = null;
		do {
			StoredPage<MessageInfo> page = this.hub.messages(MessageQuery.of(status).withLimit(2).after(cursor)).join();
			all.addAll(page.items());
			cursor = page.next();
		}
		while (cursor != null);
		return all;
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@Import({ Script.class, Journal.Stored.class, Journal.Copied.class })
	static class Application {

	}

}
