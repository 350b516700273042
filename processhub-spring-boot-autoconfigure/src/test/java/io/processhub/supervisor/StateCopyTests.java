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

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.directory.StoredSpec;
import io.processhub.process.HandoverAware;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.Replica;
import io.processhub.supervisor.handler.MessageHandlers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how {@link ProcessSupervisor} copies the states of processes that go on.
 */
@ExtendWith(OutputCaptureExtension.class)
class StateCopyTests {

	private static final Duration LIMIT = Duration.ofSeconds(1);

	private final SupervisorFixture fixture = new SupervisorFixture();

	private final ProcessSupervisor supervisor = this.fixture.supervisor;

	private final Twin twin = new Twin();

	private final List<String> deferred = new ArrayList<>();

	private final List<PeriodicSnapshot> late = new ArrayList<>();

	@Test
	void whatHasChangedIsCopiedOnce() {
		start("p", true);
		assertThat(copy()).hasSize(1);
		assertThat(copy()).isEmpty();
		this.fixture.ask("p", "a");
		this.fixture.ask("p", "b");
		Map<String, PeriodicSnapshot> copies = copy();
		assertThat(copies).containsOnlyKeys("p");
		assertThat(this.fixture.codec.decode(copies.get("p").state())).isEqualTo("b");
		assertThat(copies.get("p").epoch()).isOne();
		assertThat(this.supervisor.isUp("p", 1)).isTrue();
		assertThat(copy()).isEmpty();
	}

	@Test
	void typesThatDoNotAskForItAreLeftAlone() {
		start("p", false);
		this.fixture.ask("p", "a");
		assertThat(copy()).isEmpty();
		assertThat(this.twin.asked).isZero();
	}

	@Test
	void copyComesBetweenTwoMessages() {
		start("p", true);
		copy();
		TestEnvelope first = this.fixture.call("p", "a");
		TestEnvelope second = this.fixture.call("p", "b");
		CompletableFuture<Map<String, PeriodicSnapshot>> copies = this.supervisor.states()
			.takeSnapshots(this.supervisor.states().takeChanged((size) -> true), LIMIT, this.deferred::add,
					this.late::add)
			.toCompletableFuture();
		this.fixture.run();
		assertThat(List.of(first.answer, second.answer)).allMatch(CompletableFuture::isDone);
		assertThat(copies).isCompleted();
	}

	@Test
	void processThatIsBusyForTooLongIsCopiedAfterItsMessage() {
		start("p", true);
		CompletableFuture<Object> answer = new CompletableFuture<>();
		this.fixture.call("p", answer);
		this.fixture.run();
		CompletableFuture<Map<String, PeriodicSnapshot>> copies = this.supervisor.states()
			.takeSnapshots(this.supervisor.states().takeChanged((size) -> true), LIMIT, this.deferred::add,
					this.late::add)
			.toCompletableFuture();
		this.fixture.run();
		assertThat(copies).isNotDone();
		this.fixture.advance(LIMIT);
		assertThat(SupervisorFixture.now(copies)).isEmpty();
		answer.complete("a");
		this.fixture.run();
		assertThat(this.late).extracting(PeriodicSnapshot::id).containsExactly("p");
	}

	@Test
	void processThatHasCrashedIsCopiedOnceItRunsAgain() {
		start("p", true);
		this.fixture.ask("p", "a");
		this.fixture.send("p", "crash");
		this.fixture.run();
		assertThat(copy()).as("what no instance has read yet").isEmpty();
		this.fixture.advance(Duration.ofMillis(10));
		assertThat(copy()).hasEntrySatisfying("p",
				(copy) -> assertThat(this.fixture.codec.decode(copy.state())).isEqualTo("a"));
	}

	@Test
	void processWhoseStateCannotBeCopiedGoesOn(CapturedOutput output) {
		start("p", true);
		this.twin.broken = true;
		this.fixture.ask("p", "a");
		assertThat(copy()).as("the copy before stays").isEmpty();
		assertThat(this.fixture.ask("p", "b")).isEqualTo("b");
		assertThat(output).contains("process 'p': its state cannot be copied");
	}

	/**
	 * Under an older one, it would not get the last copy.
	 */
	@Test
	void processWhoseStateIsLostEndsUnderItsLastEpoch() {
		this.twin.broken = true;
		for (int i = 0; i < 50; i++) {
			String id = "p" + i;
			start(id, true);
			Cell cell = (Cell) this.fixture.ask(id, "cell");
			this.fixture.send(id, "crash");
			CompletableFuture<Long> last = CompletableFuture.supplyAsync(() -> {
				long epoch = 1;
				while (cell.raiseEpoch(activation(id, true, epoch + 1))) {
					epoch++;
				}
				return epoch;
			});
			while (cell.epoch() == 1) {
				Thread.onSpinWait();
			}
			this.fixture.run();
			assertThat(this.fixture.news).endsWith("state lost %s %d".formatted(id, last.join()));
		}
	}

	private Map<String, PeriodicSnapshot> copy() {
		return this.fixture.run(this.supervisor.states()
			.takeSnapshots(this.supervisor.states().takeChanged((size) -> true), LIMIT, this.deferred::add,
					this.late::add));
	}

	private void start(String id, boolean checkpointed) {
		this.fixture.run(this.supervisor.start(List.of(activation(id, checkpointed, 1)), false));
	}

	private Activation activation(String id, boolean checkpointed, long epoch) {
		ProcessType type = this.fixture.type(() -> this.twin, MessageHandlers.forAll((instance, message,
				context) -> "cell".equals(message) ? ((Instance) context).cell() : ((Twin) instance).handle(message)));
		return new Activation(new StoredSpec(id, "type", null, RestartPolicy.PERMANENT, 1000, null, Map.of()),
				checkpointed ? type.withDurability(Durability.PERIODIC) : type, epoch, 7, null, Replica.FIRST, 0);
	}

	static class Twin implements HandoverAware<Object> {

		private @Nullable Object last;

		private int asked;

		private boolean broken;

		Object handle(Object message) {
			if ("crash".equals(message)) {
				throw new IllegalStateException("Told to crash");
			}
			this.last = (message instanceof CompletableFuture) ? this.last : message;
			return message;
		}

		@Override
		public @Nullable Object handoverState() {
			this.asked++;
			if (this.broken) {
				throw new IllegalStateException("Told to fail");
			}
			return this.last;
		}

		@Override
		public void restoreState(Object state) {
			this.last = state;
		}

	}

}
