/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.annotation.Durability;
import io.processhub.state.EncodedState;
import io.processhub.state.SnapshotFormat;
import io.processhub.supervisor.ProcessSupervisor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a value which leaves a process is not affected by later changes.
 */
class HandedOverValuesTests {

	private final TestCluster cluster = new TestCluster();

	private Member here;

	private Member there;

	private String id;

	private Shelf start(Durability durability) {
		ShelfProcess.runIn(this.cluster);
		this.cluster.durability = durability;
		this.here = this.cluster.join("m1");
		this.there = this.cluster.join("m2");
		this.id = this.cluster.startOn(this.there);
		return this.here.hub.client(Shelf.class, this.id);
	}

	@Test
	void replyThatWaitsForASaveIsWhatTheHandlerReturned() {
		Shelf shelf = start(Durability.CLUSTER);
		this.cluster.heldUp = true;
		CompletableFuture<List<Object>> first = shelf.add("a");
		CompletableFuture<List<Object>> second = shelf.add("b");
		shelf.add("c");
		this.cluster.run();
		assertThat(first).isNotDone();
		this.cluster.release();
		assertThat(this.cluster.await(first)).containsExactly("a");
		assertThat(this.cluster.await(second)).containsExactly("a", "b");
	}

	@Test
	void exceptionThatWaitsForASaveIsWhatTheHandlerThrew() {
		Shelf shelf = start(Durability.CLUSTER);
		this.cluster.heldUp = true;
		CompletableFuture<Throwable> failure = shelf.addAndFail("a").handle((nothing, thrown) -> thrown.getCause());
		shelf.add("b");
		this.cluster.run();
		this.cluster.release();
		assertThat(this.cluster.await(failure)).isInstanceOfSatisfying(Shelf.FullException.class,
				(thrown) -> assertThat(thrown.items).containsExactly("a"));
	}

	@ParameterizedTest
	@EnumSource(value = Durability.class, names = { "NONE", "CLUSTER" })
	void streamItemIsWhatWasEmitted(Durability durability) {
		Shelf shelf = start(durability);
		List<List<Object>> seen = new ArrayList<>();
		shelf.changes().subscribe(seen::add);
		this.cluster.run();
		shelf.add("a");
		this.cluster.await(shelf.add("b"));
		this.cluster.run();
		assertThat(seen).containsExactly(List.of("a"), List.of("a", "b"));
	}

	@Test
	void messageThatWaitsForItsProcessIsWhatTheHandlerSent() {
		Shelf shelf = start(Durability.NONE);
		String other = this.cluster.idOn(this.here);
		this.cluster.await(shelf.add("a"));
		this.cluster.await(shelf.callAndAdd(other, "b"));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(this.cluster.await(this.there.hub.client(Shelf.class, other).add("last")))
			.containsExactly(List.of("a"), "last");
	}

	@Test
	void stateOfAnIsolatedNodeIsWhatItWasBeforeTheInstanceStopped() {
		Shelf shelf = start(Durability.NONE);
		this.cluster.await(shelf.add("a"));
		ProcessSupervisor supervisor = this.there.parts().supervisor();
		supervisor.forbid();
		this.cluster.run();
		EncodedState state = SnapshotFormat.read(supervisor.states().unmergedStates().get(this.id).state()).state();
		assertThat(this.cluster.codec.decode(state.bytes())).isEqualTo(List.of("a"));
	}

	@Test
	void stateOfAMoveIncludesTheCancellationOfStreams() {
		Shelf shelf = start(Durability.NONE);
		shelf.changes().subscribe();
		this.cluster.run();
		this.cluster.await(this.here.hub.move(this.id, this.here.hub.localNode()));
		assertThat(this.cluster.await(shelf.add("a"))).containsExactly("cancelled", "a");
	}

}
