/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessUnavailableException;
import io.processhub.RestartPolicy;
import io.processhub.StopReason;
import io.processhub.annotation.ErrorPolicy;
import io.processhub.annotation.OnMessage;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how {@link ProcessSupervisor} restarts processes.
 */
@ExtendWith(OutputCaptureExtension.class)
class SupervisorRestartTests {

	private final SupervisorFixture fixture = new SupervisorFixture();

	private final List<String> log = new ArrayList<>();

	private final List<Recorder> made = new ArrayList<>();

	private int failStartsFrom = Integer.MAX_VALUE;

	@Test
	void crashedProcessIsRestartedWithItsMessages() {
		start();
		this.fixture.ask("p", "a");
		TestEnvelope crashing = this.fixture.send("p", new Exception("test"));
		TestEnvelope waiting = this.fixture.call("p", "b");
		this.fixture.run();
		assertThat(waiting.answer).isNotDone();
		TestEnvelope held = this.fixture.call("p", "c");
		this.fixture.advance(Duration.ofMillis(9));
		assertThat(this.made).hasSize(1);
		assertThat(this.fixture.news).isEmpty();
		assertThat(this.fixture.supervisor.contains("p")).isTrue();
		this.fixture.advance(Duration.ofMillis(1));
		assertThat(this.log).containsExactly("started", "a", "throws", "export", "started", "b", "c");
		assertThat(this.made).hasSize(2);
		assertThat(this.fixture.destroyed).containsExactly(this.made.get(0));
		assertThat(waiting.answer).isCompletedWithValue(1);
		assertThat(held.answer).isCompletedWithValue(2);
		assertThat(this.fixture.news).containsExactly("restarted p 1 1");
		assertThat(crashing.answer).isNotDone();
	}

	@Test
	void processOutlivesThatWhatItNeedsIsAway() {
		SupervisorFixture usual = new SupervisorFixture(SupervisorSettings.defaults());
		AtomicBoolean away = new AtomicBoolean();
		AtomicInteger tries = new AtomicInteger();
		AtomicInteger polls = new AtomicInteger();
		usual.start("poller", Poller.class, () -> new Poller(away, tries, polls));
		usual.advance(Duration.ofSeconds(1));
		assertThat(polls).hasPositiveValue();
		away.set(true);
		tries.set(0);
		usual.advance(Duration.ofHours(1));
		assertThat(tries).hasValueLessThan(500);
		away.set(false);
		polls.set(0);
		usual.advance(Duration.ofSeconds(11));
		assertThat(polls).hasPositiveValue();
		assertThat(usual.news).noneMatch((each) -> each.startsWith("failed"));
	}

	@Test
	void transientProcessIsRestartedAfterACrash() {
		this.fixture.restart = RestartPolicy.TRANSIENT;
		start();
		crash();
		assertThat(this.made).hasSize(2);
	}

	@Test
	void temporaryProcessEndsWithACrash() {
		this.fixture.restart = RestartPolicy.TEMPORARY;
		start();
		this.fixture.send("p", new Exception("test"));
		TestEnvelope waiting = this.fixture.call("p", "a");
		this.fixture.run();
		assertThat(failure(waiting)).isInstanceOf(ProcessUnavailableException.class);
		assertGone("ended p 1");
		assertThat(this.log).containsExactly("started", "throws");
		assertThat(this.fixture.destroyed).hasSize(1);
	}

	@Test
	void errorOfACallIsACrashIfTheTypeSaysSo() {
		this.fixture.onError = ErrorPolicy.RESTART;
		start();
		Exception error = new Exception("test");
		TestEnvelope envelope = this.fixture.call("p", error);
		this.fixture.advance(Duration.ofMillis(10));
		assertThat(failure(envelope)).isSameAs(error);
		assertThat(this.made).hasSize(2);
		this.fixture.call("p", 1);
		this.fixture.advance(Duration.ofSeconds(1));
		assertThat(this.made).as("unknown message").hasSize(2);
	}

