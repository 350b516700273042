/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.util.List;
import java.util.Map;

import io.processhub.store.MessageStore.Slice;

/**
 * Lets a store read the messages that a commit adds in the round trip of that commit. A
 * store may ignore the reader, or call only {@link #begin()}. The caller then reads the
 * messages separately. Each method may be called once, on the thread of the commit.
 *
 * @since 0.1.0
 */
public interface CommitReader {

	/**
	 * A reader that requests no messages.
	 */
	CommitReader NONE = List::of;

	/**
	 * Return the reads to make after the changes of the commit.
	 * @return at most one read for each process
	 */
	List<QueueRead> begin();

	/**
	 * Receive the result of the reads, once the commit is durable. The result must
	 * reflect all changes of the commit, and all commits that preceded {@link #begin()}.
	 * @param queues the messages of each process that has any. A slice that reports more
	 * messages may be empty
	 */
	default void onRead(Map<String, Slice<StoredMessage>> queues) {
	}

}
