/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.processhub.ProcessError;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.WireFields;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The outcome of the start of one process.
 */
public sealed interface StartOutcome {

	/**
	 * The process is running.
	 *
	 * @param node the id of the node that it runs on
	 * @param epoch the fencing token of the assignment
	 * @param revision the revision of its directory record
	 * @param existing whether the process already existed, in which case its spec may
	 * differ from the requested one
	 * @param others the additional replicas of a new process
	 */
	record Started(String node, long epoch, long revision, boolean existing,
			List<AdditionalReplica> others) implements StartOutcome {

		static Started of(ProcessRecord record, List<ProcessRecord> replicas) {
			return new Started(record.node(), record.epoch(), record.revision(), false,
					replicas.stream().map(AdditionalReplica::of).toList());
		}

		static Started existing(ProcessRecord record) {
			return new Started(record.node(), record.epoch(), record.revision(), true, List.of());
		}

		private void writeTo(WireWriter writer) {
			writer.writeString(this.node).writeLong(this.epoch).writeLong(this.revision).writeBoolean(this.existing);
			writer.writeAll(this.others, (to, other) -> other.writeTo(to));
		}

		private static Started readFrom(WireReader reader) {
			return new Started(WireFields.readName(reader), WireFields.readEpoch(reader),
					WireFields.readRevision(reader), reader.readBoolean(), reader.readAll(AdditionalReplica::readFrom));
		}

	}

	/**
	 * An additional replica of a started process.
	 *
	 * @param number the replica number
	 * @param node the id of the node that it runs on
	 * @param epoch the fencing token of the assignment
	 * @param revision the revision of its directory record
	 * @param token the id of the request that made the assignment
	 */
	record AdditionalReplica(int number, String node, long epoch, long revision, long token) {

		static AdditionalReplica of(ProcessRecord record) {
			return new AdditionalReplica(record.replicaNumber(), record.node(), record.epoch(), record.revision(),
					record.token());
		}

		private void writeTo(WireWriter writer) {
			writer.writeInt(this.number).writeString(this.node);
			writer.writeLong(this.epoch).writeLong(this.revision).writeLong(this.token);
		}

		private static AdditionalReplica readFrom(WireReader reader) {
			return new AdditionalReplica(WireFields.readReplica(reader), WireFields.readName(reader),
					WireFields.readEpoch(reader), WireFields.readRevision(reader), reader.readLong());
		}

	}

	/**
	 * The process could not be started.
	 */
	record Failed(ProcessError error) implements StartOutcome {

	}

	/**
	 * Combine the outcomes of the parts of a request.
	 */
	static CompletionStage<Map<String, StartOutcome>> merge(List<CompletionStage<Map<String, StartOutcome>>> parts) {
		CompletionStage<Map<String, StartOutcome>> merged = CompletableFuture.completedStage(new HashMap<>());
		for (CompletionStage<Map<String, StartOutcome>> part : parts) {
			merged = merged.thenCombine(part, (all, more) -> {
				all.putAll(more);
				return all;
			});
		}
		return merged;
	}

	static void writeAll(Map<String, StartOutcome> outcomes, WireWriter writer) {
		writer.writeInt(outcomes.size());
		outcomes.forEach((id, outcome) -> {
			writer.writeString(id).writeBoolean(outcome instanceof Started);
			if (outcome instanceof Started started) {
				started.writeTo(writer);
			}
			else if (outcome instanceof Failed failed) {
				writer.writeOptionalString(failed.error().node());
				writer.writeByte(failed.error().reason().ordinal()).writeString(failed.error().message());
			}
		});
	}

	static Map<String, StartOutcome> readAll(WireReader reader) {
		int count = reader.readCount();
		Map<String, StartOutcome> outcomes = new HashMap<>();
		for (int i = 0; i < count; i++) {
			String id = WireFields.readId(reader);
			outcomes.put(id, reader.readBoolean() ? Started.readFrom(reader) : new Failed(new ProcessError(id,
					reader.readOptionalString(), reader.readEnum(ProcessError.Reason.values()), reader.readString())));
		}
		return outcomes;
	}

}