	@Test
	void processGoesOnAfterAnyExceptionIfItsTypeSaysSo(CapturedOutput output) {
		this.fixture.onError = ErrorPolicy.CONTINUE;
		start();
		this.fixture.ask("p", "a");
		this.made.get(0).context().scheduleAtFixedRate(Duration.ofMillis(10), Duration.ofMillis(10), "tick");
		this.made.get(0).context().scheduleOnce(Duration.ofMillis(1), new Exception("in a timer"));
		this.fixture.send("p", new Exception("in a message"));
		this.fixture.send("p", new IllegalStateException("of another kind"));
		TestEnvelope call = this.fixture.call("p", new Exception("in a call"));
		this.fixture.advance(Duration.ofMillis(15));
		assertThat(failure(call)).hasMessage("in a call");
		assertThat(this.fixture.ask("p", "b")).isEqualTo(3);
		assertThat(this.made).hasSize(1);
		assertThat(this.fixture.news).isEmpty();
		assertThat(output)
			.contains("Hub 'hub', process 'p': a handler threw an exception, and the process continues", "in a message",
					"of another kind")
			.doesNotContain("in a timer", "in a call");
	}

	@Test
	void crashOnTheThreadOfTheSenderIsHandledByAWorker() {
		start();
		this.fixture.call("p", new Exception("warm"));
		this.fixture.run();
		this.fixture.supervisor.deliver("p", 0, TestEnvelope.send(new Exception("test")), true);
		assertThat(this.log).containsExactly("started", "throws", "throws");
		assertThat(this.fixture.destroyed).isEmpty();
		this.fixture.advance(Duration.ofMillis(10));
		assertThat(this.made).hasSize(2);
	}

	@Test
	void stageThatFailsIsACrash() {
		start();
		CompletableFuture<Object> future = new CompletableFuture<>();
		this.fixture.send("p", future);
		this.fixture.run();
		future.completeExceptionally(new Exception("test"));
		assertThat(this.fixture.destroyed).isEmpty();
		this.fixture.advance(Duration.ofMillis(10));
		assertThat(this.made).hasSize(2);
	}

	@Test
	void backoffGrows() {
		start();
		crash(10);
		crash(20);
		crash(25);
		assertThat(this.fixture.news).containsExactly("restarted p 1 1", "restarted p 1 2", "restarted p 1 3");
	}

	@Test
	void processOverItsIntensityIsGivenUp() {
		start();
		for (int i = 0; i < 3; i++) {
			crash();
		}
		this.fixture.send("p", new Exception("test"));
		TestEnvelope waiting = this.fixture.call("p", "a");
		this.fixture.run();
		assertThat(this.fixture.news).endsWith("restarted p 1 3", "failed p 1 3");
		assertThat(failure(waiting)).isInstanceOf(ProcessUnavailableException.class);
		assertGone("failed p 1 3");
		this.fixture.start("p", Recorder.class, this::make);
		assertThat(this.fixture.ask("p", "a")).isEqualTo(1);
	}

	@Test
	void restartsOutsideOfTheWindowDoNotCount() {
		start();
		for (int i = 0; i < 10; i++) {
			crash();
			this.fixture.advance(Duration.ofSeconds(4));
		}
		assertThat(this.fixture.news).hasSize(10).endsWith("restarted p 1 10");
	}

	@Test
	void failureInStartedCountsAsACrash() {
		start();
		this.failStartsFrom = 1;
		this.fixture.send("p", new Exception("test"));
		this.fixture.advance(Duration.ofSeconds(1));
		assertThat(this.made).hasSize(4);
		assertThat(this.fixture.destroyed).hasSize(4);
		assertGone("failed p 1 3");
	}

	@Test
	void processWithoutRestartsIsGivenUpAtOnce() {
		SupervisorFixture strict = new SupervisorFixture(new SupervisorSettings(0, Duration.ofSeconds(1),
				SupervisorSettings.defaults().backoff(), Duration.ofSeconds(1), 10, 1));
		strict.start("p", Recorder.class, Recorder::new);
		strict.send("p", new Exception("test"));
		strict.run();
		assertThat(strict.news).containsExactly("failed p 1 0");
	}

	@Test
	void permanentProcessIsRestartedAfterItsEnd() {
		start();
		this.fixture.send("p", StopReason.STOPPED);
		TestEnvelope waiting = this.fixture.call("p", "a");
		this.fixture.advance(Duration.ofMillis(10));
		assertThat(this.log).containsExactly("started", "ends", "export", "stopping STOPPED", "started", "a");
		assertThat(waiting.answer).isCompletedWithValue(1);
		assertThat(this.fixture.news).containsExactly("restarted p 1 1");
		for (int i = 0; i < 3; i++) {
			this.fixture.send("p", StopReason.STOPPED);
			this.fixture.advance(Duration.ofMillis(100));
		}
		assertGone("failed p 1 3");
	}

