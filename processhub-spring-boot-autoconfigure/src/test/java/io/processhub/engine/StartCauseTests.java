/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.annotation.Durability;
import io.processhub.process.ProcessContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ProcessContext#startCause()}.
 */
class StartCauseTests {

	private final TestCluster cluster = new TestCluster();

	private Member first;

	private Member second;

	private String id;

	@BeforeEach
	void start() {
		this.cluster.durability = Durability.PERIODIC;
		this.first = this.cluster.join("m1");
		this.second = this.cluster.join("m2");
		this.id = this.cluster.startOn(this.second);
	}

	@Test
	void newProcessIsCreated() {
		assertThat(why()).isEqualTo("CREATED without state");
	}

	@Test
	void crashedProcessIsRestarted() {
		this.first.hub.send(this.id, "crash");
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(why()).startsWith("RESTARTED");
	}

	@Test
	void processOfANodeThatLeavesMoves() {
		this.cluster.leave(this.second);
		assertThat(why()).isEqualTo("MOVED with state");
	}

	@Test
	void processOfALostNodeIsTakenOver() {
		this.cluster.advance(Duration.ofSeconds(3));
		this.cluster.kill(this.second);
		assertThat(why()).isEqualTo("TAKEN_OVER with state");
	}

	@Test
	void processMayBeTakenOverWithoutItsState() {
		this.cluster.kill(this.second);
		assertThat(why()).isEqualTo("TAKEN_OVER without state");
	}

	@Test
	void processThatResumesAfterAnAbortedMoveIsRestarted() {
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			public void restoreState(Long state) {
				throw new IllegalStateException("This node cannot read the state");
			}

		};
		Member broken = this.cluster.join("m3");
		this.first.hub.move(this.id, broken.hub.localNode());
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(why()).isEqualTo("RESTARTED with state");
	}

	private String why() {
		return this.cluster.<String>await(this.first.hub.call(this.id, "why"));
	}

}
