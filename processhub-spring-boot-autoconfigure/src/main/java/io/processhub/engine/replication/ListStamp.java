/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import io.processhub.engine.view.ListedMembers;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The member list of {@code store-quorum} under which a node has replied.
 *
 * @param version the version of the list, or 0 if no list is in effect
 * @param inSync whether the node knows all holder sets
 */
record ListStamp(long version, boolean inSync) {

	static final ListStamp NONE = new ListStamp(0, false);

	/**
	 * Matches no list, because the list has changed while the node executed a command.
	 */
	private static final ListStamp CHANGED = new ListStamp(-1, false);

	static ListStamp of(ListedMembers before, ListedMembers after) {
		return (before.version() == after.version()) ? new ListStamp(before.version(), before.inSync()) : CHANGED;
	}

	void writeTo(WireWriter writer) {
		writer.writeLong(this.version).writeBoolean(this.inSync);
	}

	static ListStamp readFrom(WireReader reader) {
		return new ListStamp(reader.readLong(), reader.readBoolean());
	}

}
