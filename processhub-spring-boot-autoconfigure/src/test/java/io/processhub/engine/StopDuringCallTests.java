/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.annotation.Durability;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the stop of a process that supports passivation, when the removal of its record
 * reaches its node before the stop request.
 */
class StopDuringCallTests {

	private final TestCluster cluster = new TestCluster();

	private Member owner;

	private String id;

	private CompletableFuture<Object> call;

	@BeforeEach
	void removeRecordWhileACallAwaitsItsSave() {
		this.cluster.durability = Durability.STORE;
		this.cluster.onDemand = new OnDemand("p*", Duration.ofMinutes(1));
		this.owner = this.cluster.join("m1");
		Member other = this.cluster.join("m2");
		this.id = this.cluster.startOn(this.owner);
		this.cluster.await(other.hub.call(this.id, "add"));
		this.cluster.storeAway = true;
		this.call = this.owner.hub.call(this.id, "add");
		this.cluster.run();
		this.cluster.lost.add(MessageKind.STOP);
		other.hub.stop(this.id);
		this.cluster.advance(Duration.ofMillis(100));
	}

	@Test
	void callIsNotRetriedIfTheStopRequestFollows() {
		this.cluster.sent(MessageKind.STOP)
			.forEach((stop) -> this.owner.take(stop.from(), stop.lane(), stop.message()));
		this.cluster.run();
		this.cluster.storeAway = false;
		assertThat(this.cluster.await(this.call)).isEqualTo(2L);
		assertThat(this.cluster.directory()).isEmpty();
	}

	@Test
	void instanceIsFencedIfTheStopRequestIsLost() {
		this.cluster.advance(Duration.ofMillis(500));
		assertThat(this.owner.parts().supervisor().assignment(this.id)).isNull();
		this.cluster.storeAway = false;
		assertThat(this.cluster.await(this.call)).isEqualTo(1L);
	}

}
