/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.TestContext;

import io.processhub.MessageSerializationException;
import io.processhub.ProcessCallException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.ProcessUnavailableException;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for the checks that find values on one node which would fail between nodes.
 */
@ExtendWith(OutputCaptureExtension.class)
class SerializationChecksTests {

	private static final String WARNING = "works on one node, but fails between nodes";

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class, ProcessStoreAutoConfiguration.class,
				ProcessHubTestAutoConfiguration.class))
		.withPropertyValues("processhub.cluster.deserialization.allowed-packages=io.processhub.test")
		.withUserConfiguration(BoxProcess.class);

	private final ApplicationContextRunner verifying = this.runner
		.withPropertyValues("processhub-test.verify-serialization=true");

	private static Box box(ApplicationContext context) {
		return context.getBean(ProcessHubOperations.class).client(Box.class, ProcessSpec.of("box", "box"));
	}

	private static Job job() {
		return new Job(() -> {
		});
	}

	@Test
	void localCallPassesTheObjectAndWarnsOnce(CapturedOutput output) {
		this.runner.run((context) -> {
			Job job = job();
			for (int i = 0; i < 10; i++) {
				assertThat(box(context).echo(job)).isSameAs(job);
			}
			assertThat(output.getAll()).containsOnlyOnce(WARNING).contains("argument of type " + Job.class.getName());
		});
	}

	@Test
	void replyOfANewClassIsCheckedAfterTheSamples(CapturedOutput output) {
		this.runner.run((context) -> {
			Box box = box(context);
			for (int i = 0; i < 5; i++) {
				box.create(false);
			}
			assertThat(output).doesNotContain(WARNING);
			assertThat(box.create(true)).isInstanceOf(Job.class);
			assertThat(output).contains("reply of type " + Job.class.getName());
		});
	}

	@Test
	void laterContentOfAKnownClassIsSampled(CapturedOutput output) {
		this.runner.run((context) -> {
			Box box = box(context);
			box.echo(List.of("fine"));
			box.echo(List.of(job()));
			assertThat(output.getAll()).containsOnlyOnce(WARNING);
		});
	}

	@Test
	void exceptionThatOtherNodesCannotReadIsReportedOnce(CapturedOutput output) {
		this.runner.run((context) -> {
			assertThatIllegalStateException().isThrownBy(() -> box(context).fail(false));
			for (int i = 0; i < 2; i++) {
				assertThatExceptionOfType(UnsendableException.class).isThrownBy(() -> box(context).fail(true));
			}
			assertThat(output.getAll()).containsOnlyOnce("callers on other nodes get a ProcessCallException")
				.contains("the exception " + UnsendableException.class.getName());
		});
	}

	@Test
	void fieldsThatAreNeverCopiedAreSampled(CapturedOutput output) {
		this.runner.run((context) -> {
			box(context).spoil();
			assertThat(output).contains("process 'box': its state cannot be copied");
			assertThat(context.getBean(ProcessHubOperations.class).stateProblems().reasons()).containsOnlyKeys("box");
		});
	}

	@Test
	void processWhoseInitialStateCannotBeCopiedStartsWithAWarning(CapturedOutput output) {
		this.runner.withUserConfiguration(RingProcess.class).run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			hub.start(ProcessSpec.of("ring", "ring")).join().orThrow();
			assertThat(output).contains("process 'ring': its state cannot be copied");
			assertThat(hub.stateProblems().reasons()).containsOnlyKeys("ring");
		});
	}

	@Test
	void verifiedCallPassesCopies() {
		this.verifying.run((context) -> {
			List<String> list = new ArrayList<>(List.of("a"));
			assertThat(box(context).echo(list)).isEqualTo(list).isNotSameAs(list);
			box(context).clear(list);
			assertThat(list).containsExactly("a");
			assertThatIllegalStateException().isThrownBy(() -> box(context).fail(false));
			context.getBean(SerializationFailures.class).verify();
		});
	}

	@Test
	void verifiedCallFailsAsBetweenNodes() {
		this.verifying.run((context) -> {
			Box box = box(context);
			assertThatExceptionOfType(MessageSerializationException.class).isThrownBy(() -> box.clear(List.of(job())));
			assertThatExceptionOfType(MessageSerializationException.class).isThrownBy(() -> box.create(true));
			assertThatExceptionOfType(ProcessCallException.class).isThrownBy(() -> box.fail(true));
			context.getBean(SerializationFailures.class).verify();
		});
	}

	@Test
	void verifiedStateFailsTheCall() {
		this.verifying.run((context) -> assertThatExceptionOfType(MessageSerializationException.class)
			.isThrownBy(box(context)::spoil)
			.withMessageContaining("process 'box': its state cannot be copied"));
	}

	@Test
	void verifiedStateThatMustBeSavedFailsTheCallAsInProduction() {
		this.verifying.withUserConfiguration(StoredBoxProcess.class).run((context) -> {
			Box box = context.getBean(ProcessHubOperations.class)
				.client(Box.class, ProcessSpec.of("box", "stored-box"));
			assertThatExceptionOfType(ProcessUnavailableException.class).isThrownBy(box::spoil)
				.withMessageContaining("'link.next'");
			assertThatExceptionOfType(AssertionError.class)
				.isThrownBy(context.getBean(SerializationFailures.class)::verify);
		});
	}

	@Test
	void atomicHandlerThatSpoilsTheStateIsRolledBack() {
		this.verifying.withUserConfiguration(AtomicBoxProcess.class).run((context) -> {
			Box box = context.getBean(ProcessHubOperations.class)
				.client(Box.class, ProcessSpec.of("box", "atomic-box"));
			assertThatExceptionOfType(MessageSerializationException.class).isThrownBy(box::spoil)
				.withMessageContainingAll("process 'box': its state cannot be copied", "'link.next'");
			assertThat(box.echo("intact")).isEqualTo("intact");
			assertThatExceptionOfType(AssertionError.class)
				.isThrownBy(context.getBean(SerializationFailures.class)::verify);
		});
	}

	@Test
	void verifiedStateFailsTheTestAfterAMessageWithoutCaller() {
		this.verifying.run((context) -> {
			box(context).echo("start");
			context.getBean(ProcessHubOperations.class).reference("box").oneWay().as(Box.class).spoil();
			TestContext test = mock(TestContext.class);
			given(test.hasApplicationContext()).willReturn(true);
			given(test.getApplicationContext()).willReturn(context);
			ProcessHubTestExecutionListener listener = new ProcessHubTestExecutionListener();
			assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> listener.afterTestMethod(test))
				.withMessageContaining("process 'box': its state cannot be copied");
			listener.afterTestMethod(test);
		});
	}

	interface Box {

		Object echo(Object value);

		void clear(List<?> list);

		Object create(boolean job);

		void fail(boolean unsendable);

		void spoil();

	}

	record Job(Runnable task) {
	}

	static final class Link {

		@Nullable Link next;

	}

	static final class UnsendableException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		private void writeObject(ObjectOutputStream stream) throws IOException {
			throw new IOException("Never writable");
		}

	}

	@HubProcess(value = "ring", durable = Durability.PERIODIC)
	static class RingProcess {

		@ProcessState
		private Link link = new Link();

		RingProcess() {
			this.link.next = this.link;
		}

	}

	@HubProcess(value = "atomic-box", durable = Durability.NONE)
	static class AtomicBoxProcess extends BoxProcess {

	}

	@HubProcess(value = "stored-box", durable = Durability.STORE)
	static class StoredBoxProcess extends BoxProcess {

	}

	@HubProcess(value = "box", durable = Durability.NONE, atomic = false)
	static class BoxProcess implements Box {

		@ProcessState
		private Link link = new Link();

		@Override
		public Object echo(Object value) {
			return value;
		}

		@Override
		public void clear(List<?> list) {
			list.clear();
		}

		@Override
		public Object create(boolean job) {
			return job ? job() : List.of();
		}

		@Override
		public void fail(boolean unsendable) {
			throw unsendable ? new UnsendableException() : new IllegalStateException("Told to fail");
		}

		@Override
		public void spoil() {
			this.link.next = this.link;
		}

	}

}
