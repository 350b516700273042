/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.Map;
import java.util.Set;

import io.processhub.HubNode;
import io.processhub.directory.WireFields;
import io.processhub.engine.protocol.Protocol;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The description of a node in its announcement.
 *
 * @param node the node
 * @param status its status
 * @param version grows with each change of the status or the traits, and from one hub to
 * the next on the same member
 * @param types the names of the process types that it knows, and has the labels for
 * @param agreement its settings that should be the same on all nodes
 * @param protocol the newest protocol version that it speaks
 * @param drained whether it takes no processes because a user wants it, and stays
 * @param traits its zone and its labels
 * @since 0.1.0
 */
public record NodeRecord(HubNode node, Status status, long version, Set<String> types, Agreement agreement,
		int protocol, boolean drained, NodeTraits traits) {

	private static final Status[] SENT = { Status.JOINING, Status.UP, Status.LEAVING, Status.DOWN };

	NodeRecord with(Status status) {
		return new NodeRecord(this.node, status, this.version + 1, this.types, this.agreement, this.protocol, false,
				this.traits);
	}

	NodeRecord withTraits(NodeTraits traits) {
		return new NodeRecord(this.node, this.status, this.version + 1, this.types, this.agreement, this.protocol,
				this.drained, traits);
	}

	NodeRecord withDrained(boolean drained) {
		return new NodeRecord(this.node, this.status, this.version, this.types, this.agreement, this.protocol, drained,
				this.traits);
	}

	/**
	 * Return the record of a node that this one cannot work with.
	 */
	NodeRecord foreign() {
		Status status = (this.status == Status.DOWN) ? Status.DOWN : Status.FOREIGN;
		return new NodeRecord(this.node, status, this.version, Set.of(), new Agreement(Map.of()), Protocol.OLDEST,
				false, NodeTraits.NONE);
	}

	/**
	 * Return whether the node is one that this one cannot work with.
	 */
	boolean isForeign() {
		return this.status == Status.FOREIGN;
	}

	/**
	 * Return whether the node answers when this one announces itself: a hub that has
	 * closed does not, and neither does one that does not understand.
	 */
	boolean answers() {
		return this.status != Status.DOWN && !isForeign();
	}

	public void writeTo(WireWriter writer) {
		writer.writeString(this.node.id()).writeString(this.node.name());
		writer.writeByte(this.status.ordinal()).writeLong(this.version);
		writer.writeAll(this.types, WireWriter::writeString);
		this.agreement.writeTo(writer);
	}

	NodeRecord speaking(int protocol, boolean drained, NodeTraits traits) {
		return new NodeRecord(this.node, this.status, this.version, this.types, this.agreement, protocol, drained,
				traits);
	}

	public static NodeRecord readFrom(WireReader reader) {
		HubNode node = new HubNode(WireFields.readName(reader), WireFields.readName(reader));
		return new NodeRecord(node, reader.readEnum(SENT), reader.readLong(),
				Set.copyOf(reader.readAll(WireReader::readString)), Agreement.readFrom(reader), Protocol.OLDEST, false,
				NodeTraits.NONE);
	}

	/**
	 * Read the record of a node that uses another message format. Id, name, status and
	 * version of the record come first in every version.
	 * @param reader where from
	 * @return the record, as far as it is understood
	 */
	static NodeRecord readForeign(WireReader reader) {
		HubNode node = new HubNode(WireFields.readName(reader), WireFields.readName(reader));
		return new NodeRecord(node, reader.readEnum(SENT), reader.readLong(), Set.of(), new Agreement(Map.of()),
				Protocol.OLDEST, false, NodeTraits.NONE)
			.foreign();
	}

	/**
	 * The status of a node.
	 */
	public enum Status {

		/**
		 * It cannot run processes yet.
		 */
		JOINING,

		/**
		 * It runs processes.
		 */
		UP,

		/**
		 * It runs processes, but takes no more.
		 */
		LEAVING,

		/**
		 * It runs no processes any more.
		 */
		DOWN,

		/**
		 * It may run processes, but uses another message format, or is of a release that
		 * this one cannot work with. Never sent.
		 */
		FOREIGN

	}

}
