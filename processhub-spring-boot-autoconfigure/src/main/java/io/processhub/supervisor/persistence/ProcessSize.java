/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import io.processhub.annotation.Durability;
import io.processhub.directory.StoredSpec;
import io.processhub.memory.ObjectSize;
import io.processhub.state.PersistenceSettings;

/**
 * Estimates the heap that an active process takes. The estimate includes the copies in
 * the directory and on backup nodes, because on average a node holds as many copies for
 * other nodes as they hold for it.
 */
public final class ProcessSize {

	/**
	 * The size of a cell and an instance without state, with the records in the directory
	 * and the registry.
	 */
	private static final int OVERHEAD = 1024;

	/**
	 * The additional size of the output gate and the deduplication table.
	 */
	private static final int WRITE_THROUGH_OVERHEAD = 1024;

	/**
	 * The size of a serialized state that the overhead covers.
	 */
	private static final int SMALL_STATE = 64;

	/**
	 * How many times larger than its serialized form a state is assumed to be at most.
	 * The objects of a state may refer to shared data that is not serialized.
	 */
	private static final int MAX_EXPANSION = 24;

	private static final int SPEC_COPIES = 3;

	private ProcessSize() {
	}

	/**
	 * Return the size to assume until processes of the type have been measured. A stored
	 * process may bring a large state with it.
	 */
	public static long guess(PersistenceSettings settings) {
		int serialized = settings.isStored() ? 1 << 20 : 64 << 10;
		return ofState(settings, serialized, serialized);
	}

	/**
	 * Return the size of a process whose state has not been deserialized yet.
	 */
	public static int of(PersistenceSettings settings, StoredSpec spec, int serialized) {
		return total(settings, spec, ofState(settings, serialized, serialized));
	}

	public static int of(PersistenceSettings settings, StoredSpec spec, int serialized, Object state) {
		long objects = (serialized > SMALL_STATE) ? ObjectSize.estimate(state, (long) MAX_EXPANSION * serialized) : 0;
		return total(settings, spec, ofState(settings, serialized, Math.max(objects, serialized)));
	}

	/**
	 * Return whether the serialized size of a state has changed enough to estimate its
	 * objects again.
	 */
	public static boolean hasChanged(int before, int after) {
		return Math.abs(after - before) > before / 8 + SMALL_STATE;
	}

	private static int total(PersistenceSettings settings, StoredSpec spec, long state) {
		long specSize = spec.id().length() + ((spec.argument() != null) ? spec.argument().length : 0)
				+ (spec.metadata().isEmpty() ? 0 : ObjectSize.estimate(spec.metadata(), Integer.MAX_VALUE));
		long overhead = OVERHEAD + (settings.isWriteThrough() ? WRITE_THROUGH_OVERHEAD : 0);
		return Math.clamp(overhead + SPEC_COPIES * specSize + state, OVERHEAD, Integer.MAX_VALUE);
	}

	private static long ofState(PersistenceSettings settings, long serialized, long objects) {
		return objects + copies(settings.durability()) * serialized;
	}

	/**
	 * Return how many serialized copies of a state are kept in memory: by the output
	 * gate, by the directory and its backup, and by a register.
	 */
	private static int copies(Durability durability) {
		return switch (durability) {
			case STORE -> 1;
			case PERIODIC -> 2;
			case CLUSTER -> 4;
			default -> 0;
		};
	}

}
