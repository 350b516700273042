/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.placement;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.cluster.LoadSource;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.EscapingLog;
import io.processhub.registry.Registry;
import io.processhub.strategy.DistributionStrategy;
import io.processhub.strategy.LoadAwareStrategy;
import io.processhub.strategy.LoadSample;
import io.processhub.strategy.NodeLoad;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.wire.WireReader;

/**
 * Collects the load of all nodes if the distribution strategy is load-aware. Every node
 * reports to the leader, which is the oldest node that accepts processes, and the leader
 * sends the result to all nodes. Placing a process therefore needs no request to another
 * node.
 */
public final class Loads {

	/**
	 * The documentation of {@code LoadBalanced} gives users this logger name, so the name
	 * must not follow the package of the class.
	 */
	private static final Log logger = EscapingLog.of("io.processhub.engine.Loads");

	/**
	 * The delay between a view change and this node's report to the possibly new leader.
	 */
	private static final Duration REPORT_DELAY = Duration.ofMillis(500);

	/**
	 * How long the leader waits for further reports before it publishes the loads.
	 */
	private static final Duration PUBLISH_DELAY = Duration.ofMillis(100);

	private final HubContext context;

	private final Registry registry;

	private final Nodes nodes;

	private final ProcessSupervisor supervisor;

	private final Replicas replicas;

	private final Requests requests;

	private final NodeReadiness readiness;

	private final LoadSource load;

	private final @Nullable LoadAwareStrategy strategy;

	private final LoadHistory history;

	private final AtomicBoolean reportScheduled = new AtomicBoolean();

	private final AtomicBoolean publishScheduled = new AtomicBoolean();

	/**
	 * The latest loads from the leader, by node id.
	 */
	private volatile Map<String, NodeLoad> leaderLoads = Map.of();

	public Loads(HubContext context, Registry registry, Nodes nodes, ProcessSupervisor supervisor, Replicas replicas,
			Requests requests, NodeReadiness readiness, LoadSource load, DistributionStrategy distribution) {
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.supervisor = supervisor;
		this.replicas = replicas;
		this.requests = requests;
		this.readiness = readiness;
		this.load = load;
		this.strategy = (distribution instanceof LoadAwareStrategy aware) ? aware : null;
		this.history = new LoadHistory((this.strategy != null) ? this.strategy.maxHistorySize() : 1);
	}

	/**
	 * Return how often this node reports its load, or {@code null} if the strategy is not
	 * load-aware.
	 */
	public @Nullable Duration interval() {
		return (this.strategy != null) ? this.strategy.pushInterval() : null;
	}

	/**
	 * Return the cluster snapshot to use for placing the processes of a lost node. Its
	 * placement is deterministic, so all nodes that have the same view choose the same
	 * node for each process.
	 */
	public Cluster takeover() {
		Cluster cluster = this.nodes.cluster();
		return (this.strategy != null) ? cluster.with(this.strategy.takeover(cluster.view(), known(cluster))) : cluster;
	}

	/**
	 * Return the cluster snapshot that this node uses to place one batch of processes.
	 */
	public Cluster batch() {
		Cluster cluster = this.nodes.cluster();
		return (this.strategy != null) ? cluster.with(this.strategy.batch(cluster.view(), present(cluster))) : cluster;
	}

	/**
	 * Return whether the node that was recently chosen for a new process is still a valid
	 * target.
	 */
	public boolean isStillValidTarget(Cluster cluster, StoredSpec spec, HubNode node) {
		return (this.strategy != null) ? cluster.view().targets().contains(node) && cluster.mayRun(node, spec)
				: node.equals(cluster.target(spec));
	}

	/**
	 * Return whether the node that was recently chosen for a migration is still a valid
	 * target.
	 */
	public boolean isStillValidTarget(Cluster cluster, ProcessRecord here, HubNode node, boolean rebalancing) {
		if (this.strategy == null) {
			return node.equals(this.replicas.decide(cluster, here, rebalancing).destination());
		}
		boolean free = !rebalancing || this.registry.on(node.id(), here.process()) == null;
		return free && cluster.view().targets().contains(node) && cluster.mayRun(node, here.spec());
	}

	/**
	 * Return how many processes this node must migrate to each other node to get down to
	 * its share.
	 * @return the counts by node, oldest node first, or {@code null} if the strategy is
	 * not load-aware, in which case the target is determined for each process separately
	 */
	public @Nullable Map<HubNode, Integer> surplus() {
		if (this.strategy == null) {
			return null;
		}
		Cluster cluster = this.nodes.cluster();
		Map<String, NodeLoad> loads = present(cluster);
		return LoadTransfer.of(cluster.view().local(), this.strategy.shares(cluster.view(), loads), loads);
	}

	/**
	 * Return the current load of each node that accepts processes. The capacity comes
	 * from the leader, and the process count from this node's registry.
	 */
	private Map<String, NodeLoad> present(Cluster cluster) {
		Map<String, NodeLoad> loads = new HashMap<>();
		for (HubNode node : cluster.view().targets()) {
			NodeLoad load = this.leaderLoads.get(node.id());
			loads.put(node.id(), load(node, (load != null) ? load.capacity() : 1));
		}
		return loads;
	}

