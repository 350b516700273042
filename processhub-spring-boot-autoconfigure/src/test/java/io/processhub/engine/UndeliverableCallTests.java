/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the error of a call names the reason why its process does not run.
 */
class UndeliverableCallTests {

	private final TestCluster cluster = new TestCluster();

	@Test
	void idThatMatchesNoOnDemandPatternGetsThePatterns() {
		this.cluster.onDemand = new OnDemand("room-*", null);
		Member member = this.cluster.join("m1");
		assertThat(failure(member.hub.call("42", "get")))
			.hasMessageEndingWith("Start it first, or use an id that matches one of the onDemand patterns [room-*]");
	}

	@Test
	void hubWithoutOnDemandTypesDoesNotMentionPatterns() {
		assertThat(failure(this.cluster.join("m1").hub.call("42", "get"))).hasMessageEndingWith("Start it first");
	}

	@Test
	void drainedNodeIsNamedIfNoOtherHasTheLabel() {
		this.cluster.placement = (name) -> new HubEnginePlacement(null,
				name.equals("licensed") ? Map.of("licence", "yes") : Map.of(), null);
		this.cluster.typeChange = (type) -> type.withLabels(List.of("licence"));
		this.cluster.durability = Durability.STORE;
		this.cluster.onDemand = new OnDemand("solver-*", Duration.ofSeconds(2));
		Member plain = this.cluster.join("m1");
		Member licensed = this.cluster.join("licensed");
		this.cluster.<Object>await(plain.hub.call("solver-1", "add"));
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(plain.hub.processes()).isEmpty();
		this.cluster.await(licensed.hub.drain());
		String cause = "Node %s accepts no processes: it is drained".formatted(licensed.hub.localNode().name());
		assertThat(failure(plain.hub.call("solver-1", "get"))).hasMessageContaining(cause);
		assertThat(this.cluster.await(plain.hub.start(ProcessSpec.of("solver-2", TestCluster.TYPE))).errors())
			.singleElement()
			.satisfies((error) -> assertThat(error.message()).contains(cause));
		this.cluster.await(licensed.hub.undrain());
		assertThat(this.cluster.<Object>await(plain.hub.call("solver-1", "get"))).isEqualTo(1L);
	}

	private Throwable failure(CompletableFuture<Object> call) {
		return this.cluster.await(call.handle((reply, failure) -> failure));
	}

}
