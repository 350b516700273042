/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.annotation.Durability;
import io.processhub.engine.support.BusyIds;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the {@code readOnly} calls that wait on a paused node while other nodes
 * change and passivate the process.
 */
class ReadAfterPauseTests {

	private final TestCluster cluster = new TestCluster();

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void waitingReadSeesTheChangesOfThePassivatedSuccessor(boolean busy) {
		this.cluster.durability = Durability.STORE;
		this.cluster.typeChange = ReadAfterPauseTests::withReadOnlyGet;
		Member other = this.cluster.join("m1");
		Member paused = this.cluster.join("m2");
		this.cluster.join("m3");
		String id = this.cluster.startOn(paused);
		this.cluster.await(paused.hub.call(id, "add"));
		// The start of a process can still be in progress when its instance already runs
		BusyIds.Marks marks = paused.parts().busy().markEach(busy ? List.of(id) : List.of());
		this.cluster.scheduler.skip(Duration.ofSeconds(2));
		// The paused node does not learn of its removal
		this.cluster.members.remove(paused.name);
		this.cluster.members.values().forEach(Member::tell);
		assertThat(this.cluster.await(other.hub.<Long>call(id, "add"))).isEqualTo(2);
		this.cluster.advance(Duration.ofSeconds(6));
		assertThat(this.cluster.directory()).doesNotContainKey(id);
		assertThat(paused.parts().supervisor().contains(id)).isTrue();
		CompletableFuture<Long> read = paused.hub.call(id, "get", Long.class, Duration.ofSeconds(30));
		this.cluster.joinAgain(paused, "m4");
		marks.release(id);
		assertThat(this.cluster.await(read)).isEqualTo(2);
	}

	private static ProcessType withReadOnlyGet(ProcessType type) {
		MessageHandler.Invoker invoker = (instance, message, context) -> ((Counter) instance).handle(message);
		return new ProcessType(type.name(), type.restart(), null, null, type.factory(),
				(id, message) -> new MessageHandler(invoker, "get".equals(message)))
			.withPersistence(type.states())
			.withOnDemand(new OnDemand("p*", Duration.ofSeconds(3)));
	}

}
