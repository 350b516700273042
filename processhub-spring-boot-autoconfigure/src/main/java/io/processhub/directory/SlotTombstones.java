/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.directory;

import java.util.LinkedHashSet;
import java.util.Set;

import io.processhub.ProcessState;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Tombstones for the processes that were recently removed from a slot. They prevent a
 * stale copy of the slot from bringing a removed process back. The number of tombstones
 * is bounded, and the oldest are evicted first.
 */
final class SlotTombstones {

	/**
	 * The maximum number of tombstones in a slot.
	 */
	static final int CAPACITY = 512;

	// No process id has one of these prefixes, because ids do not begin with a blank

	private static final String REPLACED = " replaced ";

	private static final String SUCCESSOR = " successor ";

	private static final String SUCCESSOR_STOPPED = " successor stopped ";

	private final Set<Long> removed = new LinkedHashSet<>();

	void add(String id, long incarnation) {
		add(Slots.digest(id, incarnation));
	}

	/**
	 * Record that a permanently failed process has been started again as a new
	 * incarnation. Only the failed record is obsolete: an ordinary tombstone would also
	 * delete the stored state, which the new incarnation inherits.
	 */
	void addReplaced(ProcessRecord failed, long successor) {
		add(REPLACED + failed.process(), failed.incarnation());
		add(SUCCESSOR + failed.process(), successor);
	}

	/**
	 * Extend the stop of a process to the incarnations that it has replaced, if any.
	 */
	void addPredecessorsOf(ProcessRecord stopped) {
		if (contains(SUCCESSOR + stopped.process(), stopped.incarnation())) {
			add(SUCCESSOR_STOPPED + stopped.process(), 0);
		}
	}

	/**
	 * Return whether a record is obsolete because its incarnation has been replaced. A
	 * record from before the failure stays valid until the successor is stopped, because
	 * its instance may still run on the other side of a network partition.
	 */
	boolean isReplaced(ProcessRecord record) {
		return contains(REPLACED + record.process(), record.incarnation())
				&& (record.state() == ProcessState.FAILED || contains(SUCCESSOR_STOPPED + record.process(), 0));
	}

	private void add(Long removal) {
		if (this.removed.add(removal) && this.removed.size() > CAPACITY) {
			this.removed.remove(this.removed.iterator().next());
		}
	}

	/**
	 * Return whether the incarnation that a record belongs to is known to have been
	 * removed. The removal of another process with the same id does not count.
	 */
	boolean contains(ProcessRecord record) {
		return contains(record.process(), record.incarnation());
	}

	boolean contains(String id, long incarnation) {
		return this.removed.contains(Slots.digest(id, incarnation));
	}

	/**
	 * Add the tombstones of another copy of the slot.
	 */
	void addAll(SlotTombstones other) {
		other.removed.forEach(this::add);
	}

	void writeTo(WireWriter writer) {
		writer.writeAll(this.removed, WireWriter::writeLong);
	}

	void readFrom(WireReader reader) {
		reader.readAll(WireReader::readLong).forEach(this::add);
	}

}
