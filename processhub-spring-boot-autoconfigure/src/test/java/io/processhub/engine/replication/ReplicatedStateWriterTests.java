/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.annotation.Durability;
import io.processhub.engine.writer.DirectoryStateWriter;
import io.processhub.state.Snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ReplicatedStateWriter}.
 */
class ReplicatedStateWriterTests extends AbstractRegisterTests {

	private final CompletableFuture<Void> directoryReply = new CompletableFuture<>();

	private final DirectoryStateWriter directory = mock(DirectoryStateWriter.class, (call) -> this.directoryReply);

	@ParameterizedTest
	@CsvSource({ "CLUSTER, false", "PERIODIC, true" })
	void directoryAloneAcknowledgesOnlyWhileTheTypeIsNotReplicated(Durability onNewNode, boolean acknowledged) {
		form(2);
		ListInstance owner = startOn(this.a);
		this.cluster.connect(this.a, this.b, this.cluster.start("c", onNewNode));
		assertThat(this.a.states.isReplicated("list")).isNotEqualTo(acknowledged);
		ReplicatedStateWriter writer = new ReplicatedStateWriter("list", this.a.states, this.directory);
		List<CompletableFuture<Void>> requests = List.of(
				writer.write(RegisterNode.PROCESS, owner::assignment, Snapshot.EMPTY).toCompletableFuture(),
				writer.confirm(RegisterNode.PROCESS, owner::assignment).toCompletableFuture());
		this.directoryReply.complete(null);
		assertThat(requests).extracting(CompletableFuture::isDone).containsOnly(acknowledged);
		assertThat(requests).allMatch(this.cluster::completes);
	}

}
