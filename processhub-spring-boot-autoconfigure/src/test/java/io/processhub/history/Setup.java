/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.List;
import java.util.stream.Stream;

/**
 * How the nodes find each other, and which side of a network partition continues.
 */
enum Setup {

	/**
	 * A list of addresses, stable node names and {@code static-quorum}.
	 */
	MEMBERS,

	/**
	 * The discovery {@code jdbc} with its defaults, and a new node name for each start.
	 */
	DATABASE;

	/**
	 * Return the faults after which the setup loses nothing.
	 */
	List<FaultType> defaultFaults() {
		return Stream.of(FaultType.values()).filter((type) -> switch (type) {
			case ASYNC_PROMOTION -> false;
			case DATABASE_OUTAGE, DATABASE_CRASH, SYNC_PROMOTION -> this == DATABASE;
			default -> true;
		}).toList();
	}

}
