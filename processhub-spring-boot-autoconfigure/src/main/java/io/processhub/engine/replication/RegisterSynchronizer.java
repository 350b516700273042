/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import io.processhub.directory.Slots;
import io.processhub.directory.WireFields;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.ListedMembers;
import io.processhub.engine.view.Nodes;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Fetches the holder sets, which list the nodes that hold the replicated state of each
 * process, from all other nodes after nodes have joined or left. Only the slots whose
 * digests differ are transferred.
 */
final class RegisterSynchronizer {

	private static final int PAGE_SIZE = 10_000;

	private final HubContext context;

	private final Nodes nodes;

	private final Requests requests;

	private final RegisterTable table;

	private final Roster roster;

	RegisterSynchronizer(HubContext context, Nodes nodes, Requests requests, RegisterTable table, Roster roster) {
		this.context = context;
		this.nodes = nodes;
		this.requests = requests;
		this.table = table;
		this.roster = roster;
	}

	/**
	 * Make one attempt to fetch the holder sets from the other nodes, and record in the
	 * {@link Roster} whether this node now knows all of them.
	 * <p>
	 * A reply counts only if its sender has the same view as this node. The sender then
	 * has this node in its view, so it also sends this node the holder sets that it
	 * publishes later.
	 */
	CompletionStage<Void> synchronize() {
		long version = this.roster.version();
		Cluster cluster = this.nodes.cluster();
		String local = this.context.node().id();
		ListedMembers listed = this.roster.listed();
		RosterReport own = this.roster.report(listed);
		Map<String, RosterReport> reports = new LinkedHashMap<>(Map.of(local, own));
		List<CompletableFuture<?>> pulls = new ArrayList<>();
		cluster.members().forEach((node, member) -> {
			if (!node.equals(local) && !cluster.isForeign(node)) {
				pulls.add(pull(member, own.present(), 0).thenAccept((report) -> {
					// Count only a node that has the same view. A node with another view
					// has not recorded this attempt in Roster.attempted(), on which later
					// checks for a second quorum rely
					if (report.present().equals(own.present())) {
						synchronized (reports) {
							reports.put(node, report);
						}
					}
				}).exceptionally((failure) -> null));
			}
		});
		return CompletableFuture.allOf(pulls.toArray(CompletableFuture[]::new)).thenRunAsync(() -> {
			Responders responders = new Responders(reports, listed);
			if (responders.knowAllHolderSets(this.nodes)) {
				this.roster.synchronizedWith(version, responders.missing());
			}
			else if (responders.isBlocked()) {
				this.roster.blocked(version, responders.awaited());
			}
		}, this.context.background());
	}

	/**
	 * Copy the holder sets of a member, page by page.
	 * @return completes with the report that the member sent with the first page
	 */
	private CompletableFuture<RosterReport> pull(String member, Set<String> view, int firstSlot) {
		long[] digests = this.table.digests();
		return this.requests
			.ask(member, MessageKind.REGISTER_SYNC, 10 * Slots.COUNT, RegisterChannels.TIMEOUT, (writer) -> {
				writer.writeAll(view, WireWriter::writeString).writeInt(firstSlot);
				Arrays.stream(digests).forEach(writer::writeLong);
			})
			.thenCompose((reply) -> {
				RosterReport report = RosterReport.readFrom(reply);
				long floor = WireFields.readRevision(reply);
				int nextSlot = WireFields.readNumber(reply);
				if (nextSlot <= firstSlot) {
					throw new WireException("Slot " + nextSlot + " does not follow slot " + firstSlot);
				}
				reply.readAll((from) -> Map.entry(WireFields.readProcess(from), HolderSet.readFrom(from)))
					.forEach((each) -> this.table.learn(each.getKey(), each.getValue()));
				this.table.raiseFloor(floor);
				return (nextSlot < Slots.COUNT) ? pull(member, view, nextSlot).thenApply((later) -> report)
						: CompletableFuture.completedFuture(report);
			});
	}

	/**
	 * Handle the request of another node for a page of holder sets.
	 * @return a callback that writes the reply
	 */
	Consumer<WireWriter> serve(WireReader request) {
		Set<String> view = RosterReport.readView(request);
		int slot = WireFields.readNumber(request);
		long[] theirs = new long[Slots.COUNT];
		Arrays.setAll(theirs, (each) -> request.readLong());
		RosterReport report = this.roster.attempted(view);
		long[] ours = this.table.digests();
		List<Map.Entry<String, HolderSet>> page = new ArrayList<>();
		for (; slot < Slots.COUNT && page.size() < PAGE_SIZE; slot++) {
			if (ours[slot] != theirs[slot]) {
				this.table.snapshot(slot).forEach((id, register) -> {
					if (register.holders() != null) {
						page.add(Map.entry(id, register.holders()));
					}
				});
			}
		}
		int nextSlot = slot;
		return (writer) -> {
			report.writeTo(writer);
			writer.writeLong(this.table.floor()).writeInt(nextSlot);
			writer.writeAll(page, (to, each) -> each.getValue().writeTo(to.writeString(each.getKey())));
		};
	}

}
