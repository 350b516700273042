/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import io.processhub.annotation.Durability;
import io.processhub.strategy.partition.StoreQuorum;

/**
 * Nodes with {@code store-quorum}, which get a new name at each start.
 */
class StoreQuorumPlan extends QuorumPlan {

	StoreQuorumPlan(Durability durability, int nodes) {
		super(durability, nodes, new StoreQuorum());
	}

	@Override
	boolean mayLackQuorum(int nodes, int largest, int lost) {
		return false;
	}

	@Override
	boolean needsMajority(SimulatedMember member) {
		return false;
	}

	@Override
	String nameAfterRestart(String name) {
		return name + "r";
	}

	@Override
	void checkQuorum(SimulatedMember member, String id) {
		super.checkQuorum(member, id);
		if (member.cluster().memberList().isExcluded(member)) {
			member.cluster()
				.ledger()
				.violated("I6", "%s handled a message of %s without all listed members".formatted(member.name(), id));
		}
	}

}
