/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.Map;
import java.util.Set;

import io.processhub.HubNode;
import io.processhub.directory.WireFields;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The description of a node in its announcement.
 *
 * @param node the node
 * @param status the status of the node
 * @param version increases with each change of the status or the traits, and from one run
 * of the hub to the next on the same member
 * @param types the names of the process types that the node can run: they are declared
 * there, and the node has the labels that they require
 * @param sharedSettings the settings that should be the same on all nodes
 * @param drained whether a user has drained the node, so that it accepts no processes but
 * stays in the cluster
 * @param traits the zone and the labels of the node
 */
public record NodeRecord(HubNode node, Status status, long version, Set<String> types, SharedSettings sharedSettings,
		boolean drained, NodeTraits traits) {

	private static final Status[] SENT = { Status.JOINING, Status.UP, Status.LEAVING, Status.DOWN };

	NodeRecord with(Status status) {
		return new NodeRecord(this.node, status, this.version + 1, this.types, this.sharedSettings, false, this.traits);
	}

	NodeRecord withTraits(NodeTraits traits) {
		return new NodeRecord(this.node, this.status, this.version + 1, this.types, this.sharedSettings, this.drained,
				traits);
	}

	NodeRecord withDrained(boolean drained) {
		return new NodeRecord(this.node, this.status, this.version, this.types, this.sharedSettings, drained,
				this.traits);
	}

	/**
	 * Return a copy that marks the node as incompatible with this node.
	 */
	NodeRecord foreign() {
		Status status = (this.status == Status.DOWN) ? Status.DOWN : Status.FOREIGN;
		return new NodeRecord(this.node, status, this.version, Set.of(), new SharedSettings(Map.of()), false,
				NodeTraits.NONE);
	}

	/**
	 * Return whether the node is incompatible with this node.
	 */
	boolean isForeign() {
		return this.status == Status.FOREIGN;
	}

	/**
	 * Return whether the node is expected to reply to announcements. Stopped and
	 * incompatible nodes are not.
	 */
	boolean isExpectedToReply() {
		return this.status != Status.DOWN && !isForeign();
	}

	public void writeTo(WireWriter writer) {
		writer.writeString(this.node.id()).writeString(this.node.name());
		writer.writeByte(this.status.ordinal()).writeLong(this.version);
		writer.writeAll(this.types, WireWriter::writeString);
		this.sharedSettings.writeTo(writer);
	}

	NodeRecord withDetails(boolean drained, NodeTraits traits) {
		return new NodeRecord(this.node, this.status, this.version, this.types, this.sharedSettings, drained, traits);
	}

	public static NodeRecord readFrom(WireReader reader) {
		HubNode node = new HubNode(WireFields.readName(reader), WireFields.readName(reader));
		return new NodeRecord(node, reader.readEnum(SENT), reader.readLong(),
				Set.copyOf(reader.readAll(WireReader::readString)), SharedSettings.readFrom(reader), false,
				NodeTraits.NONE);
	}

	/**
	 * The status of a node.
	 */
	public enum Status {

		/**
		 * The node cannot run processes yet.
		 */
		JOINING,

		/**
		 * The node runs processes and accepts new ones.
		 */
		UP,

		/**
		 * The node runs processes but accepts no new ones.
		 */
		LEAVING,

		/**
		 * The node no longer runs processes.
		 */
		DOWN,

		/**
		 * The node may run processes, but has another protocol version than this node.
		 * This status is only assigned locally and never sent.
		 */
		FOREIGN

	}

}
