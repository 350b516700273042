/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.Assert;

import io.processhub.history.FaultSchedule.Step;
import io.processhub.history.Violation.Kind;
import io.processhub.testing.DatabaseServer;
import io.processhub.testing.FreePorts;

/**
 * The PostgreSQL of a run, and the injection of its faults. If the run has promotions,
 * the primary has a synchronous streaming standby. The URL names both servers, which swap
 * their ports with each promotion.
 * <p>
 * Faults are applied in the background and in order, so that the creation of a standby
 * does not delay other faults.
 */
final class Database implements AutoCloseable {

	private static final Duration TIMEOUT = Duration.ofMinutes(1);

	private static final Duration CANCEL_INTERVAL = Duration.ofMillis(500);

	private final ScheduledExecutorService changes = Executors.newSingleThreadScheduledExecutor();

	private final List<Violation> violations = new CopyOnWriteArrayList<>();

	private final LostCommits lost = new LostCommits();

	private final Journal journal;

	private final String url;

	private volatile DatabaseServer primary;

	private volatile @Nullable DatabaseServer standby;

	private volatile boolean cancelling;

	/**
	 * The start of the round, shifted by the delay of the current promotion. The fault
	 * thus keeps its length if it had to wait for a new standby.
	 */
	private volatile long roundStart;

	Database(boolean replicated, Journal journal) {
		String address = Network.address(Fault.DATABASE_HOST);
		this.journal = journal;
		this.primary = DatabaseServer.postgresqlAt(address);
		if (!replicated) {
			this.url = this.primary.url();
			return;
		}
		int port = FreePorts.next();
		this.url = this.primary.url()
			.replace("/postgres?", ",%s:%d/postgres?targetServerType=primary&".formatted(address, port));
		// The standby inherits these settings, and reconnects at once after a crash
		configure(this.primary, "wal_keep_size", "256MB");
		configure(this.primary, "wal_retrieve_retry_interval", "100ms");
		addStandby(port);
		this.changes.scheduleWithFixedDelay(() -> run(this::cancelSomeCommits), 0, CANCEL_INTERVAL.toMillis(),
				TimeUnit.MILLISECONDS);
	}

	String url() {
		return this.url;
	}

	LostCommits lostCommits() {
		return this.lost;
	}

	void apply(Step step) {
		FaultType type = step.fault().type();
		this.changes.execute(() -> run(() -> {
			if (type == FaultType.DATABASE_CRASH && step.starts()) {
				this.primary.kill();
			}
			else if (type == FaultType.DATABASE_CRASH) {
				this.primary.restart();
			}
			else if (step.starts()) {
				holdBackStandby(type == FaultType.SYNC_PROMOTION);
				this.roundStart = System.nanoTime() - TimeUnit.SECONDS.toNanos(step.second());
			}
			else {
				while (System.nanoTime() - this.roundStart < TimeUnit.SECONDS.toNanos(step.second())) {
					cancelSomeCommits();
					Polling.sleep(CANCEL_INTERVAL);
				}
				promoteStandby(type == FaultType.SYNC_PROMOTION);
			}
		}));
	}

	private void run(Runnable change) {
		try {
			change.run();
		}
		catch (RuntimeException ex) {
			this.violations.add(new Violation(Kind.NODE_FAILED, "the database could not be controlled: " + ex));
		}
	}

	private void addStandby(int port) {
		this.standby = this.primary.standby(port);
		configure(this.primary, "synchronous_standby_names", "*");
		await(this.primary, "EXISTS (SELECT FROM PG_STAT_REPLICATION WHERE SYNC_STATE = 'sync')");
		// The standby now has everything that was committed without it
		String position = jdbc(this.primary).queryForObject("SELECT PG_CURRENT_WAL_LSN()::TEXT", String.class);
		await(this.primary, "EXISTS (SELECT FROM PG_STAT_REPLICATION WHERE FLUSH_LSN >= '" + position + "')");
	}

	private void holdBackStandby(boolean synchronous) {
		DatabaseServer behind = Objects.requireNonNull(this.standby);
		long requested = System.nanoTime();
		configure(behind, "primary_conninfo", "");
		await(behind, "NOT EXISTS (SELECT FROM PG_STAT_WAL_RECEIVER)");
		if (synchronous) {
			this.cancelling = true;
		}
		else {
			this.lost.standbyHeldBack(requested);
			configure(this.primary, "synchronous_standby_names", "");
		}
	}

	/**
	 * Cancel some of the waits for the standby, as an operator or a pooler would.
	 */
	private void cancelSomeCommits() {
		if (this.cancelling) {
			jdbc(this.primary).execute("SELECT PG_CANCEL_BACKEND(PID) FROM PG_STAT_ACTIVITY "
					+ "WHERE WAIT_EVENT = 'SyncRep' AND RANDOM() < 0.5");
		}
	}

	private void promoteStandby(boolean synchronous) {
		DatabaseServer old = this.primary;
		DatabaseServer promoted = Objects.requireNonNull(this.standby);
		this.cancelling = false;
		long missing = countMissingCommits(old, promoted);
		if (!synchronous) {
			this.lost.primaryEnds(missing);
		}
		old.kill();
		Assert.state(Boolean.TRUE.equals(jdbc(promoted).queryForObject("SELECT PG_PROMOTE()", Boolean.class)),
				"The standby was not promoted");
		if (!synchronous) {
			this.lost.standbyPromoted();
		}
		this.primary = promoted;
		this.standby = null;
		this.journal.event("The promoted standby lacks %d commits%s", missing,
				synchronous ? ", whose waits were cancelled" : "");
		old.close();
		addStandby(old.port());
	}

	private static long countMissingCommits(DatabaseServer primary, DatabaseServer standby) {
		String next = "TXID_SNAPSHOT_XMAX(TXID_CURRENT_SNAPSHOT())";
		Long first = jdbc(standby).queryForObject("SELECT " + next, Long.class);
		return Objects.requireNonNull(jdbc(primary).queryForObject(
				"SELECT COUNT(*) FROM GENERATE_SERIES(?, " + next + " - 1) ID WHERE TXID_STATUS(ID) = 'committed'",
				Long.class, first));
	}

	private static void configure(DatabaseServer server, String name, String value) {
		jdbc(server).execute("ALTER SYSTEM SET %s = '%s'".formatted(name, value));
		jdbc(server).execute("SELECT PG_RELOAD_CONF()");
	}

	private static void await(DatabaseServer server, String condition) {
		Assert.state(
				Polling.until(TIMEOUT,
						() -> Boolean.TRUE.equals(jdbc(server).queryForObject("SELECT " + condition, Boolean.class))),
				() -> "Still false: " + condition);
	}

	private static JdbcTemplate jdbc(DatabaseServer server) {
		return new JdbcTemplate(new DriverManagerDataSource(server.url()));
	}

	/**
	 * Wait until all faults have been applied, and return the failures so far.
	 */
	List<Violation> awaitChanges() {
		return CompletableFuture.supplyAsync(() -> List.copyOf(this.violations), this.changes).join();
	}

	@Override
	public void close() {
		this.changes.close();
		// The primary ends first, because a commit may still be waiting for the standby
		this.primary.close();
		DatabaseServer second = this.standby;
		if (second != null) {
			second.close();
		}
	}

}
