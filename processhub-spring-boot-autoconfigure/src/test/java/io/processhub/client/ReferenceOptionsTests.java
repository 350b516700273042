/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;

import io.processhub.CallTimeoutException;
import io.processhub.HubNotRunningException;
import io.processhub.MessageHandlerException;
import io.processhub.MessageSerializationException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessReference;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.annotation.ErrorPolicy;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestHubNode;
import io.processhub.test.slice.SliceApplication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for the options of a {@link ProcessReference}, with the caller and the process on
 * different nodes.
 */
@Tag("integration")
@ProcessHubTest
@ContextConfiguration(classes = SliceApplication.class)
@Import(ReferenceOptionsTests.JournalProcess.class)
class ReferenceOptionsTests {

	private static final ProcessSpec SPEC = ProcessSpec.of("journal", "journal");

	private static final Duration MINUTE = Duration.ofMinutes(1);

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private ManualTime time;

	private TestHubNode second;

	@BeforeEach
	void runProcessesOnAnotherNode() {
		this.second = this.tester.startNode("second");
		this.hub.drain().join();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void specTimeoutAndOneWayCombine(boolean fromStartResult) {
		ProcessReference reference = stoppedReference(fromStartResult);
		Journal journal = reference.oneWay().withTimeout(MINUTE).withSpec(SPEC).as(Journal.class);
		journal.add("a");
		this.tester.awaitQuiet();
		assertThat(this.second.process("journal", JournalProcess.class).entries()).containsExactly("a");
		assertTimesOutAfterAMinute(journal.never());
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void callsAndPlainMessagesUseTheOptions(boolean fromStartResult) {
		ProcessReference reference = stoppedReference(fromStartResult).withSpec(SPEC).withTimeout(MINUTE);
		assertThat(reference.call("a", int.class).join()).isEqualTo(1);
		this.hub.stop("journal").join().orThrow();
		reference.send("b");
		this.tester.awaitQuiet();
		assertThat(this.hub.client(Journal.class, "journal").entries()).containsExactly("b");
		assertTimesOutAfterAMinute(reference.call(new Hang()));
	}

	@Test
	void onlyVoidMethodsOfAOneWayClientDoNotWait() {
		ProcessReference reference = start();
		assertThatIllegalArgumentException().isThrownBy(() -> reference.as(Journal.class).add(""));
		Journal journal = reference.oneWay().as(Journal.class);
		journal.add("");
		assertThatExceptionOfType(IndexOutOfBoundsException.class).isThrownBy(() -> journal.entry(1));
	}

	@Test
	void optionsLeaveTheOriginalReferenceUnchanged() {
		ProcessReference reference = this.hub.reference("journal");
		assertThat(List.of(reference, reference.withSpec(SPEC), reference.withTimeout(MINUTE), reference.oneWay(),
				reference.durable()))
			.doesNotHaveDuplicates();
		assertThat(reference.call("a")).failsWithin(Duration.ofSeconds(10))
			.withThrowableThat()
			.withCauseInstanceOf(ProcessNotFoundException.class);
		assertThat(start()).isEqualTo(reference).hasSameHashCodeAs(reference);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void durableMessagesWaitForTheirProcess(boolean fromStartResult) {
		ProcessReference durable = stoppedReference(fromStartResult).durable();
		durable.as(Journal.class).add("a");
		durable.oneWay().as(Journal.class).add("b");
		durable.send("c");
		ProcessReference once = durable.durable(SendOptions.durable().key("d"));
		once.send("d");
		once.send("d");
		Journal journal = start().as(Journal.class);
		this.time.advance(MINUTE);
		assertThat(journal.entries()).containsExactly("a", "b", "c", "d");
	}

	@Test
	void processSendsADurableMessageToItselfWithItsState() {
		Journal journal = start().as(Journal.class);
		journal.addLater("a");
		assertThat(journal.entries()).isEmpty();
		this.second.kill();
		this.time.advance(MINUTE.multipliedBy(2));
		assertThat(journal.entries()).containsExactly("a");
	}

	@Test
	void durableReferenceOfAStoppedNodeFails() {
		ProcessReference durable = this.second.operations().start(SPEC).join().reference().durable();
		this.second.stop();
		assertThatExceptionOfType(HubNotRunningException.class).isThrownBy(() -> durable.send("a"));
	}

	@Test
	void referenceCanBeCreatedWhileTheHubIsNotRunning() {
		this.second.stop();
		ProcessReference reference = this.second.operations().reference("journal").oneWay();
		Journal journal = reference.as(Journal.class);
		assertThatExceptionOfType(HubNotRunningException.class).isThrownBy(() -> journal.add("a"));
		assertThat(reference.call("a")).failsWithin(Duration.ZERO)
			.withThrowableThat()
			.withCauseInstanceOf(HubNotRunningException.class);
	}

	@Test
	void optionsAreSentToAnotherNode() {
		Journal journal = start().as(Journal.class);
		ProcessReference other = this.hub.reference("other")
			.withSpec(SPEC.withId("other"))
			.withTimeout(MINUTE)
			.oneWay();
		assertThat(journal.echo(other)).isEqualTo(other).isNotSameAs(other);
		Journal client = (Journal) journal.echo(other.as(Journal.class));
		client.add("");
		client.add("a");
		this.tester.awaitQuiet();
		assertThat(client.entries()).containsExactly("a");
	}

	@Test
	void durableReferenceIsNotSentToAnotherNode() {
		Journal journal = start().as(Journal.class);
		assertThatExceptionOfType(MessageSerializationException.class)
			.isThrownBy(() -> journal.echo(this.hub.reference("other").durable()))
			.withMessageContaining("durable");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void referenceIsNotStored(boolean fromStartResult) {
		Forward message = new Forward(stoppedReference(fromStartResult).oneWay());
		assertThatExceptionOfType(MessageSerializationException.class)
			.isThrownBy(() -> this.hub.reference("other").durable().send(message));
	}

	@Test
	void durableReferenceHasNoTimeoutAndNoSpec() {
		ProcessReference reference = this.hub.reference("journal");
		assertThatIllegalStateException().isThrownBy(() -> reference.durable().withTimeout(MINUTE))
			.withMessageContaining("cannot be durable and have a timeout");
		assertThatIllegalStateException().isThrownBy(() -> reference.withTimeout(MINUTE).durable())
			.withMessageContaining("cannot be durable and have a timeout");
		assertThatIllegalStateException().isThrownBy(() -> reference.durable().withSpec(SPEC))
			.withMessageContaining("onDemand");
		assertThatIllegalStateException().isThrownBy(() -> reference.withSpec(SPEC).durable())
			.withMessageContaining("onDemand");
	}

	@Test
	void durableReferenceCannotBeCalled() {
		ProcessReference durable = start().durable();
		assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(() -> durable.call("a"))
			.withMessageContaining("no reply");
		assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(durable.as(Journal.class)::entries)
			.withMessageContaining("no reply");
	}

	@Test
	void replicaHasNoSpecAndIsNotDurable() {
		ReferenceTarget target = ((DefaultProcessReference) start()).target();
		ProcessReference replica = new DefaultProcessReference(
				target.withAddress(new ProcessAddress("journal", 1, null, null)));
		assertThatIllegalStateException().isThrownBy(replica::durable).withMessageContaining("replica");
		assertThatIllegalStateException().isThrownBy(() -> replica.withSpec(SPEC)).withMessageContaining("replica");
	}

	@Test
	void invalidOptionsAreRejected() {
		ProcessReference reference = this.hub.reference("other");
		assertThatIllegalArgumentException().isThrownBy(() -> reference.withSpec(SPEC))
			.withMessageContainingAll("'other'", "'journal'");
		assertThatIllegalArgumentException().isThrownBy(() -> reference.withTimeout(Duration.ZERO));
	}

	@Test
	void typedCallChecksTheReply() {
		assertThat(this.hub.call(SPEC, "a", Integer.class).join()).isEqualTo(1);
		assertThat(this.hub.call("journal", "b", int.class).join()).isEqualTo(2);
		assertThat(this.hub.call("journal", "c", String.class)).failsWithin(Duration.ofSeconds(10))
			.withThrowableThat()
			.withCauseInstanceOf(MessageHandlerException.class);
	}

	private ProcessReference start() {
		return this.hub.start(SPEC).join().orThrow().reference();
	}

	/**
	 * Return a reference to a process that does not exist. The template and the engine
	 * create references with different targets.
	 */
	private ProcessReference stoppedReference(boolean fromStartResult) {
		ProcessReference started = start();
		this.hub.stop("journal").join().orThrow();
		return fromStartResult ? started : this.hub.reference("journal");
	}

	private void assertTimesOutAfterAMinute(CompletableFuture<?> call) {
		this.time.advance(Duration.ofSeconds(50));
		assertThat(call).isNotDone();
		this.time.advance(Duration.ofSeconds(20));
		assertThat(call).failsWithin(Duration.ofSeconds(10))
			.withThrowableThat()
			.withCauseInstanceOf(CallTimeoutException.class);
	}

	record Forward(ProcessReference target) {

	}

	record Hang() {

	}

	interface Journal {

		void add(String entry);

		void addLater(String entry);

		List<String> entries();

		String entry(int index);

		Object echo(Object value);

		CompletableFuture<String> never();

	}

	@HubProcess(value = "journal", durable = Durability.STORE, onError = ErrorPolicy.CONTINUE, shutdownTimeout = "1s")
	static class JournalProcess implements Journal {

		@ProcessState
		private final List<String> entries = new ArrayList<>();

		private final ProcessContext context;

		JournalProcess(ProcessContext context) {
			this.context = context;
		}

		@OnMessage
		int append(String entry) {
			add(entry);
			return this.entries.size();
		}

		@OnMessage
		CompletableFuture<String> hang(Hang hang) {
			return never();
		}

		@Override
		public void add(String entry) {
			if (entry.isEmpty()) {
				throw new IllegalArgumentException("The entry is empty");
			}
			this.entries.add(entry);
		}

		@Override
		public void addLater(String entry) {
			this.context.self().durable(SendOptions.durable().after(MINUTE)).send(entry);
		}

		@Override
		public List<String> entries() {
			return List.copyOf(this.entries);
		}

		@Override
		public String entry(int index) {
			return this.entries.get(index);
		}

		@Override
		public Object echo(Object value) {
			return value;
		}

		@Override
		public CompletableFuture<String> never() {
			return new CompletableFuture<>();
		}

	}

}
