/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.util.ArrayList;
import java.util.List;

import io.processhub.cluster.PayloadCodec;
import io.processhub.memory.SizeLimit;
import io.processhub.memory.SizeLimitException;
import io.processhub.wire.WireWriter;

/**
 * The output buffer for one value. It also tracks the objects that enclose the field or
 * element being written, to detect cycles and excessive nesting. Not thread-safe.
 */
final class ValueOutput {

	private final WireWriter writer = new WireWriter(128);

	private final int limit = SizeLimit.current(PayloadCodec.MAX_SIZE);

	private final VisitedObjects visited = new VisitedObjects(this.limit);

	private final List<Object> enclosing = new ArrayList<>(0);

	private int keyDepth;

	WireWriter writer() {
		return this.writer;
	}

	VisitedObjects visited() {
		return this.visited;
	}

	/**
	 * Write the tag that starts a value.
	 */
	WireWriter begin(ValueKind kind) {
		return this.writer.writeByte(kind.ordinal());
	}

	void writeNull() {
		this.writer.writeByte(ValueKind.NULL.ordinal());
	}

	/**
	 * Write bytes in the format of Hazelcast.
	 */
	void writeData(byte[] data) {
		this.writer.writeByte(ValueKind.OBJECT.ordinal()).writeBytes(data);
		checkSize();
	}

	void checkSize() {
		checkSize(0);
	}

	/**
	 * Fail if writing more bytes would exceed the maximum size of a serialized value.
	 * @param more the least number of bytes that are about to be written
	 */
	void checkSize(int more) {
		if ((long) this.writer.size() + more > this.limit) {
			throw new SizeLimitException(this.limit);
		}
	}

	/**
	 * Run a callback that writes the fields or elements of an object. Refuses the object
	 * if it contains itself, or if it is nested too deeply.
	 */
	void inside(Object value, boolean hasParts, Runnable parts) {
		for (Object each : this.enclosing) {
			if (each == value) {
				throw Refusals.cycle(value.getClass());
			}
		}
		if (hasParts && this.enclosing.size() >= ValueReader.MAX_DEPTH) {
			throw Refusals.tooDeep(value.getClass());
		}
		this.enclosing.add(value);
		try {
			parts.run();
		}
		finally {
			this.enclosing.removeLast();
		}
	}

	/**
	 * Run a callback that writes the key of a map or the elements of a set, during which
	 * {@link #isInKey()} returns {@code true}.
	 */
	void asKey(Runnable key) {
		this.keyDepth++;
		try {
			key.run();
		}
		finally {
			this.keyDepth--;
		}
	}

	boolean isInKey() {
		return this.keyDepth > 0;
	}

}
