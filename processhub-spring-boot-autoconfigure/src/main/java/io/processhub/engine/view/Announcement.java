/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import io.processhub.cluster.ProtocolVersion;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The announcement that a node sends to the other nodes. The record, the history and the
 * {@link ProtocolVersion} have the same format in every version of the protocol, so that
 * nodes of different versions recognize each other.
 *
 * @param record the node and its status
 * @param history the cluster history that the node has recorded for the quorum
 * calculation
 */
public record Announcement(NodeRecord record, Quorum.Snapshot history) {

	/**
	 * The announced version is negated, because a node with version 10 accepts every
	 * higher number, but refuses to start beside a negative one.
	 */
	private static final int VERSION = -ProtocolVersion.CURRENT;

	public void writeTo(WireWriter writer) {
		this.record.writeTo(writer);
		this.history.writeTo(writer);
		writer.writeInt(VERSION).writeBoolean(this.record.drained());
		this.record.traits().writeTo(writer);
	}

	public static Announcement readFrom(WireReader reader) {
		NodeRecord record = NodeRecord.readFrom(reader);
		Quorum.Snapshot history = Quorum.Snapshot.readFrom(reader);
		if (reader.readInt() != VERSION) {
			return new Announcement(record.foreign(), Quorum.Snapshot.EMPTY);
		}
		return new Announcement(record.withDetails(reader.readBoolean(), NodeTraits.readFrom(reader)), history);
	}

}
