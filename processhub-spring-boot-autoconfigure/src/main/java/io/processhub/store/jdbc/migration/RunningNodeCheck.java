/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.store.jdbc.Dialect;

/**
 * Refuses a migration while a node of an earlier release is running. Nodes register only
 * after the migration, so every heartbeat in the node table is from such a node.
 */
final class RunningNodeCheck {

	/**
	 * The age from which a heartbeat does not show that its node is running. The scripts
	 * use the same value.
	 */
	private static final Duration STALE_AGE = Duration.ofSeconds(5);

	private static final long POLL_MILLIS = 200;

	private RunningNodeCheck() {
	}

	/**
	 * Wait until all heartbeats are stale, which they soon are if their nodes were
	 * killed.
	 * @throws SchemaException if a heartbeat is renewed meanwhile
	 */
	static void verify(MigrationConnection connection, MigrationLock lock) {
		List<Heartbeat> first = recentHeartbeats(connection);
		List<Heartbeat> recent = first;
		while (!recent.isEmpty()) {
			lock.pause(POLL_MILLIS);
			recent = recentHeartbeats(connection);
			if (!first.containsAll(recent)) {
				throw new SchemaException("",
						"The tables %s* need a migration, but nodes of an earlier release of ProcessHub are using them: %s."
							.formatted(connection.prefix(),
									recent.stream().map(Heartbeat::node).sorted().collect(Collectors.joining(", "))),
						"Stop all nodes of the earlier release, and start again. This upgrade cannot be a rolling deployment.",
						null);
			}
		}
	}

	private static List<Heartbeat> recentHeartbeats(MigrationConnection connection) {
		JdbcTemplate jdbc = connection.jdbc();
		return jdbc.query(
				"SELECT NODE_NAME, HEARTBEAT_AT FROM %sNODE WHERE ABS(%s - HEARTBEAT_AT) <= ?"
					.formatted(connection.prefix(), Dialect.of(jdbc).currentTimeMillis()),
				(row, number) -> new Heartbeat(row.getString(1), row.getLong(2)), STALE_AGE.toMillis());
	}

	private record Heartbeat(String node, long time) {
	}

}
