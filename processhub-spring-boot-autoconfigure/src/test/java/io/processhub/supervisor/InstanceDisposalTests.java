/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.Backoff;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link InstanceDisposal}, with a first instance whose destruction hangs.
 */
@Timeout(60)
class InstanceDisposalTests {

	private static final Duration UNTIL_ABANDONED = Duration.ofSeconds(6);

	private final SupervisorFixture fixture = new SupervisorFixture(new SupervisorSettings(3, Duration.ofSeconds(10),
			Backoff.fixed(Duration.ofMillis(10)), Duration.ofSeconds(1), 100, 1));

	private final Recorder first = new Recorder();

	private final Recorder second = new Recorder();

	private final CountDownLatch entered = new CountDownLatch(1);

	private final CountDownLatch leave = new CountDownLatch(1);

	private final Thread worker = new Thread(this.fixture::run, "stuck-worker");

	@AfterEach
	void releaseWorker() throws InterruptedException {
		this.leave.countDown();
		this.worker.join();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void processRestartsOnceWithItsStateAfterTheEndedInstanceIsAbandoned(boolean crash) throws Exception {
		this.first.state = "kept";
		this.fixture.run(start());
		if (crash) {
			this.fixture.send("p", new Exception("Told to crash"));
		}
		else {
			this.first.context().stop();
		}
		runUntilDestructionHangs();
		TestEnvelope call = this.fixture.call("p", "waiting");
		this.fixture.advance(UNTIL_ABANDONED.minusMillis(1));
		assertThat(this.second.log).isEmpty();
		this.fixture.advance(Duration.ofSeconds(1));
		assertThat(call.answer).isCompletedWithValue(1);

		TestEnvelope later = this.fixture.call("p", "later");
		this.fixture.run();
		releaseWorker();
		this.fixture.advance(UNTIL_ABANDONED);
		assertThat(later.answer).isCompletedWithValue(2);
		assertThat(this.second.log).containsExactly("restore kept", "started", "waiting", "later");
		assertThat(this.fixture.news).containsExactly("restarted p 1 1");
	}

	@Test
	void failedStartIsReportedAfterItsInstanceIsAbandoned() throws Exception {
		this.first.startFailure = new IllegalStateException("Told not to start");
		CompletableFuture<?> started = start();
		runUntilDestructionHangs();
		assertThat(started).isNotDone();
		this.fixture.advance(UNTIL_ABANDONED.plusSeconds(1));
		assertThat(started.getNow(null)).asString().contains("Told not to start");
		assertThat(this.fixture.supervisor.ids()).isEmpty();
	}

	@Test
	void abandonedStartNoLongerCountsTowardsTheLimit() throws Exception {
		this.first.startFailure = new IllegalStateException("Told not to start");
		start();
		runUntilDestructionHangs();
		this.fixture.advance(UNTIL_ABANDONED.plusSeconds(1));
		CompletableFuture<?> next = start();
		this.fixture.run();
		assertThat(next).isCompleted();
		assertThat(this.second.log).containsExactly("started");
	}

	private void runUntilDestructionHangs() throws InterruptedException {
		this.worker.start();
		this.entered.await();
	}

	private CompletableFuture<?> start() {
		Activation base = this.fixture.activation("p", 1, Recorder.class, Recorder::new);
		ProcessType type = this.fixture.type(new HangingFactory(), base.type().handlers());
		Activation activation = new Activation(base.spec(), type, 1, 0, null, base.replica(), 0);
		return this.fixture.supervisor.start(List.of(activation), false).toCompletableFuture();
	}

	private final class HangingFactory implements ProcessType.InstanceFactory {

		@Override
		public Object create() {
			return (InstanceDisposalTests.this.entered.getCount() > 0) ? InstanceDisposalTests.this.first
					: InstanceDisposalTests.this.second;
		}

		@Override
		public void destroy(Object instance) {
			SupervisorStopTests.ignoreInterrupts(InstanceDisposalTests.this.entered, InstanceDisposalTests.this.leave);
		}

	}

}
