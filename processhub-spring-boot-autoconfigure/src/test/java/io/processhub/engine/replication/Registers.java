/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import org.springframework.test.util.ReflectionTestUtils;

/**
 * Changes registers for the tests of other packages.
 */
public final class Registers {

	private Registers() {
	}

	/**
	 * Change the register on one node as if an instance on the other side of a partition
	 * had acquired it.
	 * @param states the replicated states of the node
	 * @param id the process id
	 * @param epoch the epoch of that instance
	 */
	public static void acquireElsewhere(ReplicatedStates states, String id, long epoch) {
		RegisterTable table = (RegisterTable) ReflectionTestUtils.getField(states.unreachable(), "table");
		RegisterTable.Register register = table.find(id);
		HolderSet set = register.holders();
		long term = set.term() + 1;
		table.execute(RegisterCommand.prepare(id, term));
		if (register.copy() != null) {
			table.execute(RegisterCommand.write(id, register.copy().withTerm(term)));
		}
		table.learn(id, new HolderSet(term, set.type(), set.holders(), set.incarnations(), epoch));
	}

}
