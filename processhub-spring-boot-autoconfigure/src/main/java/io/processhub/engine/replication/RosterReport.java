/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.processhub.HubNode;
import io.processhub.directory.WireFields;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A node's report on how current its holder sets are. A holder set names the nodes that
 * hold the state of a process. A node <em>synchronizes</em> by copying the holder sets
 * from the other nodes.
 *
 * @param informed whether the node has synchronized since it started
 * @param uninterrupted whether the node has synchronized and has lost no node since
 * @param present the ids of the nodes in its view
 * @param missing the nodes that it has lost, and that may still be running
 * @param lostSinceSync the ids of the nodes that it has lost since its last
 * synchronization, and that are still missing or have terminated
 * @param terminatedSinceSync the missing nodes that have restarted since its last
 * synchronization, and the nodes that have shut down since then if there are several
 * @param presentAtSync the ids of the nodes in its view at its last synchronization
 * @param largestAtSync the largest cluster size that it knew at its last synchronization
 * @param attemptedViews the later views in which another node has synchronized with it
 * before it had synchronized itself. Other nodes may have run processes in these views
 * @param stamp the member list under which the node has replied
 */
record RosterReport(boolean informed, boolean uninterrupted, Set<String> present, List<HubNode> missing,
		List<String> lostSinceSync, List<HubNode> terminatedSinceSync, Set<String> presentAtSync, int largestAtSync,
		List<Set<String>> attemptedViews, ListStamp stamp) {

	RosterReport with(ListStamp stamp) {
		return stamp.equals(this.stamp) ? this
				: new RosterReport(this.informed, this.uninterrupted, this.present, this.missing, this.lostSinceSync,
						this.terminatedSinceSync, this.presentAtSync, this.largestAtSync, this.attemptedViews, stamp);
	}

	/**
	 * Return whether the responding nodes form a majority of each view in which the
	 * cluster may last have run processes: the view of the reporting node's last
	 * synchronization, and every {@linkplain #attemptedViews() attempted view}.
	 */
	boolean confirmsMajority(Set<String> responders) {
		return (!this.informed || countKept(this.presentAtSync, responders) > countLost(responders))
				&& this.attemptedViews.stream().allMatch((view) -> isMajority(view, responders));
	}

	/**
	 * Return whether the given nodes are a majority of the view of the last
	 * synchronization, including the nodes of that view that have stopped since.
	 */
	boolean isMajorityAtSync(Set<String> nodes) {
		return isMajority(this.presentAtSync, nodes);
	}

	/**
	 * Return the ids of the present and the missing nodes.
	 */
	Stream<String> knownNodes() {
		return Stream.concat(this.present.stream(), this.missing.stream().map(HubNode::id));
	}

	private static boolean isMajority(Set<String> view, Set<String> nodes) {
		return 2 * countKept(view, nodes) > view.size();
	}

	private static int countKept(Set<String> view, Set<String> responders) {
		return (int) view.stream().filter(responders::contains).count();
	}

	/**
	 * Count the nodes that have not responded, among those that the reporting node sees
	 * now or has lost since its last synchronization. They may have run processes without
	 * the reporting node.
	 */
	private int countLost(Set<String> responders) {
		return (int) Stream.concat(this.lostSinceSync.stream(), this.present.stream())
			.filter((node) -> !responders.contains(node))
			.count();
	}

	void writeTo(WireWriter writer) {
		writer.writeBoolean(this.informed).writeBoolean(this.uninterrupted);
		writer.writeAll(this.present, WireWriter::writeString);
		writer.writeAll(this.missing, RosterReport::writeNode);
		writer.writeAll(this.lostSinceSync, WireWriter::writeString);
		writer.writeAll(this.terminatedSinceSync, RosterReport::writeNode);
		writer.writeAll(this.presentAtSync, WireWriter::writeString).writeInt(this.largestAtSync);
		writer.writeAll(this.attemptedViews, (to, view) -> to.writeAll(view, WireWriter::writeString));
		this.stamp.writeTo(writer);
	}

	private static void writeNode(WireWriter writer, HubNode node) {
		writer.writeString(node.id()).writeString(node.name());
	}

	static RosterReport readFrom(WireReader reader) {
		return new RosterReport(reader.readBoolean(), reader.readBoolean(), readView(reader),
				reader.readAll(RosterReport::readNode), reader.readAll(WireFields::readName),
				reader.readAll(RosterReport::readNode), readView(reader), WireFields.readNumber(reader),
				reader.readAll(RosterReport::readView), ListStamp.readFrom(reader));
	}

	static Set<String> readView(WireReader reader) {
		return new LinkedHashSet<>(reader.readAll(WireFields::readName));
	}

	private static HubNode readNode(WireReader reader) {
		return new HubNode(WireFields.readName(reader), WireFields.readName(reader));
	}

}
