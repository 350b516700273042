/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;

import io.processhub.cluster.NodeRegistration;
import io.processhub.cluster.NodeRegistration.Snapshot;
import io.processhub.cluster.NodeTable.Row;
import io.processhub.cluster.hazelcast.MemberAddresses;
import io.processhub.cluster.hazelcast.discovery.AwaitedNode.Reason;

/**
 * Registers a member that has found its cluster without the node table, and checks that
 * the table and the cluster agree: a store has one cluster, and a cluster has one store.
 * <p>
 * Of two nodes that start at the same time in separate clusters, the one that has
 * registered first continues. As in {@link NodeTableJoiner}, a node marks its row as
 * joined and then reads the table again, so that at least one sees the mark of the other.
 */
public final class NodeTableCheck {

	private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

	private final Cluster cluster;

	private final NodeRegistration registration;

	private final Duration refusalDelay;

	private NodeTableCheck(Cluster cluster, NodeRegistration registration, Duration refusalDelay) {
		this.cluster = cluster;
		this.registration = registration;
		this.refusalDelay = refusalDelay;
	}

	/**
	 * Register a running member until it shuts down. Blocks while the table and the
	 * cluster disagree, because a node may just have been killed, or two clusters may be
	 * about to merge.
	 * @param name the name of the node, or {@code null} to use its address
	 * @throws HazelcastClusterJoinException if they still disagree after the given delay
	 */
	public static void register(HazelcastInstance instance, NodeRegistration registration, @Nullable String name,
			Duration refusalDelay) {
		Cluster cluster = instance.getCluster();
		String address = address(cluster.getLocalMember());
		registration.register((name != null) ? name : address, address,
				cluster.getLocalMember().getVersion().toString(),
				(rowId) -> NodeTableDiscovery.isMember(cluster, rowId));
		instance.getLifecycleService().addLifecycleListener((event) -> {
			if (event.getState() == LifecycleState.SHUTDOWN) {
				registration.close();
			}
		});
		try {
			new NodeTableCheck(cluster, registration, refusalDelay).awaitAgreement();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted while checking the node table", ex);
		}
	}

	private void awaitAgreement() throws InterruptedException {
		long deadline = System.nanoTime() + this.refusalDelay.toNanos();
		for (RuntimeException problem = markAsJoined(); problem != null; problem = markAsJoined()) {
			this.registration.setJoined(false);
			if (System.nanoTime() - deadline >= 0) {
				throw problem;
			}
			Thread.sleep(POLL_INTERVAL);
		}
	}

	private @Nullable RuntimeException markAsJoined() throws InterruptedException {
		RuntimeException problem = findProblem();
		if (problem != null) {
			return problem;
		}
		this.registration.setJoined(true);
		return findProblem();
	}

	private @Nullable RuntimeException findProblem() throws InterruptedException {
		try {
			Snapshot table = this.registration.refresh()
				.get(NodeRegistration.REFUSAL_DELAY.toMillis(), TimeUnit.MILLISECONDS);
			List<AwaitedNode> strangers = findOtherCluster(table, this.registration.readOtherClusters());
			return strangers.isEmpty() ? findOtherStore(table)
					: HazelcastClusterJoinException.otherCluster(address(this.cluster.getLocalMember()), strangers);
		}
		catch (ExecutionException | TimeoutException | RuntimeException ex) {
			return new HazelcastClusterJoinException("This node cannot read the node table: %s."
				.formatted(NestedExceptionUtils.getMostSpecificCause(ex)), Reason.UNCERTAIN.remedy());
		}
	}

	private List<AwaitedNode> findOtherCluster(Snapshot table, Map<String, List<Row>> otherNames) {
		Row local = RowClassifier.localRow(table, this.registration.id());
		List<AwaitedNode> running = new ArrayList<>(RowClassifier.classifyOtherClusters(otherNames, local));
		for (Row row : table.rows()) {
			boolean earlier = table.rows().indexOf(row) < table.rows().indexOf(local);
			if (!row.equals(local) && NodeRegistration.isRecent(row) && (row.node().joined() || earlier)) {
				Reason reason = RowClassifier.hasProtocolOf(row, local) ? Reason.NOT_FOUND : Reason.OTHER_PROTOCOL;
				NodeTableDiscovery.addresses(row)
					.forEach((address) -> running.add(new AwaitedNode(address, row.node(), reason)));
			}
		}
		// Compare addresses, because a member that the application configures has no row
		// id
		running.removeIf((node) -> otherMembers()
			.anyMatch((member) -> address(member).equals(MemberAddresses.format(node.address()))));
		return running;
	}

	/**
	 * One row is enough, because the row of a member that has lost the database may have
	 * been removed.
	 */
	private @Nullable RuntimeException findOtherStore(Snapshot table) {
		List<Member> registered = otherMembers()
			.filter((member) -> member.getAttribute(NodeTableDiscovery.ROW_ID) != null)
			.toList();
		Set<String> rowIds = table.rows().stream().map((row) -> row.node().id()).collect(Collectors.toSet());
		if (registered.isEmpty() || registered.stream()
			.anyMatch((member) -> rowIds.contains(member.getAttribute(NodeTableDiscovery.ROW_ID)))) {
			return null;
		}
		return new HazelcastClusterJoinException(
				"This node does not start, because the nodes that it has found at %s store their processes in another database."
					.formatted(MemberAddresses.format(registered.stream().map(Member::getAddress).toList())),
				"Give all nodes the same database and 'processhub.store.jdbc.table-prefix'. If each has an embedded database, "
						+ "set 'processhub.store.type' to 'none'. If they belong to another deployment, set another 'processhub.cluster.name'.");
	}

	private Stream<Member> otherMembers() {
		return this.cluster.getMembers().stream().filter((member) -> !member.localMember());
	}

	private static String address(Member member) {
		return MemberAddresses.format(member.getAddress());
	}

}
