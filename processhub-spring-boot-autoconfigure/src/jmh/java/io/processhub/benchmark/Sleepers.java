/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark;

import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

import org.springframework.util.Assert;

import io.processhub.benchmark.cluster.NodeCluster;
import io.processhub.directory.Slots;

/**
 * The processes that sleep in a PostgreSQL database.
 */
final class Sleepers {

	private static final String COLUMNS = "PROCESS_ID, HUB_ID, SLOT, PHASE, INCARNATION, EPOCH, REVISION, NODE_NAME, "
			+ "FORMAT, SPEC, STATE_VERSION, STATE, BOOK, WAKE_AT, UPDATED_AT";

	private static final int BATCH = 100_000;

	private static final long POLL_MILLIS = 2000;

	private final String url;

	Sleepers(String url) {
		this.url = url;
	}

	/**
	 * Return how many processes sleep.
	 */
	int count() {
		return counts("'all'").getOrDefault("all", 0);
	}

	/**
	 * Wait until so many processes sleep.
	 */
	void awaitAsleep(int count) {
		long deadline = System.nanoTime() + 2 * Bench.PATIENCE.toNanos();
		while (count() < count) {
			Assert.state(System.nanoTime() - deadline < 0, "Some processes do not sleep");
			NodeCluster.sleep(POLL_MILLIS);
		}
	}

	/**
	 * Return how many processes sleep that are to be reminded.
	 */
	int waiting() {
		return counts("CASE WHEN WAKE_AT IS NULL THEN 'no' ELSE 'yes' END").getOrDefault("yes", 0);
	}

	/**
	 * Return how many processes sleep with each state.
	 */
	Map<String, Integer> states() {
		return counts("ENCODE(STATE, 'escape')");
	}

	private Map<String, Integer> counts(String expression) {
		Map<String, Integer> counts = new TreeMap<>();
		try (Connection connection = DriverManager.getConnection(this.url);
				Statement statement = connection.createStatement();
				ResultSet result = statement.executeQuery(
						"SELECT " + expression + ", COUNT(*) FROM PROCESSHUB_PROCESS WHERE PHASE = 1 GROUP BY 1")) {
			while (result.next()) {
				counts.put(result.getString(1), result.getInt(2));
			}
			return counts;
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Add processes that look like one that sleeps already, but have no reminders.
	 * @param prefix the prefix of their ids
	 * @param count how many
	 */
	void add(String prefix, int count) {
		add(prefix, count, null, Duration.ZERO);
	}

	/**
	 * Add processes that look like one that sleeps already.
	 * @param prefix the prefix of their ids
	 * @param count how many
	 * @param due when the first one is to be reminded, or {@code null} if none is
	 * @param period in what time all others are
	 */
	void add(String prefix, int count, @Nullable Instant due, Duration period) {
		try (Connection connection = DriverManager.getConnection(this.url)) {
			String like = like(connection, due != null);
			CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
			for (int from = 0; from < count; from += BATCH) {
				StringBuilder rows = new StringBuilder();
				for (int i = from; i < Math.min(from + BATCH, count); i++) {
					String id = prefix + i;
					String wakeAt = (due != null) ? String.valueOf(due.toEpochMilli() + period.toMillis() * i / count)
							: "\\N";
					rows.append(id).append('\t').append(like.formatted(Slots.of(id), i + 1, wakeAt)).append('\n');
				}
				copy.copyIn("COPY PROCESSHUB_PROCESS (" + COLUMNS + ") FROM STDIN", new StringReader(rows.toString()));
			}
			try (Statement statement = connection.createStatement()) {
				statement.execute("VACUUM ANALYZE PROCESSHUB_PROCESS");
				statement.execute("CHECKPOINT");
			}
		}
		catch (SQLException | IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static String like(Connection connection, boolean reminded) throws SQLException {
		try (Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery(
						"SELECT HUB_ID, FORMAT, ENCODE(SPEC, 'hex'), STATE_VERSION, ENCODE(STATE, 'hex'), UPDATED_AT, "
								+ "ENCODE(BOOK, 'hex') " + "FROM PROCESSHUB_PROCESS WHERE PHASE = 1 LIMIT 1")) {
			row.next();
			return String.join("\t", row.getString(1), "%d", "1", "%d", "0", "0", "node", row.getString(2),
					"\\\\x" + row.getString(3), row.getString(4), "\\\\x" + row.getString(5),
					reminded ? "\\\\x" + row.getString(7) : "\\N", "%s", row.getString(6));
		}
	}

}
