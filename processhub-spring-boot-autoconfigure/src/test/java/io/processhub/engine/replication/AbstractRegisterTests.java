/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;

import io.processhub.engine.protocol.MessageKind;
import io.processhub.strategy.PartitionToleranceStrategy;
import io.processhub.strategy.partition.StaticQuorum;

/**
 * Base class for tests that play one schedule on a {@link RegisterCluster} with one
 * backup and, by default, a static majority.
 */
abstract class AbstractRegisterTests {

	RegisterCluster cluster;

	RegisterNode a;

	RegisterNode b;

	RegisterNode c;

	RegisterNode d;

	RegisterNode e;

	@AfterEach
	void closeCluster() {
		this.cluster.close();
	}

	void form(int size) {
		form(size, new StaticQuorum(size / 2 + 1, true));
	}

	void form(int size, PartitionToleranceStrategy quorum) {
		this.cluster = new RegisterCluster(quorum, 1, 0);
		RegisterNode[] nodes = Arrays.copyOf(this.cluster.form(size), 5);
		this.a = nodes[0];
		this.b = nodes[1];
		this.c = nodes[2];
		this.d = nodes[3];
		this.e = nodes[4];
	}

	ListInstance startOn(RegisterNode node) {
		return this.cluster.await(node.activate());
	}

	ListInstance startAndAppend(RegisterNode node, String value) {
		ListInstance instance = startOn(node);
		this.cluster.await(instance.append(value));
		return instance;
	}

	RegisterNode restart(RegisterNode node) {
		node.crash();
		return this.cluster.start(node.name());
	}

	/**
	 * Change the view of the given nodes so quickly that no request times out.
	 */
	void regroup(RegisterNode... side) {
		Stream.of(side).forEach((node) -> node.see(List.of(side)));
		this.cluster.advance(50);
	}

	/**
	 * Connect nodes so that they cannot synchronize in an intermediate view.
	 */
	void connectAtOnce(RegisterNode... side) {
		this.cluster.intercept((packet) -> packet.kind() == MessageKind.REGISTER_SYNC);
		this.cluster.connect(side);
		this.cluster.repairNetwork();
		this.cluster.advance(4000);
	}

	Throwable failureOf(CompletableFuture<?> future) {
		return this.cluster.await(future.handle((result, failure) -> failure));
	}

}
