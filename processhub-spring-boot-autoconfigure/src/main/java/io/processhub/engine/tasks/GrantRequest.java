/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.util.List;

import io.processhub.store.StoredMessage;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A request of a queue to the worker of another node, which replies with a
 * {@link WorkerReport}.
 *
 * @param queue the process id of the queue
 * @param ticket the ticket of the worker's last report. The worker ignores the tasks and
 * the interruption if it has issued another ticket since
 * @param interrupt whether to interrupt the attempts of the queue
 * @param tasks the tasks to start, if any
 */
record GrantRequest(String queue, long ticket, boolean interrupt, List<StoredMessage> tasks) {

	void writeTo(WireWriter writer) {
		writer.writeString(this.queue).writeLong(this.ticket).writeBoolean(this.interrupt);
		writer.writeAll(this.tasks,
				(out, task) -> out.writeLong(task.id())
					.writeOptionalString(task.key())
					.writeInt(task.attempts())
					.writeBytes(task.body())
					.writeLong(task.stamp()));
	}

	static GrantRequest readFrom(WireReader reader) {
		return new GrantRequest(reader.readString(), reader.readLong(), reader.readBoolean(),
				reader.readAll((in) -> new StoredMessage(in.readLong(), in.readOptionalString(), in.readInt(),
						in.readBytes(), in.readLong())));
	}
}
