/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.directory;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The hash functions that map ids to slots and compute the digest of a slot. They must
 * give the same results on every node and in every release.
 */
public final class Slots {

	/**
	 * The number of slots of a hub.
	 */
	public static final int COUNT = 271;

	private static final List<Integer> ALL = IntStream.range(0, COUNT).boxed().toList();

	private Slots() {
	}

	/**
	 * Return the numbers of all slots in ascending order.
	 */
	public static List<Integer> all() {
		return ALL;
	}

	/**
	 * Return the slot that holds an id. The replicas of a process are in the same slot as
	 * the process.
	 * @param id the id of the process or of a replica
	 * @return the slot, 0 to {@link #COUNT} - 1
	 */
	public static int of(String id) {
		return (int) Long.remainderUnsigned(mix(ReplicaId.process(id).hashCode()), COUNT);
	}

	/**
	 * Return the digest of one record. The digest of a slot is the sum of the digests of
	 * its records.
	 */
	public static long digest(String id, long revision) {
		return mix((((long) id.hashCode()) << 32) ^ mix(revision));
	}

	private static long mix(long value) {
		long mixed = value + 0x9E3779B97F4A7C15L;
		mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
		mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
		return mixed ^ (mixed >>> 31);
	}

}
