/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.directory;

import io.processhub.ProcessSpec;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;

/**
 * Reads and validates the fields that records and messages have in common. Validation
 * matters most for revisions: they can only grow, so one that is out of range would make
 * its slot unusable.
 */
public final class WireFields {

	/**
	 * The highest valid revision, far beyond any that a slot can reach.
	 */
	static final long MAX_REVISION = 1L << 60;

	private WireFields() {
	}

	/**
	 * Read the id of a record, which is a process id or a {@link ReplicaId}.
	 */
	public static String readId(WireReader reader) {
		String id = reader.readString();
		checkProcess(ReplicaId.process(id));
		if (ReplicaId.isAdditionalReplica(id)) {
			checkNumber(ReplicaId.number(id));
		}
		return id;
	}

	/**
	 * Read a process id, and reject the id of an additional replica.
	 */
	public static String readProcess(WireReader reader) {
		String id = reader.readString();
		checkProcess(id);
		if (ReplicaId.isAdditionalReplica(id)) {
			throw new WireException("Expected a process id, but found a replica id");
		}
		return id;
	}

	private static void checkProcess(String id) {
		if (id.isBlank() || id.length() > ProcessSpec.MAX_ID_LENGTH) {
			throw new WireException("Process id of " + id.length() + " characters is empty or too long");
		}
	}

	/**
	 * Read a replica number, which is 0 for the first instance.
	 */
	public static int readReplica(WireReader reader) {
		int number = reader.readInt();
		return (number == 0) ? 0 : checkNumber(number);
	}

	private static int checkNumber(int number) {
		if (number < 1 || number > ReplicaId.MAX_NUMBER) {
			throw new WireException("Replica " + number + " is not between 1 and " + ReplicaId.MAX_NUMBER);
		}
		return number;
	}

	/**
	 * Read the id or the name of a node, or the name of a process type.
	 */
	public static String readName(WireReader reader) {
		String name = reader.readString();
		if (name.isEmpty()) {
			throw new WireException("Name is empty");
		}
		return name.intern();
	}

	/**
	 * Read an optional revision or epoch, for which 0 means that there is none.
	 */
	public static long readRevision(WireReader reader) {
		return readRevision(reader, 0);
	}

	/**
	 * Read an epoch, which must be positive.
	 */
	public static long readEpoch(WireReader reader) {
		return readRevision(reader, 1);
	}

	static long readRevision(WireReader reader, long least) {
		long revision = reader.readLong();
		if (revision < least || revision > MAX_REVISION) {
			throw new WireException("Revision " + revision + " is not between " + least + " and " + MAX_REVISION);
		}
		return revision;
	}

	/**
	 * Read a count, which must not be negative.
	 */
	public static int readNumber(WireReader reader) {
		int number = reader.readInt();
		if (number < 0) {
			throw new WireException("Number " + number + " is negative");
		}
		return number;
	}

}
