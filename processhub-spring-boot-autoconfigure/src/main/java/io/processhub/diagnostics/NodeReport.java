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
 * The load of one node. A later version may append further fields to its wire format.
 *
 * @param window the actual length of the period that {@link MethodHistory#lastMinute()}
 * covers
 * @param workerThreads the size of the worker thread pool, or 0 if it has no limit
 * @param memoryUsed the bytes in the queues of all hubs of the node
 * @param memoryLimit the limit for those bytes
 * @param storeLag how long requests have been waiting for the store
 * @param stateProblems the number of processes whose state cannot be handed over
 * @param processes the running handlers and the mailboxes
 * @param methods the histories of the methods that have received messages in the last
 * five minutes
 * @param warnings the {@linkplain WarningSource cluster warnings} of the node
 * @param tasks the running attempts of each task, or {@code null} if the release of the
 * node does not report them
 */
public record NodeReport(Duration window, int workerThreads, long memoryUsed, long memoryLimit, Duration storeLag,
		int stateProblems, ProcessLoad processes, List<MethodHistory> methods, List<String> warnings,
		@Nullable List<RunningAttempts> tasks) {

	/**
	 * Create a report without warnings and tasks.
	 */
	public NodeReport(Duration window, int workerThreads, long memoryUsed, long memoryLimit, Duration storeLag,
			int stateProblems, ProcessLoad processes, List<MethodHistory> methods) {
		this(window, workerThreads, memoryUsed, memoryLimit, storeLag, stateProblems, processes, methods, List.of(),
				null);
	}

	public void writeTo(WireWriter writer) {
		writer.writeLong(this.window.toMillis())
			.writeInt(this.workerThreads)
			.writeLong(this.memoryUsed)
			.writeLong(this.memoryLimit)
			.writeLong(this.storeLag.toMillis())
			.writeInt(this.stateProblems);
		this.processes.writeTo(writer);
		writer.writeAll(this.methods, (out, method) -> method.writeTo(out));
		writer.writeAll(this.warnings, WireWriter::writeString);
		if (this.tasks != null) {
			writer.writeAll(this.tasks, (out, task) -> task.writeTo(out));
		}
	}

	public static NodeReport readFrom(WireReader reader) {
		return new NodeReport(Duration.ofMillis(reader.readLong()), reader.readInt(), reader.readLong(),
				reader.readLong(), Duration.ofMillis(reader.readLong()), reader.readInt(), ProcessLoad.readFrom(reader),
				reader.readAll(MethodHistory::readFrom),
				(reader.remaining() > 0) ? reader.readAll(WireReader::readString) : List.of(),
				(reader.remaining() > 0) ? reader.readAll(RunningAttempts::readFrom) : null);
	}

}
