/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Makes the commits of a database server wait for a synchronous standby that does not
 * exist, and cancels those waits.
 */
final class AbsentStandby implements AutoCloseable {

	private final SingleConnectionDataSource connection;

	private final JdbcTemplate jdbc;

	private final String url;

	private final boolean postgresql;

	AbsentStandby(String url) {
		this.url = url;
		this.postgresql = url.startsWith("jdbc:postgresql:");
		this.connection = new SingleConnectionDataSource(url, true);
		this.jdbc = new JdbcTemplate(this.connection);
	}

	void require() {
		if (this.postgresql) {
			setStandbyNames("absent");
			// The setting takes effect asynchronously
			await().until(this::isCommitWaiting);
		}
		else {
			this.jdbc.execute("SET GLOBAL %1$s_timeout = 600000, %1$s_wait_point = AFTER_SYNC, %1$s_enabled = ON"
				.formatted(variablePrefix()));
		}
	}

	/**
	 * Let all commits complete, as if the standby had caught up.
	 */
	void release() {
		if (this.postgresql) {
			setStandbyNames("");
			await().until(() -> !isCommitWaiting());
		}
		else {
			this.jdbc.execute("SET GLOBAL %s_enabled = OFF".formatted(variablePrefix()));
		}
	}

	private String variablePrefix() {
		return this.url.startsWith("jdbc:mysql:") ? "rpl_semi_sync_source" : "rpl_semi_sync_master";
	}

	private void setStandbyNames(String names) {
		this.jdbc.execute("ALTER SYSTEM SET synchronous_standby_names = '" + names + "'");
		this.jdbc.execute("SELECT PG_RELOAD_CONF()");
	}

	private boolean isCommitWaiting() {
		try (SingleConnectionDataSource other = new SingleConnectionDataSource(this.url, true)) {
			CompletableFuture<?> commit = start(() -> new JdbcTemplate(other).update("CREATE TEMP TABLE PROBE ()"));
			await().until(() -> commit.isDone() || !waiting().isEmpty());
			boolean waits = !commit.isDone();
			cancelUntilDone(commit);
			// The session would otherwise wait again, when it drops the table
			new JdbcTemplate(other).execute("SET synchronous_commit = local");
			return waits;
		}
	}

	/**
	 * Run an action, and cancel every wait for the standby until the action has ended.
	 */
	<T> CompletableFuture<T> cancelDuring(Supplier<T> action) {
		return cancelUntilDone(start(action));
	}

	<T> CompletableFuture<T> cancelUntilDone(CompletableFuture<T> result) {
		await().until(() -> {
			signal(this.postgresql ? "SELECT PG_CANCEL_BACKEND(%d)" : "KILL QUERY %d");
			return result.isDone();
		});
		return result;
	}

	/**
	 * Wait until a commit waits for the standby, and end its session.
	 */
	void terminate() {
		awaitCommit();
		signal(this.postgresql ? "SELECT PG_TERMINATE_BACKEND(%d)" : "KILL CONNECTION %d");
	}

	void awaitCommit() {
		await().until(() -> !waiting().isEmpty());
	}

	void signal(String statement) {
		for (long session : waiting()) {
			try {
				this.jdbc.execute(statement.formatted(session));
			}
			catch (DataAccessException ex) {
				// The session has just ended
			}
		}
	}

	List<Long> waiting() {
		return this.jdbc.query(
				this.postgresql ? "SELECT PID FROM PG_STAT_ACTIVITY WHERE WAIT_EVENT = 'SyncRep'"
						: "SELECT ID FROM information_schema.PROCESSLIST WHERE STATE LIKE 'Waiting for semi-sync%'",
				(row, number) -> row.getLong(1));
	}

	static <T> CompletableFuture<T> start(Supplier<T> action) {
		return CompletableFuture.supplyAsync(action, (task) -> new Thread(task).start());
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofSeconds(30)).pollInSameThread().pollInterval(Duration.ofMillis(20));
	}

	@Override
	public void close() {
		this.connection.close();
	}

}
