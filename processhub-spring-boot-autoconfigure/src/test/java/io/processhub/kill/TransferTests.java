/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.io.IOException;
import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.processhub.testing.DatabaseServer;

/**
 * Invariant D7 with real nodes and a real database: money that moves by durable messages
 * is neither lost nor doubled, whatever is killed.
 * <p>
 * Two applications of three nodes each share a database server. In each, {@code STORE}
 * accounts, of which some sleep, pass money on in three steps. A transaction orders each
 * transfer, and every seventh rolls back. Some messages are delayed, or sent twice with a
 * key; some handlers are {@code @Transactional}, and all throw at times. While messages
 * wait, the test kills the database, or one, two or all nodes of an application. About
 * every 50 kills and at the end, no message may be left, and the accounts and the rows of
 * their handlers must count each committed transfer once, and no other.
 */
@Tag("database")
@Tag("slow")
class TransferTests {

	private static final int KILLS = Integer.getInteger("kill.count", 1);

	private static final long SEED = Long.getLong("kill.seed", System.nanoTime() & 0xFFFFFF);

	private static final String DATABASE = System.getProperty("kill.database", "postgresql");

	/**
	 * A long run fails early, and a stalled message is found before a later kill frees
	 * it.
	 */
	private static final int KILLS_PER_AUDIT = 50;

	@Test
	void eachCommittedTransferCountsOnce() throws IOException {
		String name = "transfers-" + DATABASE + "-seed-" + SEED;
		System.out.println(name);
		try (DatabaseServer server = startDatabase();
				TransferRun run = new TransferRun(server, SEED, Path.of("target", "kill", name))) {
			while (run.kills() < KILLS) {
				run.killUntil(Math.min(KILLS, run.kills() + KILLS_PER_AUDIT));
				run.audit();
			}
			System.out.println(name + ": " + run);
		}
	}

	private static DatabaseServer startDatabase() {
		return switch (DATABASE) {
			case "postgresql" -> DatabaseServer.postgresql();
			case "mariadb" -> DatabaseServer.mariadb("");
			default -> throw new IllegalArgumentException("'kill.database' must be 'postgresql' or 'mariadb'");
		};
	}

}
