/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.processhub.ProcessError;
import io.processhub.ProcessSpec;
import io.processhub.StartFuture;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;
import io.processhub.state.PersistenceSettings;
import io.processhub.time.Backoff;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a start that times out because of one of its processes.
 */
class StartTimeoutTests {

	private final TestCluster cluster = new TestCluster();

	@Test
	void restartingProcessCountsAsStartedAndKeepsItsState() {
		Duration backoff = Duration.ofSeconds(3);
		this.cluster.backoff = new Backoff(backoff, 1, backoff, 0);
		this.cluster.durability = Durability.STORE;
		this.cluster.types = (name) -> List.of("stored", "replicated");
		this.cluster.typeChange = (type) -> type.name().equals("stored") ? type
				: type.withPersistence(new PersistenceSettings(Durability.CLUSTER, 1, null));
		Member member = this.cluster.join("m1");
		this.cluster.storeAway = true;
		StartFuture start = member.hub.start(
				List.of(ProcessSpec.of("slow", "stored"), ProcessSpec.of("quick", "replicated")),
				StartOptions.defaults().withTimeout(Duration.ofSeconds(2)));
		this.cluster.advance(Duration.ofMillis(500));
		assertThat(this.cluster.<Long>await(member.hub.call("quick", "add"))).isOne();
		member.hub.send("quick", "crash");
		member.hub.send("quick", "crash");
		assertThat(this.cluster.await(start).errors()).extracting(ProcessError::id).containsExactly("slow");
		this.cluster.advance(backoff.multipliedBy(2));
		assertThat(this.cluster.<Long>await(member.hub.call("quick", "get"))).isOne();
	}

}
