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
 * A node's report on how complete its knowledge of the registers is.
 *
 * @param informed whether the node has copied the holder sets of the cluster since it
 * started
 * @param uninterrupted whether the node is informed and has lost no node since it last
 * copied the holder sets
 * @param present the ids of the nodes in its view
 * @param missing the nodes that it has lost, and that may still be running
 * @param lostSinceSync the ids of the missing or restarted nodes that it has lost since
 * it last copied the holder sets
 * @param restartedSinceSync the nodes that have restarted since then while they were
 * missing
 * @param presentAtSync the ids of the nodes that were in its view at that time
 * @param largestAtSync the largest cluster size that it knew at that time
 * @param attemptedViews the later views in which it has served a synchronization without
 * completing its own, so that other nodes may have continued with them
 */
record RosterReport(boolean informed, boolean uninterrupted, Set<String> present, List<HubNode> missing,
		List<String> lostSinceSync, List<HubNode> restartedSinceSync, Set<String> presentAtSync, int largestAtSync,
		List<Set<String>> attemptedViews) {

	/**
	 * Return whether the responders form a majority of the last synchronized view and of
	 * every {@linkplain #attemptedViews() attempted view}, which are the views in which
	 * the cluster may last have worked.
	 */
	boolean confirmsMajority(Set<String> responders) {
		return (!this.informed || countKept(this.presentAtSync, responders) > countLost(responders))
				&& this.attemptedViews.stream().allMatch((view) -> 2 * countKept(view, responders) > view.size());
	}

	private static int countKept(Set<String> view, Set<String> responders) {
		return (int) view.stream().filter(responders::contains).count();
	}

	/**
	 * Return how many of the nodes seen since the last synchronization may have worked
	 * without this node, and are not among the responders.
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
		writer.writeAll(this.restartedSinceSync, RosterReport::writeNode);
		writer.writeAll(this.presentAtSync, WireWriter::writeString).writeInt(this.largestAtSync);
		writer.writeAll(this.attemptedViews, (to, view) -> to.writeAll(view, WireWriter::writeString));
	}

	private static void writeNode(WireWriter writer, HubNode node) {
		writer.writeString(node.id()).writeString(node.name());
	}

	static RosterReport readFrom(WireReader reader) {
		return new RosterReport(reader.readBoolean(), reader.readBoolean(), readView(reader),
				reader.readAll(RosterReport::readNode), reader.readAll(WireFields::readName),
				reader.readAll(RosterReport::readNode), readView(reader), WireFields.readNumber(reader),
				reader.readAll(RosterReport::readView));
	}

	static Set<String> readView(WireReader reader) {
		return new LinkedHashSet<>(reader.readAll(WireFields::readName));
	}

	private static HubNode readNode(WireReader reader) {
		return new HubNode(WireFields.readName(reader), WireFields.readName(reader));
	}

}
