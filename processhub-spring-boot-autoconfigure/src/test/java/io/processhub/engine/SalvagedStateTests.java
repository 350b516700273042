/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.processhub.annotation.Durability;
import io.processhub.state.PersistenceSettings;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandlers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the state that a node copies from a process whose handler hangs.
 */
class SalvagedStateTests {

	private final TestCluster cluster = new TestCluster();

	@Test
	void checkpointOfAHungHandlerReplacesTheEarlierCopy() {
		CompletableFuture<Void> progress = new CompletableFuture<>();
		MessageHandlers handlers = MessageHandlers.forAll((instance, message, context) -> {
			Counter counter = (Counter) instance;
			if (!message.equals("hang")) {
				return counter.handle(message);
			}
			progress.thenRun(() -> counter.handle("add")).thenRun(context::checkpoint);
			return new CompletableFuture<>();
		});
		this.cluster.typeChange = (
				type) -> new ProcessType(type.name(), type.restart(), null, null, type.factory(), handlers)
					.withPersistence(new PersistenceSettings(Durability.PERIODIC, 1, null, null, null, true));
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		first.hub.send(id, "add");
		first.hub.send(id, "hang");
		this.cluster.run();
		CompletableFuture<Void> move = first.hub.move(id, first.hub.localNode());
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(move).isNotDone();
		progress.complete(null);
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(this.cluster.directory().get(id).node()).isEqualTo(first.hub.localNode().id());
		assertThat(this.cluster.<Object>await(first.hub.call(id, "get"))).isEqualTo(2L);
	}

}
