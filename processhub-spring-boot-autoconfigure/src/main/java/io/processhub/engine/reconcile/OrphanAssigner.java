/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.reconcile;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotReply;
import io.processhub.directory.Slots;
import io.processhub.engine.placement.Loads;
import io.processhub.engine.placement.Replicas;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.wire.WireReader;

/**
 * Finds new nodes for orphans, which are processes whose node is gone. Takes over the
 * orphans that belong on this node, and asks the respective target nodes to take over the
 * others.
 */
public final class OrphanAssigner {

	private final HubContext context;

	private final Registry registry;

	private final Nodes nodes;

	private final Replicas replicas;

	private final Requests requests;

	private final NodeReadiness readiness;

	private final Takeover takeover;

	private final OrphanBacklog backlog;

	private final Loads loads;

	/**
	 * The ids of the orphans for which messages are waiting.
	 */
	private final Set<String> demanded = new LinkedHashSet<>();

	private final CoalescingTask demands;

	private final MissingLabelsWarning waiting;

	public OrphanAssigner(HubContext context, Registry registry, Nodes nodes, Replicas replicas, Requests requests,
			NodeReadiness readiness, Takeover takeover, OrphanBacklog backlog, Loads loads) {
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.replicas = replicas;
		this.requests = requests;
		this.readiness = readiness;
		this.takeover = takeover;
		this.backlog = backlog;
		this.loads = loads;
		this.demands = new CoalescingTask(context.background(), "Takeover on demand", this::assignDemanded);
		this.waiting = new MissingLabelsWarning(context.hubId());
	}

	void adopt(Cluster cluster, Map<Integer, SlotReply> replies) {
		List<ProcessRecord> orphans = replies.values().stream().flatMap((reply) -> reply.records().stream()).toList();
		this.waiting.update(cluster, assign(cluster, orphans, false));
	}

	/**
	 * Have a process taken over ahead of the {@link OrphanBacklog}, because a message is
	 * waiting for it. A request that cannot be served now is dropped.
	 * @param record the record of a process whose node has left
	 */
	public void demand(ProcessRecord record) {
		ProcessType type = this.context.types().get(record.spec().type());
		if (type == null || (type.isStored() && type.idle(record.id()) != null)) {
			synchronized (this.demanded) {
				this.demanded.add(record.id());
			}
			this.demands.trigger();
		}
	}

	private CompletionStage<?> assignDemanded() {
		List<String> ids;
		synchronized (this.demanded) {
			ids = List.copyOf(this.demanded);
			this.demanded.clear();
		}
		if (this.readiness.mayAct()) {
			Cluster cluster = this.loads.takeover();
			assign(cluster,
					ids.stream()
						.map(this.registry::get)
						.filter((record) -> record != null && cluster.member(record.node()) == null)
						.toList(),
					true);
		}
		return CompletableFuture.completedStage(null);
	}

	/**
	 * Pass each orphan to the node that is to take it over.
	 * @param demanded whether messages are waiting for the orphans
	 * @return the orphans for which there is no node
	 */
	private List<ProcessRecord> assign(Cluster cluster, List<ProcessRecord> records, boolean demanded) {
		Map<String, List<ProcessRecord>> byTarget = new HashMap<>();
		List<ProcessRecord> unplaceable = new ArrayList<>();
		for (ProcessRecord orphan : records) {
			// A node that is missing from the view may just not have announced itself
			// yet. Treat it as gone only if it was seen to depart, or if it is known
			// for every member whether it runs the hub
			boolean gone = cluster.complete() || this.nodes.isDeparted(orphan.node());
			// Find a new node only for replica 0. The node that runs replica 0
			// replaces the other lost replicas
			String target = (gone && orphan.replicaNumber() == 0) ? this.replicas.successor(cluster, orphan) : null;
			if (target != null) {
				byTarget.computeIfAbsent(target, (node) -> new ArrayList<>()).add(orphan);
			}
			else if (gone && orphan.replicaNumber() == 0) {
				unplaceable.add(orphan);
			}
		}
		byTarget.forEach((target, orphans) -> {
			String member = cluster.member(target);
			if (target.equals(this.context.node().id())) {
				takeOver(orphans, demanded);
			}
			else if (member != null) {
				this.requests.sendOneWay(member, MessageKind.ADOPT, orphans.size() * 96,
						(writer) -> writer.writeAll(orphans, (to, record) -> record.writeTo(to))
							.writeBoolean(demanded));
			}
		});
		return unplaceable;
	}

	private void takeOver(List<ProcessRecord> orphans, boolean demanded) {
		if (demanded) {
			this.backlog.takeOverDemanded(orphans);
		}
		else {
			this.backlog.takeOver(orphans);
		}
	}

	/**
	 * Take over the orphans that another node has found and sent to this node.
	 */
	public void adopt(WireReader message) {
		Cluster cluster = this.nodes.cluster();
		List<ProcessRecord> orphans = message.readAll(ProcessRecord::readFrom)
			.stream()
			.filter((record) -> record.replicaNumber() == 0 && cluster.member(record.node()) == null
					&& !contradicts(record))
			.toList();
		boolean demanded = message.readBoolean();
		if (this.readiness.mayAct()) {
			takeOver(orphans, demanded);
		}
		else {
			// The sender may have gained the quorum first, and repeats its request only
			// in its next sweep
			this.takeover.sweepLater(orphans.stream().map((orphan) -> Slots.of(orphan.process())).toList());
		}
	}

	/**
	 * Return whether the registry assigns the process to a different node under the same
	 * epoch. If so, either the registry's record or the given one is corrupt.
	 */
	private boolean contradicts(ProcessRecord record) {
		ProcessRecord known = this.registry.get(record.id());
		return known != null && known.epoch() == record.epoch() && !known.node().equals(record.node());
	}

}
