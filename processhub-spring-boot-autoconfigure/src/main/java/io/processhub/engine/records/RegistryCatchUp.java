/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.records;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;

import org.jspecify.annotations.Nullable;

import io.processhub.cluster.Membership;
import io.processhub.directory.Slots;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Completes the registry of a joining node. If the directory has just lost every copy of
 * a slot, only the registries of older nodes have its records, and the new node would
 * start an existing process a second time. Before it accepts processes, the new node
 * therefore asks the oldest node to repair the slots in which their registries differ. A
 * node that rejoins after a network partition requests the same repair.
 */
public final class RegistryCatchUp {

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private final Registry registry;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final Membership membership;

	private final Requests requests;

	public RegistryCatchUp(Registry registry, Synchronizer synchronizer, Nodes nodes, Membership membership,
			Requests requests) {
		this.registry = registry;
		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.membership = membership;
		this.requests = requests;
	}

	/**
	 * Request a repair, and load the repaired slots.
	 * @return completes normally even without a reply, so that an unresponsive node
	 * cannot prevent the start. The periodic synchronization then repairs the slots
	 */
	public CompletionStage<?> run() {
		return requestRepair(this.registry::digest).thenCompose(this.synchronizer::fetch)
			.handle((loaded, failure) -> true);
	}

	/**
	 * Ask the oldest other node to repair the slots in which its registry differs from
	 * the given digests.
	 * @return completes with those slots, or with none if no node has replied
	 */
	public CompletionStage<List<Integer>> requestRepair(IntToLongFunction digests) {
		Cluster cluster = this.nodes.cluster();
		String oldest = oldestOther(cluster);
		if (oldest == null) {
			return CompletableFuture.completedStage(List.of());
		}
		return this.requests
			.ask(oldest, MessageKind.REPAIR, Slots.COUNT * Long.BYTES, TIMEOUT,
					(writer) -> Slots.all().forEach((slot) -> writer.writeLong(digests.applyAsLong(slot))))
			.thenApply(RegistryCatchUp::readSlots)
			.exceptionally((failure) -> List.of());
	}

	private @Nullable String oldestOther(Cluster cluster) {
		List<String> others = cluster.others().stream().map((node) -> cluster.member(node.id())).toList();
		return this.membership.members().stream().filter(others::contains).findFirst().orElse(null);
	}

	private static List<Integer> readSlots(WireReader reply) {
		List<Integer> slots = reply.readAll(WireReader::readInt);
		return Slots.all().stream().filter(slots::contains).toList();
	}

	/**
	 * Handle the request of a node that joins or rejoins.
	 * @return the body of the reply
	 */
	public CompletionStage<Consumer<WireWriter>> requested(WireReader request) {
		List<Integer> different = new ArrayList<>();
		for (int slot : Slots.all()) {
			if (request.readLong() != this.registry.digest(slot)) {
				different.add(slot);
			}
		}
		return this.synchronizer.repair(different)
			.handle((repaired, failure) -> (writer) -> writer.writeAll(different, WireWriter::writeInt));
	}

}
