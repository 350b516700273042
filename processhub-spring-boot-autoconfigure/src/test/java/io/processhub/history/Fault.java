/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A fault that lasts for some time. Nodes are numbered from one.
 */
sealed interface Fault {

	/**
	 * The number of the host that runs the database.
	 */
	int DATABASE_HOST = 0;

	FaultType type();

	static String nameOf(int host) {
		return (host != DATABASE_HOST) ? "n" + host : "database";
	}

	/**
	 * Packets are filtered.
	 */
	record NetworkFault(FaultType type, List<Block> blocks) implements Fault {

		@Override
		public String toString() {
			return this.type + " "
					+ this.blocks.stream().map(Block::toString).distinct().collect(Collectors.joining(" "));
		}

	}

	/**
	 * A JVM is paused, or a JVM or the database server ends and is started again or
	 * replaced.
	 */
	record NodeFault(FaultType type, int node) implements Fault {

		@Override
		public String toString() {
			return this.type + " " + nameOf(this.node);
		}

	}

	/**
	 * Packets from one host that another host does not accept.
	 */
	record Block(int from, int to, Traffic traffic) {

		@Override
		public String toString() {
			return nameOf(this.from) + ">" + nameOf(this.to);
		}

	}

	/**
	 * The packets that are blocked, and how.
	 */
	enum Traffic {

		DROP_ALL, RESET_ALL, DROP_CLUSTER_PORT, DROP_MESSAGE_PORT

	}

}
