/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LastStarts}.
 */
class LastStartsTests {

	private final LastStarts starts = new LastStarts(Duration.ofNanos(100));

	@Test
	void otherInstanceOfAQueueWaitsOneIntervalAfterTheLastAttemptHasBegun() {
		this.starts.record("queue", null, 0);
		assertThat(this.starts.allowGrant("queue", "winner", true, 500)).isFalse();
		this.starts.record("queue", null, 500);
		assertThat(this.starts.allowGrant("queue", "winner", false, 599)).isFalse();
		assertThat(this.starts.allowGrant("queue", "winner", false, 600)).isTrue();
	}

	@Test
	void sameInstanceAndOtherQueuesDoNotWait() {
		this.starts.record("queue", "owner", 0);
		assertThat(this.starts.allowGrant("queue", "owner", true, 1)).isTrue();
		assertThat(this.starts.allowGrant("other", "winner", false, 1)).isTrue();
	}

	@Test
	void queueWithoutARateDoesNotWait() {
		LastStarts unlimited = new LastStarts(Duration.ZERO);
		unlimited.record("queue", null, 0);
		assertThat(unlimited.allowGrant("queue", "winner", true, 0)).isTrue();
	}

}