	@Test
	void otherProcessesAreRemovedAfterTheirEnd() {
		for (RestartPolicy policy : new RestartPolicy[] { RestartPolicy.TRANSIENT, RestartPolicy.TEMPORARY }) {
			this.log.clear();
			this.fixture.restart = policy;
			start();
			this.fixture.call("p", StopReason.STOPPED);
			TestEnvelope waiting = this.fixture.call("p", "a");
			this.fixture.run();
			assertThat(this.log).containsExactly("started", "ends", "stopping STOPPED");
			assertThat(failure(waiting)).isInstanceOf(ProcessNotFoundException.class);
			assertGone("ended p 1");
		}
	}

	@Test
	void oldContextCannotStopTheNewInstance() {
		start();
		crash();
		this.made.get(0).context().stop();
		this.made.get(0).context().scheduleOnce(Duration.ZERO, "late").cancel();
		this.fixture.advance(Duration.ofSeconds(1));
		assertThat(this.made).hasSize(2);
		assertThat(this.fixture.scheduler.pending()).isZero();
	}

	@Test
	void stopDuringTheBackoffEndsIt() {
		start();
		this.fixture.send("p", new Exception("test"));
		this.fixture.run();
		TestEnvelope waiting = this.fixture.call("p", "a");
		CompletableFuture<Void> stopped = this.fixture.supervisor.stop(Map.of("p", 1L), StopReason.STOPPED)
			.toCompletableFuture();
		this.fixture.run();
		assertThat(stopped).isCompleted();
		assertThat(failure(waiting)).isInstanceOf(ProcessNotFoundException.class);
		assertThat(this.fixture.scheduler.pending()).isZero();
		assertThat(this.made).hasSize(1);
	}

	@Test
	void listenerThatThrowsDoesNoHarm() {
		start();
		this.fixture.throwingListener = true;
		crash();
		assertThat(this.fixture.ask("p", "a")).isEqualTo(1);
	}

	private void start() {
		this.fixture.start("p", Recorder.class, this::make);
	}

	private Recorder make() {
		Recorder recorder = new Recorder(this.log);
		if (this.made.size() >= this.failStartsFrom) {
			recorder.startFailure = new Exception("start " + this.made.size());
		}
		this.made.add(recorder);
		return recorder;
	}

	private void crash() {
		this.fixture.send("p", new Exception("test"));
		this.fixture.advance(Duration.ofMillis(25));
	}

	private void crash(int backoffMillis) {
		int before = this.made.size();
		this.fixture.send("p", new Exception("test"));
		this.fixture.advance(Duration.ofMillis(backoffMillis - 1));
		assertThat(this.made).hasSize(before);
		this.fixture.advance(Duration.ofMillis(1));
		assertThat(this.made).hasSize(before + 1);
	}

	private void assertGone(String news) {
		assertThat(this.fixture.news).endsWith(news);
		assertThat(this.fixture.supervisor.contains("p")).isFalse();
		assertThat(this.fixture.supervisor.deliver("p", 0, TestEnvelope.send("a"), true))
			.isEqualTo(DeliveryResult.ABSENT);
		assertThat(this.fixture.supervisor.mailboxDepth()).isZero();
		assertThat(this.fixture.scheduler.pending()).isZero();
	}

	private static Throwable failure(TestEnvelope envelope) {
		assertThat(envelope.answer).isCompletedExceptionally();
		return envelope.answer.handle((value, error) -> error).join();
	}

	/**
	 * Polls something that may be away.
	 */
	private record Poller(AtomicBoolean away, AtomicInteger tries, AtomicInteger polls) implements ProcessLifecycle {

		@Override
		public void started(ProcessContext context) {
			context.scheduleWithFixedDelay(Duration.ZERO, Duration.ofMillis(100), "poll");
		}

		@OnMessage
		void poll(String message) {
			this.tries.incrementAndGet();
			Assert.state(!this.away.get(), "away");
			this.polls.incrementAndGet();
		}

	}

}
