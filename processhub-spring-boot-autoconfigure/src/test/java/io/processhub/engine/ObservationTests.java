/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.tck.ObservationContextAssert;
import io.micrometer.observation.tck.TestObservationRegistry;
import io.micrometer.observation.tck.TestObservationRegistryAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.observation.HubObservations;
import io.processhub.process.ProcessContext;
import io.processhub.strategy.migration.HotSwap;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for what is observed of hubs.
 */
@ExtendWith(OutputCaptureExtension.class)
class ObservationTests {

	private static final String SEND = "processhub.message.send";

	private static final String HANDLE = "processhub.message.handle";

	private static final String OPERATION = "processhub.operation";

	private static final String HANDOVER = "processhub.handover";

	private final TestObservationRegistry registry = TestObservationRegistry.create();

	private final TestCluster cluster = new TestCluster();

	private Member first;

	@BeforeEach
	void join() {
		this.cluster.observations = new HubObservations(this.registry);
		this.first = this.cluster.join("first");
	}

	@AfterEach
	void observationsWereUsedAsTheyAreMeantTo(CapturedOutput output) {
		assertThat(output).doesNotContain("An observation failed");
		TestObservationRegistryAssert.assertThat(this.registry).doesNotHaveAnyRemainingCurrentObservation();
	}

	private void start(String id) {
		this.cluster.await(this.first.hub.start(ProcessSpec.of(id, TestCluster.TYPE)));
		this.registry.clear();
	}

	@Test
	void callIsObservedAtItsSenderAndAtItsHandler() {
		start("p");
		this.cluster.await(this.first.hub.call("p", "add"));
		single(SEND,
				(message) -> message.hasContextualNameEqualTo("call String")
					.hasLowCardinalityKeyValue("hub", "test")
					.hasLowCardinalityKeyValue("kind", "call")
					.hasLowCardinalityKeyValue("type", "counter")
					.hasLowCardinalityKeyValue("message.type", "String")
					.hasLowCardinalityKeyValue("outcome", "success")
					.hasHighCardinalityKeyValue("process.id", "p")
					.doesNotHaveError());
		single(HANDLE,
				(handler) -> handler.hasContextualNameEqualTo("handle String")
					.hasLowCardinalityKeyValue("hub", "test")
					.hasLowCardinalityKeyValue("kind", "call")
					.hasLowCardinalityKeyValue("type", "counter")
					.hasLowCardinalityKeyValue("message.type", "String")
					.hasLowCardinalityKeyValue("outcome", "success")
					.hasHighCardinalityKeyValue("process.id", "p")
					.doesNotHaveError());
	}

	@Test
	void messageWithoutAnswerIsObservedUntilItIsOnItsWay() {
		start("p");
		this.first.hub.send("p", "add");
		single(SEND, (message) -> message.hasLowCardinalityKeyValue("kind", "send")
			.hasLowCardinalityKeyValue("outcome", "success"));
		this.cluster.run();
		single(HANDLE, (handler) -> handler.hasLowCardinalityKeyValue("kind", "send"));
	}

	@Test
	void errorOfTheHandlerIsSeenAtBothEnds() {
		start("p");
		CompletableFuture<Object> answer = this.first.hub.call("p", "crash");
		this.cluster.run();
		assertThat(answer).isCompletedExceptionally();
		for (String name : List.of(SEND, HANDLE)) {
			single(name, (each) -> each.hasLowCardinalityKeyValue("outcome", "failure").hasError());
		}
	}

	@Test
	void callEndsWhenItsCallerGivesUp() {
		start("p");
		this.first.stuck = true;
		CompletableFuture<Object> answer = this.first.hub.call("p", "add");
		answer.completeExceptionally(new TimeoutException("Too long"));
		single(SEND, (message) -> message.hasLowCardinalityKeyValue("outcome", "failure").hasError());
		this.first.unstick();
		this.cluster.run();
		TestObservationRegistryAssert.assertThat(this.registry).hasNumberOfObservationsWithNameEqualTo(SEND, 1);
	}

