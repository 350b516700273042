/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The table in which the nodes of one cluster publish their addresses and certificates.
 * Implementations are thread-safe.
 * <p>
 * Each method blocks, for a few seconds at most, and throws a {@link RuntimeException} if
 * the database is unavailable. A change is visible to all nodes when the method returns.
 * A change that has failed may still take effect later.
 */
public interface NodeTable {

	/**
	 * Insert or update the row of a node, and renew its heartbeat. An update keeps the
	 * start time.
	 */
	void register(Node node);

	/**
	 * Renew the heartbeat of a node.
	 * @return {@code false} if the node has no row and must register again
	 */
	boolean heartbeat(String id);

	/**
	 * Return all rows, including those of dead nodes, ordered by start time and then by
	 * id. A row that is being inserted can appear after a row with a later start time.
	 */
	List<Row> list();

	/**
	 * Return the rows of the other clusters that use the same process store, by cluster
	 * name.
	 */
	default Map<String, List<Row>> otherClusters() {
		return Map.of();
	}

	/**
	 * Remove the row of a node, if the row exists.
	 */
	void remove(String id);

	/**
	 * Remove the row of a node if its heartbeat has at least the given age. The check and
	 * the removal are one atomic step.
	 * @return whether the row has been removed
	 */
	boolean removeIfStale(String id, Duration age);

	/**
	 * Return the JDBC URL of the database, or {@code null} if it is not known. The URL
	 * may contain credentials. This method does not block.
	 */
	default @Nullable String url() {
		return null;
	}

	/**
	 * The data that a node publishes.
	 *
	 * @param id the identity of this run of the node, with at most 64 characters
	 * @param name the name of the node
	 * @param addresses the addresses of the node, each as {@code host:port}; empty if the
	 * node does not listen yet
	 * @param protocolVersion the version of the ProcessHub protocol
	 * @param hazelcastVersion the version of Hazelcast
	 * @param certificate the certificate in PEM format, or {@code null} if the node
	 * publishes none
	 * @param joined whether the node has joined or founded a cluster
	 */
	record Node(String id, String name, List<String> addresses, int protocolVersion, String hazelcastVersion,
			@Nullable String certificate, boolean joined) {

		public Node {
			addresses = List.copyOf(addresses);
		}

	}

	/**
	 * A stored row. Both times are measured by the clock of the database.
	 *
	 * @param node the data that the node has published
	 * @param startedAt when the row was inserted
	 * @param age the time since the last heartbeat
	 */
	record Row(Node node, Instant startedAt, Duration age) {

	}

}