	/**
	 * Return the loads by node id for a failover, in which all nodes must calculate with
	 * the same figures. Use the figures that the leader has published, and the process
	 * counts of the registry for nodes that the leader has not reported. Departed nodes
	 * that still have processes in the registry are included.
	 */
	private Map<String, NodeLoad> known(Cluster cluster) {
		Map<String, NodeLoad> loads = new HashMap<>();
		cluster.view().targets().forEach((node) -> loads.put(node.id(), load(node, 1)));
		for (String node : this.registry.nodes()) {
			if (cluster.member(node) == null) {
				loads.put(node, new NodeLoad(1, this.registry.countOnNode(node)));
			}
		}
		this.leaderLoads.forEach((node, load) -> {
			if (loads.containsKey(node)) {
				loads.put(node, load);
			}
		});
		return loads;
	}

	/**
	 * Report the load of this node to the leader.
	 */
	public void report() {
		Cluster cluster = this.nodes.cluster();
		HubNode leader = leader(cluster);
		boolean counts = this.readiness.isRunning() && cluster.acceptsProcessesHere();
		if (this.strategy == null || leader == null || !counts) {
			return;
		}
		LoadSample sample = new LoadSample(this.load.cpu(), this.load.heap(),
				Math.max(0, this.supervisor.mailboxDepth()), this.supervisor.size());
		String member = cluster.member(leader.id());
		if (cluster.isHere(leader)) {
			this.history.add(leader.id(), sample);
			schedulePublish();
		}
		else if (member != null) {
			this.requests.sendOneWay(member, MessageKind.LOAD, 32, (writer) -> LoadMessages.write(sample, writer));
		}
	}

	private static @Nullable HubNode leader(Cluster cluster) {
		List<HubNode> targets = cluster.view().targets();
		return targets.isEmpty() ? null : targets.get(0);
	}

	private void schedulePublish() {
		if (this.publishScheduled.compareAndSet(false, true)) {
			this.context.later(PUBLISH_DELAY, () -> {
				this.publishScheduled.set(false);
				publish();
			});
		}
	}

	/**
	 * As the leader, send the loads of all nodes to all nodes.
	 */
	private void publish() {
		Cluster cluster = this.nodes.cluster();
		HubNode leader = leader(cluster);
		if (this.strategy == null || leader == null || !cluster.isHere(leader) || !this.readiness.isRunning()) {
			return;
		}
		Map<String, NodeLoad> before = this.leaderLoads;
		this.history.retain(cluster.view().targets());
		Map<String, NodeLoad> loads = new HashMap<>();
		for (HubNode node : cluster.view().targets()) {
			List<LoadSample> samples = this.history.of(node.id());
			NodeLoad known = before.get(node.id());
			// Calculate the capacity from the samples. If there are none yet, as on a new
			// leader, keep the capacity that was last published
			if (!samples.isEmpty()) {
				double capacity = LoadMessages.round(this.strategy.capacity(samples));
				logger.debug("Hub '%s' gives %s a capacity of %s after %d reports".formatted(this.context.hubId(), node,
						capacity, samples.size()));
				loads.put(node.id(), load(node, capacity));
			}
			else if (known != null) {
				loads.put(node.id(), load(node, known.capacity()));
			}
		}
		this.leaderLoads = Collections.unmodifiableMap(new TreeMap<>(loads));
		for (HubNode node : cluster.others()) {
			String member = cluster.member(node.id());
			if (member != null) {
				this.requests.sendOneWay(member, MessageKind.LOADS, 16 + loads.size() * 24,
						(writer) -> LoadMessages.write(loads, writer));
			}
		}
	}

	private NodeLoad load(HubNode node, double capacity) {
		return new NodeLoad(capacity, this.registry.countOnNode(node.id()));
	}

	/**
	 * As the leader, record a load sample that a node has sent.
	 */
	public void onSample(String member, WireReader message) {
		LoadSample sample = LoadMessages.readSample(message);
		Cluster cluster = this.nodes.cluster();
		for (HubNode node : cluster.view().targets()) {
			if (member.equals(cluster.member(node.id()))) {
				this.history.add(node.id(), sample);
				if (!this.leaderLoads.containsKey(node.id())) {
					schedulePublish();
				}
			}
		}
	}

	/**
	 * Return the latest loads from the leader.
	 */
	public Map<String, NodeLoad> leaderLoads() {
		return this.leaderLoads;
	}

	/**
	 * Apply the loads that a member has sent, if that member is the leader.
	 */
	public void onLeaderLoads(String member, WireReader message) {
		Map<String, NodeLoad> loads = LoadMessages.readLoads(message);
		Cluster cluster = this.nodes.cluster();
		HubNode leader = leader(cluster);
		if (leader != null && !cluster.isHere(leader) && member.equals(cluster.member(leader.id()))) {
			this.leaderLoads = loads;
		}
	}

	/**
	 * Report the load soon after a change of the view, because there may be a new leader.
	 */
	public void clusterChanged(Cluster before, Cluster after) {
		if (this.strategy != null && before.view() != after.view() && this.reportScheduled.compareAndSet(false, true)) {
			this.context.later(REPORT_DELAY, () -> {
				this.reportScheduled.set(false);
				report();
			});
		}
	}

}
