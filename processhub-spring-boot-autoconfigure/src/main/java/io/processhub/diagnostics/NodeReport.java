/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Duration;
import java.util.List;

import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The load of one node.
 *
 * @param window the actual length of the period that {@link MethodHistory#lastMinute()}
 * covers
 * @param workerThreads the size of the worker thread pool, or 0 if it has no limit
 * @param memoryUsed the bytes in the queues of all hubs of the node
 * @param memoryLimit the limit for those bytes
 * @param processMemoryUsed the estimated bytes of the active processes of all hubs of the
 * node
 * @param processMemoryLimit the limit for those bytes, or 0 if there is none
 * @param storeLag how long requests have been waiting for the store
 * @param stateProblems the number of processes whose state cannot be handed over
 * @param processes the running handlers and the mailboxes
 * @param methods the histories of the methods that have received messages in the last
 * five minutes
 * @param warnings the {@linkplain WarningSource cluster warnings} of the node
 * @param tasks the running attempts of each task
 */
public record NodeReport(Duration window, int workerThreads, long memoryUsed, long memoryLimit, long processMemoryUsed,
		long processMemoryLimit, Duration storeLag, int stateProblems, ProcessLoad processes,
		List<MethodHistory> methods, List<String> warnings, List<RunningAttempts> tasks) {

	public void writeTo(WireWriter writer) {
		writer.writeLong(this.window.toMillis())
			.writeInt(this.workerThreads)
			.writeLong(this.memoryUsed)
			.writeLong(this.memoryLimit)
			.writeLong(this.processMemoryUsed)
			.writeLong(this.processMemoryLimit)
			.writeLong(this.storeLag.toMillis())
			.writeInt(this.stateProblems);
		this.processes.writeTo(writer);
		writer.writeAll(this.methods, (out, method) -> method.writeTo(out));
		writer.writeAll(this.warnings, WireWriter::writeString);
		writer.writeAll(this.tasks, (out, task) -> task.writeTo(out));
	}

	public static NodeReport readFrom(WireReader reader) {
		return new NodeReport(Duration.ofMillis(reader.readLong()), reader.readInt(), reader.readLong(),
				reader.readLong(), reader.readLong(), reader.readLong(), Duration.ofMillis(reader.readLong()),
				reader.readInt(), ProcessLoad.readFrom(reader), reader.readAll(MethodHistory::readFrom),
				reader.readAll(WireReader::readString), reader.readAll(RunningAttempts::readFrom));
	}

}
