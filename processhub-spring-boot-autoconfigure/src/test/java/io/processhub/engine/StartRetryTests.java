/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.processhub.ProcessError;
import io.processhub.ProcessError.Reason;
import io.processhub.ProcessSpec;
import io.processhub.StartFuture;
import io.processhub.StartOptions;
import io.processhub.engine.protocol.MessageKind;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the retry of a start whose process was stopped after the reply had been lost.
 */
class StartRetryTests {

	private final TestCluster cluster = new TestCluster();

	private final Member caller = this.cluster.join("m1");

	private final Member host = this.cluster.join("m2");

	private final String id = this.cluster.startOn(this.host);

	@Test
	void retryDoesNotBringBackAStoppedProcess() {
		StartFuture start = startWithLostReplyAndStop();
		this.cluster.kill(this.host);
		assertThat(this.cluster.await(start).errors()).extracting(ProcessError::reason)
			.containsExactly(Reason.NOT_FOUND);
		assertThat(this.caller.hub.lookup(this.id)).isEmpty();
	}

	@Test
	void retryDoesNotBringBackAProcessWhoseStopNoRemainingNodeHasHeardOf() {
		this.cluster.await(this.caller.hub.stop(this.id));
		this.cluster.dropped = (message) -> message.from().equals("m2");
		this.cluster.mapLosesAll = true;
		StartFuture start = start();
		this.cluster.advance(Duration.ofMillis(100));
		assertThat(this.cluster.await(this.host.hub.stop(this.id)).stopped()).containsExactly(this.id);
		assertThat(start.toCompletionStage().toCompletableFuture()).isNotDone();
		this.cluster.kill(this.host);
		assertThat(this.cluster.await(start).errors()).extracting(ProcessError::reason)
			.containsExactly(Reason.NOT_FOUND);
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(this.caller.hub.lookup(this.id)).isEmpty();
	}

	@Test
	void retryReportsAProcessThatWasStartedAgainAsStarted() {
		StartFuture start = startWithLostReplyAndStop();
		this.cluster.await(start());
		this.cluster.kill(this.host);
		assertThat(this.cluster.await(start).ids()).containsExactly(this.id);
	}

	private StartFuture startWithLostReplyAndStop() {
		this.cluster.await(this.caller.hub.stop(this.id));
		this.cluster.lost.add(MessageKind.ANSWER);
		StartFuture start = start();
		this.cluster.advance(Duration.ofMillis(100));
		this.cluster.lost.clear();
		assertThat(this.cluster.await(this.caller.hub.stop(this.id)).stopped()).containsExactly(this.id);
		assertThat(start.toCompletionStage().toCompletableFuture()).isNotDone();
		return start;
	}

	private StartFuture start() {
		return this.caller.hub.start(List.of(ProcessSpec.of(this.id, TestCluster.TYPE)),
				StartOptions.defaults().withCheckExisting(false));
	}

}
