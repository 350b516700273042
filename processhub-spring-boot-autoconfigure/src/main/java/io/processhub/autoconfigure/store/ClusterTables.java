/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.sql.Connection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.autoconfigure.StoreProperties;
import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.autoconfigure.hazelcast.MemberListProvider;
import io.processhub.cluster.MemberListStore;
import io.processhub.cluster.NodeTable;
import io.processhub.context.HubConfigurationException;
import io.processhub.logging.ErrorText;
import io.processhub.logging.StartupWatchdog;
import io.processhub.store.jdbc.CurrentTimeSql;

/**
 * Creates, checks and opens the node table and the table of member lists, each only when
 * it is requested. Both are in the schema of the process table and have its prefix, so
 * {@link TableOwner} keeps other applications out of them too.
 */
final class ClusterTables implements MemberListProvider, AutoCloseable {

	private static final int KEY_LENGTH = 255;

	private final DataSource dataSource;

	private final JdbcTemplate jdbc;

	private final StoreProperties.Jdbc properties;

	private final String cluster;

	private final boolean temporary;

	private final List<DedicatedConnection> connections = new CopyOnWriteArrayList<>();

	private volatile @Nullable JdbcMemberListStore memberLists;

	/**
	 * Create an instance for one cluster.
	 * @param temporary whether the cluster ends with this node, and its name is never
	 * used again
	 */
	ClusterTables(DataSource application, StoreProperties.Jdbc properties, String cluster, boolean temporary) {
		this.dataSource = PrimaryDataSource.of(application);
		this.jdbc = new JdbcTemplate(this.dataSource);
		this.properties = properties;
		this.cluster = cluster;
		this.temporary = temporary;
	}

	/**
	 * Return whether the database supports the node table, and the cluster is not that of
	 * a single test context.
	 */
	boolean canDetectOtherNodes() {
		return !this.temporary && CurrentTimeSql.of(this.jdbc) != null;
	}

	NodeTable openNodeTable() {
		return open("NODE", JdbcNodeTable.COLUMNS, "the registration of nodes",
				(connection, table, clock) -> new JdbcNodeTable(connection, table, clock, this.cluster, url()));
	}

	private @Nullable String url() {
		return this.jdbc.execute((Connection connection) -> connection.getMetaData().getURL());
	}

	@Override
	public MemberListStore memberLists(String hub) {
		checkLength("processhub.hubs", hub);
		JdbcMemberListStore lists = this.memberLists;
		if (lists == null) {
			lists = open("MEMBER_LIST", JdbcMemberListStore.COLUMNS, "the strategy 'store-quorum'",
					(connection, table, clock) -> new JdbcMemberListStore(connection, table, clock, this.cluster));
			this.memberLists = lists;
		}
		return lists;
	}

	private <T> T open(String name, String columns, String feature, TableFactory<T> factory) {
		checkLength("processhub.cluster.name", this.cluster);
		return StartupWatchdog.call("the database, to check the table for " + feature, () -> {
			DatabaseClock clock = clock(feature);
			String table = QualifiedPrefix.of(this.jdbc, this.properties.tablePrefix()) + name;
			new OptionalTables(this.dataSource, this.properties, "cluster").require(table, columns, "CLUSTER_NAME",
					"HEARTBEAT_AT", feature);
			return factory.create(connect(table, name), table, clock);
		});
	}

	private static void checkLength(String property, String name) {
		if (name.length() > KEY_LENGTH) {
			throw new InvalidHubPropertyException(property, name,
					"Use %d characters at most, because the name is a key in the database.".formatted(KEY_LENGTH));
		}
	}

	private DatabaseClock clock(String feature) {
		String now = CurrentTimeSql.of(this.jdbc);
		if (now == null) {
			String product = this.jdbc
				.execute((Connection connection) -> connection.getMetaData().getDatabaseProductName());
			throw new HubConfigurationException("",
					"The database is %s, which %s does not support.".formatted(product, feature),
					"Use PostgreSQL, MariaDB, MySQL or H2, or choose another discovery and another quorum strategy.");
		}
		return new DatabaseClock(now);
	}

	private DedicatedConnection connect(String table, String name) {
		DedicatedConnection connection = new DedicatedConnection(new PrimaryConnector(this.dataSource, table),
				"processhub-table-" + name.toLowerCase(Locale.ROOT).replace('_', '-'));
		this.connections.add(connection);
		try {
			connection.connect();
			return connection;
		}
		catch (DataAccessException ex) {
			throw new InvalidHubPropertyException("spring.datasource.url",
					"The connection for the table %s cannot be opened: %s".formatted(table, ErrorText.rootMessage(ex)),
					"Allow two more connections for each node. If a login takes several seconds, set 'connectTimeout' "
							+ "and 'socketTimeout' in the JDBC URL.",
					ex);
		}
	}

	@Override
	public void close() {
		JdbcMemberListStore lists = this.memberLists;
		if (this.temporary && lists != null) {
			lists.deleteAll();
		}
		this.connections.forEach(DedicatedConnection::close);
	}

	private interface TableFactory<T> {

		T create(DedicatedConnection connection, String table, DatabaseClock clock);

	}

}
