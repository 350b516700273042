/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.directory;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The last copies of the states of the processes of a slot, which their next instances
 * begin with if their nodes are lost. They are no part of the records, so that no
 * registry hears of them.
 */
final class Checkpoints {

	private final Map<String, Checkpoint> checkpoints = new HashMap<>();

	/**
	 * Keep a copy, unless a later one of the same assignment is there: a command may be
	 * carried out long after it was sent.
	 * @return whether it is kept
	 */
	boolean keep(String id, long epoch, long number, byte @Nullable [] state) {
		Checkpoint current = this.checkpoints.get(id);
		if (current != null && current.epoch == epoch && current.number > number) {
			return false;
		}
		this.checkpoints.put(id, new Checkpoint(epoch, number, state));
		return true;
	}

	byte @Nullable [] state(String id) {
		Checkpoint current = this.checkpoints.get(id);
		return (current != null) ? current.state : null;
	}

	/**
	 * Replace the copy of a process, if there is one, with a state that was handed over.
	 */
	void replace(String id, long epoch, byte[] state) {
		this.checkpoints.computeIfPresent(id, (key, current) -> new Checkpoint(epoch, Long.MIN_VALUE, state));
	}

	void remove(String id) {
		this.checkpoints.remove(id);
	}

	/**
	 * Take the copy of a process from the same slot of another side of the cluster.
	 */
	void take(String id, Checkpoints other) {
		Checkpoint theirs = other.checkpoints.get(id);
		if (theirs != null) {
			this.checkpoints.put(id, theirs);
		}
	}

	/**
	 * Take the copy that an instance has written on another side of the cluster, unless
	 * the same instance has written a later one on this side.
	 */
	void takeIfLater(String id, long epoch, Checkpoints other) {
		Checkpoint theirs = other.checkpoints.get(id);
		if (theirs != null && theirs.epoch == epoch) {
			keep(id, epoch, theirs.number, theirs.state);
		}
	}

	void writeTo(WireWriter writer) {
		writer.writeAll(this.checkpoints.entrySet(), (to, checkpoint) -> {
			to.writeString(checkpoint.getKey()).writeLong(checkpoint.getValue().epoch);
			to.writeLong(checkpoint.getValue().number).writeOptionalBytes(checkpoint.getValue().state);
		});
	}

	void readFrom(WireReader reader) {
		int count = reader.readCount();
		for (int i = 0; i < count; i++) {
			this.checkpoints.put(WireFields.readId(reader),
					new Checkpoint(WireFields.readEpoch(reader), reader.readLong(), reader.readOptionalBytes()));
		}
	}

	/**
	 * A copy of a state.
	 *
	 * @param epoch the epoch of the instance
	 * @param number grows from one copy of an instance to the next
	 * @param state the serialized state, or {@code null} if there is none
	 */
	private record Checkpoint(long epoch, long number, byte @Nullable [] state) {

	}

}
