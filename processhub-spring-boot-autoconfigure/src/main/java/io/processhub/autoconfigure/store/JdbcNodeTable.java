/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import com.hazelcast.instance.impl.Node;
import io.processhub.cluster.ClusterName;
import io.processhub.cluster.NodeTable;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.SqlParameterValue;
import org.springframework.util.StringUtils;

/**
 * {@link NodeTable} in the database of the process store.
 */
final class JdbcNodeTable implements NodeTable {

	static final String COLUMNS = "NODE_NAME, ADDRESSES, PROTOCOL_VERSION, HAZELCAST_VERSION, CERTIFICATE, JOINED, "
			+ "CLUSTER_NAME, NODE_ID, STARTED_AT, HEARTBEAT_AT";

	private static final String BY_KEY = " WHERE CLUSTER_NAME = ? AND NODE_ID = ?";

	private final DedicatedConnection connection;

	private final String table;

	private final DatabaseClock clock;

	private final String cluster;

	private final @Nullable String url;

	JdbcNodeTable(DedicatedConnection connection, String table, DatabaseClock clock, String cluster,
			@Nullable String url) {
		this.connection = connection;
		this.table = table;
		this.clock = clock;
		this.cluster = cluster;
		this.url = url;
	}

	@Override
	public void register(Node node) {
		Object[] values = { node.name(), String.join(",", node.addresses()), node.protocolVersion(),
				node.hazelcastVersion(), new SqlParameterValue(Types.VARCHAR, node.certificate()), node.joined(),
				this.cluster, node.id() };
		String update = "UPDATE " + this.table + " SET NODE_NAME = ?, ADDRESSES = ?, PROTOCOL_VERSION = ?, "
				+ "HAZELCAST_VERSION = ?, CERTIFICATE = ?, JOINED = ?, " + this.clock.renewal() + BY_KEY;
		String insert = "INSERT INTO %s (%s) VALUES (?, ?, ?, ?, ?, ?, ?, ?, %3$s, %3$s)".formatted(this.table, COLUMNS,
				this.clock.now());
		this.connection.call((jdbc) -> jdbc.update(update, values) > 0 || jdbc.update(insert, values) > 0);
	}

	@Override
	public boolean heartbeat(String id) {
		return change("UPDATE " + this.table + " SET " + this.clock.renewal() + BY_KEY, this.cluster, id);
	}

	@Override
	public List<Row> list() {
		String sql = select("CLUSTER_NAME = ?");
		// ORDER BY would depend on the collation
		return this.connection.call((jdbc) -> jdbc.query(sql, (row, number) -> read(row), this.cluster))
			.stream()
			.sorted(Comparator.comparing(Row::startedAt).thenComparing((row) -> row.node().id()))
			.toList();
	}

	@Override
	public Map<String, List<Row>> otherClusters() {
		// Test contexts share a database on purpose, each as a cluster of its own
		if (ClusterName.isGenerated(this.cluster)) {
			return Map.of();
		}
		RowMapper<Map.Entry<String, Row>> mapper = (row, number) -> Map.entry(row.getString("CLUSTER_NAME"), read(row));
		return this.connection.call((jdbc) -> jdbc.query(select("CLUSTER_NAME <> ?"), mapper, this.cluster))
			.stream()
			.filter((entry) -> !ClusterName.isGenerated(entry.getKey()))
			.collect(Collectors.groupingBy(Map.Entry::getKey,
					Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
	}

	private String select(String condition) {
		return "SELECT %s, %s AS HEARTBEAT_AGE FROM %s WHERE %s".formatted(COLUMNS, this.clock.age(), this.table,
				condition);
	}

	private static Row read(ResultSet row) throws SQLException {
		Node node = new Node(row.getString("NODE_ID"), row.getString("NODE_NAME"),
				List.of(StringUtils.commaDelimitedListToStringArray(row.getString("ADDRESSES"))),
				row.getInt("PROTOCOL_VERSION"), row.getString("HAZELCAST_VERSION"), row.getString("CERTIFICATE"),
				row.getBoolean("JOINED"));
		return new Row(node, Instant.ofEpochMilli(row.getLong("STARTED_AT")),
				Duration.ofMillis(row.getLong("HEARTBEAT_AGE")));
	}

	@Override
	public void remove(String id) {
		change("DELETE FROM " + this.table + BY_KEY, this.cluster, id);
	}

	@Override
	public boolean removeIfStale(String id, Duration age) {
		return change("DELETE FROM " + this.table + BY_KEY + " AND " + this.clock.age() + " >= ?", this.cluster, id,
				age.toMillis());
	}

	@Override
	public @Nullable String url() {
		return this.url;
	}

	private boolean change(String sql, Object... values) {
		return this.connection.call((jdbc) -> jdbc.update(sql, values) > 0);
	}

}
