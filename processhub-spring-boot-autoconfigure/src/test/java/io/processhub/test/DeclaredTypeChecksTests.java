/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.process.HandoverAware;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an application starts with one warning for each declared type that can never
 * work, from the codec that would serialize it.
 */
@ExtendWith(OutputCaptureExtension.class)
class DeclaredTypeChecksTests {

	private static final String THREAD = "'thread' (java.lang.Thread) is refused because";

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class, ProcessStoreAutoConfiguration.class,
				ProcessHubTestAutoConfiguration.class));

	@Test
	void messageAndReply(CapturedOutput output) {
		assertThat(refusals(HandlerProcess.class, output)).satisfiesExactly(
				(line) -> assertThat(line).contains("parameter 1 of HandlerProcess.hire cannot be sent", THREAD),
				(line) -> assertThat(line).contains("the reply of HandlerProcess.hire cannot be sent", "'[*].thread'"));
	}

	@Test
	void stateField(CapturedOutput output) {
		assertThat(refusals(FieldProcess.class, output)).singleElement()
			.asString()
			.contains("cannot be stored or moved", "'worker.thread' (java.lang.Thread)");
	}

	@Test
	void argumentAndStateThatAreSentBetweenNodes(CapturedOutput output) {
		assertThat(refusals(MovedProcess.class, output)).satisfiesExactly(
				(line) -> assertThat(line).contains("'moved': the argument cannot be sent", THREAD),
				(line) -> assertThat(line).contains("'moved': the state cannot be sent", THREAD));
	}

	@Test
	void argumentAndStateThatAreStored(CapturedOutput output) {
		assertThat(refusals(StoredProcess.class, output)).satisfiesExactly(
				(line) -> assertThat(line).contains("Settings cannot be stored", THREAD),
				(line) -> assertThat(line).contains("Worker cannot be stored", THREAD));
	}

	@Test
	void typesThatWorkAreNotReported(CapturedOutput output) {
		assertThat(refusals(SoundProcess.class, output)).isEmpty();
	}

	private List<String> refusals(Class<?> process, CapturedOutput output) {
		this.runner.withUserConfiguration(process).run((context) -> assertThat(context).hasNotFailed());
		return output.getAll().lines().filter((line) -> line.contains("is refused because")).toList();
	}

	record Worker(String name, Thread thread) {
	}

	record Settings(Thread thread) {
	}

	/**
	 * A state that can be sent between nodes, but not be stored.
	 */
	record Pending(Runnable task, Map<String, Object> details) {
	}

	abstract static class Handover<S> implements HandoverAware<S> {

		@Override
		public S handoverState() {
			return null;
		}

		@Override
		public void restoreState(S state) {
		}

	}

	@HubProcess("handler")
	static class HandlerProcess {

		@OnMessage
		List<Worker> hire(Worker worker) {
			return List.of(worker);
		}

	}

	@HubProcess("field")
	static class FieldProcess {

		@ProcessState
		private Worker worker;

	}

	@HubProcess(value = "moved", argumentType = Settings.class, durable = Durability.PERIODIC)
	static class MovedProcess extends Handover<Worker> {

	}

	@HubProcess(value = "stored", argumentType = Settings.class, durable = Durability.STORE)
	static class StoredProcess extends Handover<Worker> {

	}

	@HubProcess(value = "sound", durable = Durability.PERIODIC)
	static class SoundProcess extends Handover<Pending> {

	}

}
