/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.CallTimeoutException;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.routing.DeadlockDetector;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DeadlockDetector}.
 */
class WaitProbesTests {

	private static final Duration SOON = Duration.ofMillis(500);

	private final TestCluster cluster = new TestCluster();

	private Member first;

	private Member second;

	private String here = "";

	private String there = "";

	/**
	 * Whether handlers wait through {@code allOf}, which deadlock detection cannot see.
	 */
	private boolean hidden;

	@BeforeEach
	void start() {
		this.cluster.instances = (member) -> () -> new Asking(member);
		this.first = this.cluster.join("m1");
		this.second = this.cluster.join("m2");
		startOnBoth();
	}

	private void startOnBoth() {
		this.here = this.cluster.idOn(this.first);
		this.there = this.cluster.idOn(this.second);
		List<ProcessSpec> specs = List.of(ProcessSpec.of(this.here, TestCluster.TYPE),
				ProcessSpec.of(this.there, TestCluster.TYPE));
		this.cluster.await(this.first.hub.start(specs, StartOptions.defaults().withCheckExisting(false))).orThrow();
	}

	@Test
	void processesOfTwoNodesThatWaitForEachOtherAreToldSo() {
		CompletableFuture<Object> call = ask(this.here, this.there, this.here);
		this.cluster.advance(SOON);
		assertThat(call).isCompletedExceptionally();
		assertThat(call.handle((answer, failure) -> failure).join()).hasMessageContaining("needs the process itself");
		assertThat(this.cluster.await(ask(this.here, this.there))).as("both go on").isEqualTo(this.there);
	}

	@Test
	void processThatWaitsForOneWhichOnlyTakesLongIsLeftAlone() {
		CompletableFuture<Object> call = ask(this.here, this.there, "nobody");
		this.cluster.advance(Duration.ofSeconds(4));
		assertThat(call).isNotDone();
		assertThat(this.cluster.sent(MessageKind.WAITS)).hasSizeBetween(1, 20);
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(call.handle((answer, failure) -> failure).join()).hasMessageContaining("did not answer in time");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void timeoutNamesADeadlockThatIsHiddenByAllOf(boolean remote) {
		if (!remote) {
			this.cluster.leave(this.second);
		}
		this.hidden = true;
		CompletableFuture<Object> call = this.first.hub.call(this.here,
				String.join(" ", this.here, this.there, this.here), Object.class, Duration.ofMinutes(1));
		this.cluster.advance(Duration.ofSeconds(15));
		assertThat(call).isDone();
		assertThat(call.handle((answer, failure) -> failure).join()).isInstanceOf(CallTimeoutException.class)
			.hasMessageContaining("may be a deadlock: process '" + this.here + "'");
	}

	@Test
	void timeoutDoesNotNameADeadlockIfOnlyOutsideCallsAreQueued() {
		this.hidden = true;
		CompletableFuture<Object> call = this.first.hub.call(this.here,
				String.join(" ", this.here, this.there, "nobody"), Object.class, Duration.ofMinutes(1));
		ask(this.here);
		this.cluster.advance(Duration.ofSeconds(15));
		assertThat(call).isDone();
		assertThat(call.handle((answer, failure) -> failure).join()).hasMessageEndingWith("did not answer in time");
	}

	/**
	 * Have a process ask the next one, which is to ask the one after it, and so on.
	 */
	private CompletableFuture<Object> ask(String... ids) {
		return this.first.hub.call(ids[0], String.join(" ", ids));
	}

	/**
	 * Asks others on behalf of those that ask it.
	 */
	private final class Asking extends Counter {

		private final Member member;

		Asking(Member member) {
			super(WaitProbesTests.this.cluster);
			this.member = member;
		}

		@Override
		Object handle(Object message) {
			List<String> ids = Arrays.asList(message.toString().split(" "));
			if (ids.size() == 1) {
				return ids.get(0);
			}
			if (ids.get(1).equals("nobody")) {
				return new CompletableFuture<>();
			}
			CompletableFuture<Object> reply = this.member.hub.call(ids.get(1),
					String.join(" ", ids.subList(1, ids.size())));
			return WaitProbesTests.this.hidden ? CompletableFuture.allOf(reply) : reply;
		}

	}

}
