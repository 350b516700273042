/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The attempts of one task whose code is running on one node.
 *
 * @param task the name under which the tasks are stored
 * @param type the process type of the queues
 * @param count the number of attempts, including the hung ones
 * @param hung the number of attempts that are hung or abandoned
 * @param oldest the oldest attempts, the oldest first
 */
public record RunningAttempts(String task, String type, int count, int hung, List<Attempt> oldest) {

	void writeTo(WireWriter writer) {
		writer.writeString(this.task)
			.writeString(this.type)
			.writeInt(this.count)
			.writeInt(this.hung)
			.writeAll(this.oldest, (out, attempt) -> attempt.writeTo(out));
	}

	static RunningAttempts readFrom(WireReader reader) {
		return new RunningAttempts(reader.readString(), reader.readString(), reader.readInt(), reader.readInt(),
				reader.readAll(Attempt::readFrom));
	}

	/**
	 * A running attempt of a task.
	 *
	 * @param message the id of the durable message
	 * @param key the key of the queue, which is empty if the task has only one queue
	 * @param number the number of the attempt, starting at 1
	 * @param requester the id of the process that waits for the reply, if any
	 * @param duration how long the attempt has been running
	 * @param status the status of the attempt
	 * @param stack the stack, or {@code null} if the attempt has just begun or occupies
	 * no thread
	 */
	public record Attempt(long message, String key, int number, @Nullable String requester, Duration duration,
			Status status, @Nullable ThreadStack stack) {

		private void writeTo(WireWriter writer) {
			writer.writeLong(this.message)
				.writeString(this.key)
				.writeInt(this.number)
				.writeOptionalString(this.requester)
				.writeLong(this.duration.toMillis())
				.writeByte(this.status.ordinal())
				.writeBoolean(this.stack != null);
			if (this.stack != null) {
				writer.writeString(this.stack.thread()).writeAll(this.stack.frames(), WireWriter::writeString);
			}
		}

		private static Attempt readFrom(WireReader reader) {
			return new Attempt(reader.readLong(), reader.readString(), reader.readInt(), reader.readOptionalString(),
					Duration.ofMillis(reader.readLong()), reader.readEnum(Status.values()), reader.readBoolean()
							? new ThreadStack(reader.readString(), reader.readAll(WireReader::readString)) : null);
		}

	}

	/**
	 * The status of an attempt. The order of the constants is part of the wire format.
	 */
	public enum Status {

		/** The attempt is within the expected duration of its task. */
		RUNNING,

		/** The attempt has exceeded the expected duration of its task. */
		HUNG,

		/** The attempt has been cancelled, and is within its grace period. */
		CANCELLED,

		/** The attempt has ignored its cancellation for longer than the grace period. */
		ABANDONED;

		public boolean isHung() {
			return this == HUNG || this == ABANDONED;
		}

	}

}
