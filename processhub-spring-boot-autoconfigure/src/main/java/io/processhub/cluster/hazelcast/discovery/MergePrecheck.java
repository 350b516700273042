/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Cluster;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.cluster.impl.SplitBrainJoinMessage;
import com.hazelcast.internal.cluster.impl.operations.SplitBrainMergeValidationOp;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.internal.server.ServerConnectionManager;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.processhub.cluster.direct.PollingWait;
import io.processhub.cluster.hazelcast.MemberAddresses;

/**
 * Prevents a merge into another cluster unless this member reaches all members of that
 * cluster.
 * <p>
 * If only some members cannot reach each other, Hazelcast removes one of them from the
 * cluster. However, it merges two clusters as soon as their oldest members reach each
 * other. Without this check, the removed member would therefore return within seconds and
 * block the cluster again, for as long as the network fault lasts.
 * <p>
 * The check uses Hazelcast's own merge validation request, which members accept from
 * outside of their cluster. The oldest member replies with its member list, and all
 * others reply with {@code null}.
 */
final class MergePrecheck {

	private static final Log logger = LogFactory.getLog(MergePrecheck.class);

	/**
	 * How long a check waits for a connection. A slower attempt continues in the
	 * background, and the next check can use it.
	 */
	private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

	private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(5);

	private final Cluster cluster;

	private Set<Address> lastUnreachable = Set.of();

	MergePrecheck(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Select the addresses with which Hazelcast may start a split-brain merge. Blocks
	 * while the candidates are queried.
	 * @param candidates addresses that do not belong to members of the local cluster
	 * @return the oldest member of each other cluster that is smaller than the local one,
	 * or whose members are all reachable. Returns all candidates if this member has not
	 * joined a cluster yet
	 */
	Collection<Address> filter(Collection<Address> candidates) {
		try {
			if (!candidates.isEmpty() && this.cluster instanceof ClusterServiceImpl service && service.isJoined()) {
				return filter(service.getNodeEngine().getNode(), candidates);
			}
		}
		catch (RuntimeException | LinkageError ex) {
			logger.debug("Could not check whether all members of other clusters are reachable", ex);
		}
		return candidates;
	}

	private synchronized Collection<Address> filter(Node node, Collection<Address> candidates) {
		SplitBrainJoinMessage local = node.createSplitBrainJoinMessage();
		Map<Address, Optional<SplitBrainJoinMessage>> replies = query(node, local, candidates);
		Set<Address> accepted = new HashSet<>();
		Set<Address> unreachable = new HashSet<>();
		replies.forEach((address, reply) -> reply.ifPresent((other) -> {
			Set<Address> missing = new HashSet<>();
			// Check that all members of the other cluster are reachable, unless it is
			// smaller. A smaller cluster merges into ours, and makes this check itself.
			if (other.getDataMemberCount() >= local.getDataMemberCount()) {
				missing.addAll(other.getMemberAddresses());
				missing.removeAll(local.getMemberAddresses());
				missing.removeAll(replies.keySet());
				List<Address> unlisted = missing.stream().filter((member) -> !candidates.contains(member)).toList();
				missing.removeAll(query(node, local, unlisted).keySet());
			}
			if (missing.isEmpty()) {
				accepted.add(address);
			}
			unreachable.addAll(missing);
		}));
		if (replies.values().stream().anyMatch(Optional::isPresent)) {
			report(unreachable);
		}
		return accepted;
	}

	/**
	 * Query several addresses in parallel.
	 * @return the replies, without the addresses that did not reply in time
	 */
	private Map<Address, Optional<SplitBrainJoinMessage>> query(Node node, SplitBrainJoinMessage request,
			Collection<Address> addresses) {
		ServerConnectionManager connections = node.getServer().getConnectionManager(EndpointQualifier.MEMBER);
		addresses.forEach((address) -> connections.getOrConnect(address, true));
		PollingWait.await(() -> addresses.stream().map(connections::get).allMatch(Objects::nonNull), CONNECT_TIMEOUT);
		Map<Address, Request> pending = new HashMap<>();
		for (Address address : addresses) {
			Connection connection = connections.get(address);
			if (connection != null) {
				pending.put(address, new Request(connection, send(node, request, address)));
			}
			else {
				discardStalledHandshakes(node, connections, address);
			}
		}
		long deadline = System.nanoTime() + REPLY_TIMEOUT.toNanos();
		Map<Address, Optional<SplitBrainJoinMessage>> replies = new HashMap<>();
		pending.forEach((address, sent) -> {
			Future<SplitBrainJoinMessage> reply = sent.reply();
			try {
				replies.put(address, Optional
					.ofNullable(reply.get(Math.max(1, deadline - System.nanoTime()), TimeUnit.NANOSECONDS)));
			}
			catch (TimeoutException ex) {
				reply.cancel(false);
				discard(node, address, sent.connection());
			}
			catch (ExecutionException | RuntimeException ex) {
				logger.debug("The merge validation request to " + address + " failed", ex);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		});
		return replies;
	}

	private Future<SplitBrainJoinMessage> send(Node node, SplitBrainJoinMessage request, Address address) {
		return node.getNodeEngine()
			.getOperationService()
			.createInvocationBuilder(ClusterServiceImpl.SERVICE_NAME, new SplitBrainMergeValidationOp(request), address)
			.setTryCount(1)
			.invoke();
	}

	/**
	 * Close a connection on which no reply has arrived, unless it leads to a member of
	 * the local cluster. TCP's retransmission backoff could otherwise block it for
	 * minutes after the network has recovered.
	 */
	private void discard(Node node, Address address, Connection connection) {
		if (node.getClusterService().getMember(address) == null) {
			connection.close("No reply to a merge validation request", null);
		}
	}

	/**
	 * Close the connections to an address whose handshake has received no reply, so that
	 * Hazelcast connects again. Hazelcast makes no new attempt while such a connection is
	 * open. It would keep the connection even after the peer has dropped it, because it
	 * sends nothing more on it and so sees no error.
	 */
	private void discardStalledHandshakes(Node node, ServerConnectionManager connections, Address address) {
		long limit = System.currentTimeMillis() - REPLY_TIMEOUT.toMillis();
		for (Connection connection : connections.getConnections()) {
			if (address.equals(connection.getRemoteAddress()) && connection.getRemoteUuid() == null
					&& connection.getStartTime() < limit) {
				discard(node, address, connection);
			}
		}
	}

	private void report(Set<Address> unreachable) {
		if (!unreachable.isEmpty() && !unreachable.equals(this.lastUnreachable)) {
			logger.warn(("This node stays apart from the rest of the cluster because it cannot reach %s. It rejoins "
					+ "when it reaches all nodes")
				.formatted(MemberAddresses.format(unreachable)));
		}
		this.lastUnreachable = unreachable;
	}

	private record Request(Connection connection, Future<SplitBrainJoinMessage> reply) {

	}

}
