/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * Keeps the member list of each hub in the database, for the strategy
 * {@code store-quorum}. Implementations are thread-safe and never block the caller. Each
 * request is one atomic step on the committed data. A request that has failed or timed
 * out may still take effect later.
 */
public interface MemberListStore {

	/**
	 * Read the member list of a hub.
	 * @return completes with {@link Entry#NONE} if the hub has no list
	 */
	CompletionStage<Entry> read(String hub);

	/**
	 * Renew the heartbeat of a list, unless the list has been replaced.
	 * @return completes with whether the stored list has the given version
	 */
	CompletionStage<Boolean> heartbeat(String hub, long version);

	/**
	 * Replace a list by compare-and-set, and renew its heartbeat.
	 * @param expected the version that the stored list must have, or 0 if there must be
	 * no list
	 * @param version the version of the new list
	 * @param members the new list, as text
	 * @return completes with whether the list has been replaced
	 */
	CompletionStage<Boolean> replace(String hub, long expected, long version, String members);

	/**
	 * A stored member list.
	 *
	 * @param version the number of the list
	 * @param members the list, as text
	 * @param age the time since the last heartbeat, by the clock of the database
	 */
	record Entry(long version, String members, Duration age) {

		/**
		 * The result for a hub without a list.
		 */
		public static final Entry NONE = new Entry(0, "", Duration.ZERO);

	}

}
