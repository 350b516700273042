/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.directory;

/**
 * The ids under which the directory keeps the instances of a process. The first instance
 * uses the process id. An additional replica uses the process id followed by a separator
 * and its replica number.
 */
public final class ReplicaId {

	/**
	 * The separator before the replica number. A process id must not contain it.
	 */
	public static final char SEPARATOR = '\u0001';

	/**
	 * The highest replica number, which limits the number of instances of a process.
	 */
	public static final int MAX_NUMBER = 1000;

	/**
	 * The number of characters that a replica id adds to the process id.
	 */
	static final int SUFFIX_LENGTH = 2;

	private ReplicaId() {
	}

	/**
	 * Return the id of a replica.
	 * @param number the replica number, 0 for the first instance
	 */
	public static String of(String process, int number) {
		return (number == 0) ? process : process + SEPARATOR + (char) number;
	}

	/**
	 * Return the replica number in an id, or 0 if it is a plain process id.
	 */
	public static int number(String id) {
		return isAdditionalReplica(id) ? id.charAt(id.length() - 1) : 0;
	}

	/**
	 * Return the process id for a replica id. A plain process id is returned unchanged.
	 */
	public static String process(String id) {
		return isAdditionalReplica(id) ? id.substring(0, id.length() - SUFFIX_LENGTH) : id;
	}

	/**
	 * Return whether an id belongs to an additional replica rather than to the first
	 * instance.
	 */
	public static boolean isAdditionalReplica(String id) {
		int mark = id.length() - SUFFIX_LENGTH;
		return mark > 0 && id.charAt(mark) == SEPARATOR;
	}

}
