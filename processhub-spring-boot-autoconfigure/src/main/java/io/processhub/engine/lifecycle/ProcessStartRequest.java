/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.util.List;

import io.processhub.directory.ReplicaId;
import io.processhub.directory.StoredSpec;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A request to start processes.
 *
 * @param token identifies the request, so that a retry is recognized
 * @param hops how often the request was forwarded
 * @param checkExisting whether an id that already exists is an error
 * @param specs the processes to start
 * @param retrying whether a process that fails to start is restarted as if it had
 * crashed, instead of being reported as failed
 * @param activating whether the request activates passivated processes, in which case a
 * process that was stopped in the meantime is not started
 * @param forMessages whether a process is started only if a durable message is waiting
 * for it
 */
public record ProcessStartRequest(long token, int hops, boolean checkExisting, List<StoredSpec> specs, boolean retrying,
		boolean activating, boolean forMessages) {

	public ProcessStartRequest(long token, int hops, boolean checkExisting, List<StoredSpec> specs, boolean retrying,
			boolean activating) {
		this(token, hops, checkExisting, specs, retrying, activating, false);
	}

	/**
	 * Return whether the request is for reminders or durable messages, which can wait in
	 * the store, rather than for a caller.
	 */
	boolean isWake() {
		return this.activating || this.forMessages;
	}

	int size() {
		return this.specs.size();
	}

	public ProcessStartRequest withSpecs(List<StoredSpec> part) {
		return new ProcessStartRequest(this.token, this.hops, this.checkExisting, part, this.retrying, this.activating,
				this.forMessages);
	}

	ProcessStartRequest forwarded() {
		return new ProcessStartRequest(this.token, this.hops + 1, this.checkExisting, this.specs, this.retrying,
				this.activating, this.forMessages);
	}

	public void writeTo(WireWriter writer, long millisLeft) {
		writer.writeLong(Math.max(1, millisLeft)).writeLong(this.token).writeByte(this.hops + 1);
		writer.writeBoolean(this.checkExisting).writeAll(this.specs, (to, spec) -> spec.writeTo(to));
		writer.writeBoolean(this.retrying).writeBoolean(this.activating).writeBoolean(this.forMessages);
	}

	public static ProcessStartRequest readFrom(WireReader reader) {
		ProcessStartRequest request = new ProcessStartRequest(reader.readLong(), reader.readByte(),
				reader.readBoolean(), reader.readAll(StoredSpec::readFrom), reader.readBoolean(), reader.readBoolean(),
				reader.readBoolean());
		if (request.specs.stream().anyMatch((spec) -> ReplicaId.isAdditionalReplica(spec.id()))) {
			throw new WireException("A start request must not contain the id of a replica");
		}
		return request;
	}

}
