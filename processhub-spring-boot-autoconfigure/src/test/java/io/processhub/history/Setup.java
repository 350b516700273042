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

	List<FaultType> defaultFaults() {
		return Stream.of(FaultType.values())
			.filter((type) -> this == DATABASE
					|| (type != FaultType.DATABASE_OUTAGE && type != FaultType.DATABASE_CRASH))
			.toList();
	}

}
