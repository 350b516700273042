/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapper;

import io.processhub.cluster.MemberListStore;

/**
 * {@link MemberListStore} in the database of the process store.
 * <p>
 * A replacement whose wait for a synchronous standby was cancelled has failed, but is
 * visible on the primary. A list is therefore returned only once a write of this node has
 * succeeded with it, because the standby receives commits in order.
 */
final class JdbcMemberListStore implements MemberListStore {

	static final String COLUMNS = "VERSION, MEMBERS, CLUSTER_NAME, HUB_ID, HEARTBEAT_AT";

	private static final String BY_KEY = " WHERE CLUSTER_NAME = ? AND HUB_ID = ?";

	private static final String BY_VERSION = BY_KEY + " AND VERSION = ?";

	private final DedicatedConnection connection;

	private final String cluster;

	private final String select;

	private final String renew;

	private final String update;

	private final String insert;

	private final String delete;

	private final String confirm;

	/**
	 * For each hub, the last list that the standby is known to have.
	 */
	private final Map<String, Content> replicated = new ConcurrentHashMap<>();

	JdbcMemberListStore(DedicatedConnection connection, String table, DatabaseClock clock, String cluster) {
		this.connection = connection;
		this.cluster = cluster;
		this.select = "SELECT VERSION, MEMBERS, " + clock.age() + " FROM " + table + BY_KEY;
		this.renew = "UPDATE " + table + " SET " + clock.renewal() + BY_VERSION;
		this.update = "UPDATE " + table + " SET VERSION = ?, MEMBERS = ?, " + clock.renewal() + BY_VERSION;
		this.insert = "INSERT INTO %s (%s) VALUES (?, ?, ?, ?, %s)".formatted(table, COLUMNS, clock.now());
		this.delete = "DELETE FROM " + table + " WHERE CLUSTER_NAME = ?";
		// MariaDB replicates only changed rows, and a reader must not renew the heartbeat
		this.confirm = "UPDATE " + table + " SET HEARTBEAT_AT = HEARTBEAT_AT + 1" + BY_KEY;
	}

	@Override
	public CompletionStage<Entry> read(String hub) {
		RowMapper<Entry> mapper = (row, number) -> new Entry(row.getLong(1), row.getString(2),
				Duration.ofMillis(row.getLong(3)));
		return this.connection.submit((jdbc) -> {
			Entry entry = jdbc.query(this.select, mapper, this.cluster, hub).stream().findFirst().orElse(Entry.NONE);
			Content content = new Content(entry.version(), entry.members());
			if (entry != Entry.NONE && !content.equals(this.replicated.get(hub))) {
				jdbc.update(this.confirm, this.cluster, hub);
				this.replicated.put(hub, content);
			}
			return entry;
		});
	}

	@Override
	public CompletionStage<Boolean> heartbeat(String hub, long version) {
		return this.connection.submit((jdbc) -> jdbc.update(this.renew, this.cluster, hub, version) > 0);
	}

	@Override
	public CompletionStage<Boolean> replace(String hub, long expected, long version, String members) {
		return this.connection.submit((jdbc) -> {
			boolean replaced = (expected != 0)
					? jdbc.update(this.update, version, members, this.cluster, hub, expected) > 0
					: insertIfAbsent(jdbc, hub, version, members);
			if (replaced) {
				this.replicated.put(hub, new Content(version, members));
			}
			return replaced;
		});
	}

	private boolean insertIfAbsent(JdbcTemplate jdbc, String hub, long version, String members) {
		try {
			return jdbc.update(this.insert, version, members, this.cluster, hub) > 0;
		}
		catch (DuplicateKeyException ex) {
			return false;
		}
	}

	/**
	 * Delete the lists of this cluster in the background, and ignore a failure.
	 */
	void deleteAll() {
		this.connection.submit((jdbc) -> jdbc.update(this.delete, this.cluster));
	}

	private record Content(long version, String members) {
	}

}
