/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.hazelcast.cluster.Address;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.NodeRegistration;
import io.processhub.cluster.NodeRegistration.Snapshot;
import io.processhub.cluster.NodeTable.Row;
import io.processhub.cluster.hazelcast.discovery.AwaitedNode.Reason;
import io.processhub.cluster.hazelcast.discovery.PortMonitor.State;

/**
 * Decides for which rows of the node table a starting node must wait. A node counts as
 * dead only if its heartbeat is stale and its port is closed. Neither is sufficient
 * alone: a database outage stops the heartbeats of running nodes, and a firewall hides
 * their ports. A stale row is also ignored if the node at its address confirms that it
 * uses another database, of which this one may be a copy.
 */
final class RowClassifier {

	private static final Log logger = LogFactory.getLog(RowClassifier.class);

	private final String localId;

	private final Ports ports;

	private final Duration suspensionTimeout;

	private final Map<String, Observation> observations = new HashMap<>();

	private final List<Row> foreignRows = new ArrayList<>();

	/**
	 * Create a new {@code RowClassifier}.
	 * @param suspensionTimeout how long to wait for a node that has a stale heartbeat and
	 * an open port
	 */
	RowClassifier(String localId, Ports ports, Duration suspensionTimeout) {
		this.localId = localId;
		this.ports = ports;
		this.suspensionTimeout = suspensionTimeout;
	}

	/**
	 * Return the nodes to wait for.
	 * @param table a current read of the table
	 * @param elapsed the time since the registration of this node
	 * @throws IllegalStateException if the row of this node is missing
	 */
	List<AwaitedNode> classify(Snapshot table, Duration elapsed) {
		Row local = localRow(table, this.localId);
		List<AwaitedNode> awaited = new ArrayList<>();
		this.foreignRows.clear();
		for (Row row : table.rows()) {
			for (Address address : row.equals(local) ? List.<Address>of() : NodeTableDiscovery.addresses(row)) {
				Observation seen = this.observations.computeIfAbsent(row.node().id(), (id) -> new Observation(elapsed));
				Reason reason;
				if (!row.node().joined()) {
					boolean earlier = table.rows().indexOf(row) < table.rows().indexOf(local);
					reason = (earlier && NodeRegistration.isRecent(row)) ? Reason.STARTING : null;
				}
				else if (NodeRegistration.isRecent(row)) {
					seen.lastRecent = elapsed;
					reason = classifyRecent(row, address, local, seen);
				}
				else {
					reason = classifyStale(row, address, table, seen, elapsed);
				}
				if (reason != null) {
					awaited.add(new AwaitedNode(address, row.node(), reason));
				}
			}
		}
		return awaited;
	}

	/**
	 * Return the rows that the last classification has ignored because the nodes at their
	 * addresses use another database.
	 */
	List<Row> foreignRows() {
		return List.copyOf(this.foreignRows);
	}

	/**
	 * Return the running nodes of other clusters on the same store. Nodes with another
	 * minor version of Hazelcast are exempt, because a second cluster is the only way to
	 * upgrade Hazelcast without downtime.
	 */
	static List<AwaitedNode> classifyOtherClusters(Map<String, List<Row>> clusters, Row local) {
		List<AwaitedNode> awaited = new ArrayList<>();
		clusters.forEach((cluster, rows) -> {
			for (Row row : rows) {
				boolean sameProtocol = hasProtocolOf(row, local);
				if (row.node().joined() && NodeRegistration.isRecent(row)
						&& (!sameProtocol || hasMinorVersionOf(row, local.node().hazelcastVersion()))) {
					Reason reason = sameProtocol ? Reason.OTHER_CLUSTER : Reason.OTHER_PROTOCOL;
					NodeTableDiscovery.addresses(row)
						.forEach((address) -> awaited.add(new AwaitedNode(address, row.node(), reason, cluster)));
				}
			}
		});
		return awaited;
	}

