/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.List;
import java.util.Set;

import io.processhub.HubNode;
import io.processhub.directory.WireFields;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The knowledge of one node about the member list. Nodes exchange it in a roll call
 * before they change the list, and afterwards.
 *
 * @param node the node
 * @param list the newest list that the node knows
 * @param left the ids of the nodes that are known to have shut down in order
 * @param reachable the ids of the responsive nodes in its view, including itself
 * @param synchronizedAt the newest version under which the node has synchronized as a
 * member, or 0
 * @param refused whether the node sees all members, but has waited in vain for its
 * admission
 * @param confirmed whether the node has checked the list since its last long JVM pause
 * @param adopting whether the node still follows the previous strategy of the hub
 * @param shuttingDown whether the node has begun to shut down
 * @param candidates the ids of the nodes that the next version of the list may already
 * have admitted
 */
record MemberListView(HubNode node, MemberList list, Set<String> left, Set<String> reachable, long synchronizedAt,
		boolean refused, boolean confirmed, boolean adopting, boolean shuttingDown, Set<String> candidates) {

	/**
	 * Return the members that a quorum must contain.
	 */
	List<HubNode> required() {
		return this.list.members().keySet().stream().filter((member) -> !hasLeft(member)).toList();
	}

	List<HubNode> missing() {
		return required().stream().filter((member) -> !reaches(member)).toList();
	}

	boolean hasAllMembers() {
		return !required().isEmpty() && missing().isEmpty();
	}

	/**
	 * Return the number of candidates that are unreachable and have not left. Such a
	 * candidate may be a member by now, and replace the list on another side of a network
	 * partition.
	 */
	long missingCandidates() {
		return this.candidates.stream().filter((id) -> !this.reachable.contains(id) && !this.left.contains(id)).count();
	}

	boolean isMember() {
		return this.list.members().containsKey(this.node);
	}

	boolean hasLeft(HubNode other) {
		return this.left.contains(other.id());
	}

	boolean reaches(HubNode other) {
		return this.reachable.contains(other.id());
	}

	/**
	 * Return whether the list has exactly the reachable nodes, and all are in sync.
	 */
	boolean isSettled() {
		Set<HubNode> members = this.list.members().keySet();
		return hasAllMembers() && required().size() == members.size() && this.list.inSync().containsAll(members)
				&& this.reachable.size() == members.size() && this.candidates.isEmpty();
	}

	/**
	 * Return whether the node can confirm the list to a node that was paused, in place of
	 * the database.
	 */
	boolean canConfirmList() {
		return this.confirmed && required().contains(this.node);
	}

	void writeTo(WireWriter writer) {
		writer.writeString(this.node.id()).writeString(this.node.name());
		writer.writeLong(this.list.version()).writeString(this.list.toText());
		writer.writeAll(this.left, WireWriter::writeString).writeAll(this.reachable, WireWriter::writeString);
		writer.writeLong(this.synchronizedAt);
		writer.writeBoolean(this.refused).writeBoolean(this.confirmed).writeBoolean(this.adopting);
		writer.writeBoolean(this.shuttingDown).writeAll(this.candidates, WireWriter::writeString);
	}

	static MemberListView readFrom(WireReader reader) {
		return new MemberListView(new HubNode(WireFields.readName(reader), WireFields.readName(reader)),
				MemberList.parse(WireFields.readRevision(reader), reader.readString()), readIds(reader),
				readIds(reader), WireFields.readRevision(reader), reader.readBoolean(), reader.readBoolean(),
				reader.readBoolean(), reader.readBoolean(), readIds(reader));
	}

	private static Set<String> readIds(WireReader reader) {
		return Set.copyOf(reader.readAll(WireFields::readName));
	}

}
