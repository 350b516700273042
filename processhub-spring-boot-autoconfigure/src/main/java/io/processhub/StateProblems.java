/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The processes of one node whose state cannot be handed over to another node. Such a
 * process normally stays on its node, even during a drain or a rebalance. If it has to
 * move anyway, for example because its node shuts down, its current state may be lost.
 * <p>
 * A node checks the {@code @ProcessState} fields when it starts its first instance of a
 * type. After that, the time at which it detects unserializable state depends on the
 * durability:
 * <ul>
 * <li>{@code CLUSTER} and {@code STORE}: at the next save, which then fails without being
 * reported here. A save of a {@code HandoverAware} process with {@code CLUSTER} does not
 * check that the state can be read back, but a migration does.</li>
 * <li>{@code PERIODIC}: at the next backup, although not every backup checks that the
 * state can be read back. A replicated process or a {@code HubRunnable} has no periodic
 * backups, and is checked when it migrates, restarts or takes a checkpoint.</li>
 * <li>{@code NONE}: at a migration or restart. Unless the process is a
 * {@code HubRunnable}, its {@code @ProcessState} fields are also checked after the 1st,
 * 2nd, 4th and so on up to the 4096th message of its type that is not read-only.</li>
 * </ul>
 * An atomic handler that leaves state that cannot be serialized fails, and is not
 * reported here.
 *
 * @param unserializable the number of processes whose state this node cannot serialize or
 * read back. Their changes are lost when this node stops
 * @param unreadable the number of processes whose serialized state a node of the hub has
 * failed to restore
 * @param reasons the reasons by process id, for at most {@value #MAX_REASONS} processes
 * @since 0.1.0
 * @see QueryOperations#stateProblems()
 */
public record StateProblems(int unserializable, int unreadable, Map<String, String> reasons) {

	/**
	 * The maximum number of processes for which a hub reports the reason.
	 */
	public static final int MAX_REASONS = 10;

	/**
	 * The result for a node on which the state of every process can be handed over.
	 */
	public static final StateProblems NONE = new StateProblems(0, 0, Map.of());

	public StateProblems {
		reasons = Collections.unmodifiableMap(new TreeMap<>(reasons));
	}

	/**
	 * Return the number of affected processes.
	 * @return the sum of {@link #unserializable()} and {@link #unreadable()}
	 */
	public int count() {
		return this.unserializable + this.unreadable;
	}

}