	/**
	 * Return the row with an id.
	 * @throws IllegalStateException if the row is missing
	 */
	static Row localRow(Snapshot table, String localId) {
		return table.rows()
			.stream()
			.filter((row) -> row.node().id().equals(localId))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException("The row that this node has written is missing"));
	}

	static boolean hasProtocolOf(Row row, Row local) {
		return row.node().protocolVersion() == local.node().protocolVersion();
	}

	private static boolean hasMinorVersionOf(Row row, String version) {
		return minorVersion(row.node().hazelcastVersion()).equals(minorVersion(version));
	}

	private Reason classifyRecent(Row row, Address address, Row local, Observation seen) {
		if (!hasProtocolOf(row, local)) {
			return Reason.OTHER_PROTOCOL;
		}
		if (!hasMinorVersionOf(row, local.node().hazelcastVersion())) {
			return seen.wasRunning() ? Reason.OTHER_VERSION : Reason.UNCERTAIN;
		}
		if (row.node().addresses().equals(local.node().addresses())) {
			return Reason.SAME_ADDRESS;
		}
		State port = this.ports.state(address);
		if (!seen.open) {
			seen.openSince = seen.lastRecent;
		}
		seen.open = port.isOpen();
		// Without a certificate, only a heartbeat since the port was found open shows
		// that the address has not passed to another application
		boolean identified = this.ports.checksCertificate(address)
				|| row.age().compareTo(seen.lastRecent.minus(seen.openSince)) < 0;
		return switch (port) {
			case SILENT, ACTIVE -> identified ? Reason.JOINABLE : Reason.UNCERTAIN;
			case REFUSED -> Reason.REFUSED;
			case TIMED_OUT -> Reason.TIMED_OUT;
			case UNKNOWN -> Reason.UNCERTAIN;
		};
	}

	private @Nullable Reason classifyStale(Row row, Address address, Snapshot table, Observation seen,
			Duration elapsed) {
		boolean reused = table.rows()
			.stream()
			.anyMatch((other) -> NodeRegistration.isRecent(other)
					&& other.node().addresses().equals(row.node().addresses()));
		State port = reused ? State.REFUSED : this.ports.state(address);
		if (port.isOpen() && !this.ports.isOtherProgram(address)) {
			if (this.ports.usesOtherDatabase(address)) {
				this.foreignRows.add(row);
				return null;
			}
			if (elapsed.minus(seen.lastRecent).compareTo(this.suspensionTimeout) < 0) {
				return Reason.SUSPENDED;
			}
			if (!seen.abandoned) {
				seen.abandoned = true;
				logger.warn("After %d s, this node stops waiting for %s".formatted(this.suspensionTimeout.toSeconds(),
						new AwaitedNode(address, row.node(), Reason.SUSPENDED).describe()));
			}
		}
		boolean paused = seen.wasRunning() && row.age().compareTo(NodeRegistration.RECOVERY_TIME) < 0;
		return (port == State.UNKNOWN || table.mayBeRunning(row) || paused) ? Reason.UNCERTAIN : null;
	}

	static String minorVersion(String version) {
		return version.replaceFirst("^(\\d+\\.\\d+).*", "$1");
	}

	/**
	 * Provides the state of the ports of other nodes.
	 */
	@FunctionalInterface
	interface Ports {

		State state(Address address);

		/**
		 * Return whether a connection to an address succeeds only with a certificate from
		 * the node table.
		 */
		default boolean checksCertificate(Address address) {
			return false;
		}

		/**
		 * Return whether an open port is known not to belong to a node of this cluster.
		 */
		default boolean isOtherProgram(Address address) {
			return false;
		}

		/**
		 * Return whether the node at an open port is known to use another node table.
		 */
		default boolean usesOtherDatabase(Address address) {
			return false;
		}

	}

	private static final class Observation {

		private final Duration first;

		private Duration lastRecent;

		private boolean open;

		private Duration openSince = Duration.ZERO;

		private boolean abandoned;

		Observation(Duration first) {
			this.first = first;
			this.lastRecent = first;
		}

		/**
		 * Return whether the node has renewed its heartbeat since it was first seen.
		 */
		boolean wasRunning() {
			return this.lastRecent.minus(this.first).compareTo(NodeRegistration.STALE_AGE.plusSeconds(1)) > 0;
		}

	}

}
