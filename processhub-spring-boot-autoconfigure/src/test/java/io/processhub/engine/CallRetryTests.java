/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.Slots;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the hub does not apply a call again after its handler has run.
 */
class CallRetryTests {

	private final TestCluster cluster = new TestCluster();

	@Test
	void callThatIsHandledBeforeItsCallerContinuesIsAppliedOnceAfterAMerge() {
		this.cluster.durability = Durability.CLUSTER;
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			public void mergeState(Long other) {
				// Keep the count of the surviving instance
			}

		};
		Member survivor = this.cluster.join("m1");
		Member isolated = this.cluster.join("m2");
		String id = this.cluster.startOn(isolated);
		// A handler that has proven quick runs on the thread of its caller, which has
		// the same effect as a worker that overtakes the caller
		this.cluster.await(isolated.hub.call(id, "add"));
		loseAcknowledgementsOfWrites(id);
		CompletableFuture<Long> call = isolated.hub.call(id, "add", Long.class, Duration.ofMinutes(1));
		this.cluster.run();
		this.cluster.cutOff(isolated);
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(call).isNotDone();
		this.cluster.commands = (command) -> {
		};
		this.cluster.joinAgain(isolated, "m3");
		assertThat(call).isCompletedWithValue(2L);
		assertThat(this.cluster.await(survivor.hub.<Long>call(id, "get"))).isEqualTo(2);
	}

	@Test
	void callIsNotRetriedIfItsHandlerMissesAProcessWithTheSameIdInAnotherHub() {
		AtomicInteger invocations = new AtomicInteger();
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			Object handle(Object id) {
				if (invocations.incrementAndGet() == 1) {
					throw new ProcessNotFoundException("other", (String) id, "No such process");
				}
				return id;
			}

		};
		Member caller = this.cluster.join("m1");
		String id = this.cluster.startOn(this.cluster.join("m2"));
		CompletableFuture<?> call = caller.hub.call(ProcessSpec.of(id, TestCluster.TYPE), id);
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(invocations).hasValue(1);
		assertThat(call).failsWithin(Duration.ZERO)
			.withThrowableThat()
			.withCauseInstanceOf(ProcessNotFoundException.class);
	}

	private void loseAcknowledgementsOfWrites(String id) {
		this.cluster.commands = (command) -> {
			if (command instanceof SlotCommand.Change change
					&& change.operations().get(0) instanceof SlotOperation.Checkpoint) {
				this.cluster.slots.get(Slots.of(id)).execute(command);
				throw new IllegalStateException("The acknowledgement is lost");
			}
		};
	}

}
