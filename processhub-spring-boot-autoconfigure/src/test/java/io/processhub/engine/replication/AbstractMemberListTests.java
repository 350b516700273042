/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import io.processhub.engine.view.NodeRecord;
import io.processhub.strategy.partition.StoreQuorum;

/**
 * Base class for tests that play one schedule under {@code store-quorum}.
 */
abstract class AbstractMemberListTests extends AbstractRegisterTests {

	@Override
	void form(int size) {
		form(size, new StoreQuorum());
		this.cluster.advance(2000);
	}

	void disconnectDatabase() {
		this.cluster.database = (node, request) -> request.fail();
	}

	/**
	 * Separate two nodes, of which the first notices the partition first.
	 */
	void partition(RegisterNode first, RegisterNode second) {
		this.cluster.intercept((packet) -> true);
		regroup(first);
		regroup(second);
	}

	void heal(RegisterNode... nodes) {
		this.cluster.repairNetwork();
		this.cluster.connect(nodes);
		this.cluster.advance(2000);
	}

	void shutDown(RegisterNode node) {
		node.nodes.changeStatus(NodeRecord.Status.LEAVING);
		this.cluster.await(node.memberList.leave().toCompletableFuture());
		this.cluster.await(node.nodes.changeStatus(NodeRecord.Status.DOWN));
		node.crash();
	}

	static boolean hasQuorum(RegisterNode node) {
		return node.nodes.cluster().quorum();
	}

}