	@Test
	void handlerIsTheCurrentObservationAndLastsUntilItsStageCompletes() {
		CompletableFuture<Object> later = new CompletableFuture<>();
		Observation[] current = new Observation[1];
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			Object handle(Object message) {
				current[0] = ObservationTests.this.registry.getCurrentObservation();
				return later;
			}

		};
		Member second = this.cluster.join("second");
		String id = this.cluster.idOn(second);
		start(id);
		CompletableFuture<Object> answer = this.first.hub.call(id, "add");
		this.cluster.run();
		assertThat(current[0].getContext().getName()).isEqualTo(HANDLE);
		single(HANDLE, (handler) -> handler.hasLowCardinalityKeyValue("outcome", "unknown"));
		later.complete("done");
		this.cluster.run();
		assertThat(answer).isCompletedWithValue("done");
		single(HANDLE, (handler) -> handler.hasLowCardinalityKeyValue("outcome", "success"));
	}

	@Test
	void handlerWhosePromiseIsGivenUpIsObservedNoLonger() {
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			Object handle(Object message) {
				return new CompletableFuture<>();
			}

		};
		Member second = this.cluster.join("second");
		String id = this.cluster.idOn(second);
		start(id);
		this.first.hub.send(id, "add");
		this.cluster.run();
		this.first.hub.stop(id);
		this.cluster.advance(Duration.ofMinutes(2));
		TestObservationRegistryAssert.assertThat(this.registry)
			.hasObservationWithNameEqualTo(HANDLE)
			.that()
			.hasBeenStopped()
			.hasLowCardinalityKeyValue("outcome", "unknown");
	}

	@Test
	void quickHandlerStaysOnTheThreadOfItsCallerHoweverLongItTakesToObserve() {
		start("p");
		this.registry.observationConfig().observationHandler(new ObservationHandler<Observation.Context>() {

			@Override
			public boolean supportsContext(Observation.Context context) {
				return true;
			}

			@Override
			public void onStart(Observation.Context context) {
				ObservationTests.this.cluster.scheduler.skip(Duration.ofMillis(1));
			}

		});
		this.cluster.await(this.first.hub.call("p", "add"));
		assertThat(this.first.hub.call("p", "add")).isCompleted();
	}

	@Test
	void messageOfATimerIsObservedWhereItIsHandled() {
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			public void started(ProcessContext context) {
				context.scheduleOnce(Duration.ofSeconds(5), "tick");
			}

		};
		Member second = this.cluster.join("second");
		start(this.cluster.idOn(second));
		this.cluster.advance(Duration.ofSeconds(5));
		single(HANDLE, (handler) -> handler.hasLowCardinalityKeyValue("kind", "timer"));
		TestObservationRegistryAssert.assertThat(this.registry).hasNumberOfObservationsWithNameEqualTo(SEND, 0);
	}

	@Test
	void startSaysHowMuchOfItSucceeded() {
		ProcessSpec good = ProcessSpec.of("good", TestCluster.TYPE);
		ProcessSpec bad = ProcessSpec.of("bad", TestCluster.TYPE).withTag("refuse");
		this.cluster.await(this.first.hub.start(List.of(good, bad), StartOptions.defaults()));
		single(OPERATION,
				(start) -> start.hasContextualNameEqualTo("start of processes")
					.hasLowCardinalityKeyValue("kind", "start")
					.hasLowCardinalityKeyValue("outcome", "partial")
					.hasHighCardinalityKeyValue("processes", "good, bad")
					.hasHighCardinalityKeyValue("node", "none"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void moveIsObservedOnBothNodes(boolean hot) {
		if (hot) {
			this.cluster.migration = new HotSwap(true, Duration.ofSeconds(5), false, Duration.ofSeconds(3),
					Duration.ofSeconds(10));
		}
		Member second = this.cluster.join("second");
		String id = this.cluster.idOn(second);
		start(id);
		this.cluster.leave(second);
		single(OPERATION,
				(move) -> move.hasLowCardinalityKeyValue("kind", "migration")
					.hasLowCardinalityKeyValue("outcome", "success")
					.hasHighCardinalityKeyValue("processes", id)
					.hasHighCardinalityKeyValue("node", this.first.hub.localNode().name()));
		single(HANDOVER,
				(taking) -> taking.hasLowCardinalityKeyValue("hub", "test")
					.hasLowCardinalityKeyValue("outcome", "success")
					.hasHighCardinalityKeyValue("processes", id));
	}

	@Test
	void takeoverIsObservedOnTheNodeThatTakesOver() {
		Member second = this.cluster.join("second");
		String id = this.cluster.idOn(second);
		start(id);
		this.cluster.kill(second);
		this.cluster.advance(Duration.ofSeconds(5));
		single(OPERATION,
				(takeover) -> takeover.hasLowCardinalityKeyValue("kind", "takeover")
					.hasLowCardinalityKeyValue("outcome", "success")
					.hasHighCardinalityKeyValue("processes", id));
	}

	private void single(String name, Consumer<ObservationContextAssert<?>> check) {
		TestObservationRegistryAssert.assertThat(this.registry)
			.hasNumberOfObservationsWithNameEqualTo(name, 1)
			.forAllObservationsWithNameEqualTo(name, check::accept);
	}

}
