/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

import io.processhub.testing.DatabaseServer;

/**
 * No change that was answered is lost, and none counts twice, whatever is killed and
 * whatever handlers throw.
 */
@Tag("database")
@Tag("slow")
class KillTests {

	private static final Duration DURATION = Duration.ofSeconds(Integer.getInteger("kill.seconds", 5));

	private static final long SEED = Long.getLong("kill.seed", System.nanoTime() & 0xFFFFFF);

	private static final Path DIRECTORY = Path.of("target", "kill", "seed-" + SEED);

	/**
	 * How frequent each is. Nodes take much longer to start than the database.
	 */
	private static final Map<Fault, Integer> FAULTS = Map.of(Fault.KILL_NODE, 8, Fault.KILL_NODES, 3,
			Fault.KILL_DATABASE, 10, Fault.KILL_DATABASE_AND_NODE, 2, Fault.PAUSE_NODE, 1, Fault.END_NODE, 2,
			Fault.NETWORK, 10);

	private static SharedClasses classes;

	@BeforeAll
	static void shareClasses() throws IOException {
		classes = new SharedClasses(LedgerNode.class, Files.createDirectories(DIRECTORY));
	}

	@Test
	void postgresqlKeepsWhatWasAnswered() throws IOException {
		try (DatabaseServer server = DatabaseServer.postgresql()) {
			killAtRandom(server, "store", "postgresql");
		}
	}

	@Test
	void processesThatSleepKeepWhatWasAnswered() throws IOException {
		try (DatabaseServer server = DatabaseServer.mariadb("")) {
			killAtRandom(server, Ledgers.SLEEPS, "mariadb");
		}
	}

	/**
	 * Without a database, exceptions and nodes that end in order cost nothing. What a
	 * killed node has taken with it is found by the same check.
	 */
	@Test
	void onlyKilledNodesLoseWhatIsNotSaved() throws IOException {
		try (DatabaseServer server = DatabaseServer.postgresql();
				KillRun run = start(server, List.of("none", "auto", "cluster"), "memory")) {
			run.kill(List.of(Fault.END_NODE), DURATION);
			assertThat(run.violations()).isEmpty();
			run.kill(List.of(Fault.KILL_NODE), Duration.ZERO);
			assertThat(run.violations()).anySatisfy((violation) -> assertThat(violation).contains("has lost"))
				.noneSatisfy((violation) -> assertThat(violation).startsWith("cluster"));
		}
	}

	@Test
	void answersOutliveExceptionsAndThenTheirNode() throws IOException {
		try (DatabaseServer server = DatabaseServer.postgresql();
				ExceptionRun run = new ExceptionRun(server, classes, directory("exceptions"))) {
			run.change();
			run.fail();
			assertThat(run.violations()).isEmpty();
			run.kill();
			assertThat(run.violations()).isEmpty();
		}
	}

	private static void killAtRandom(DatabaseServer server, String type, String name) throws IOException {
		List<Fault> faults = Stream.of(Fault.values())
			.flatMap((fault) -> Collections.nCopies(FAULTS.get(fault), fault).stream())
			.toList();
		try (KillRun run = start(server, List.of(type), name)) {
			run.kill(faults, DURATION);
			run.restart();
			System.out.printf("%s, seed %d: %s%n", name, SEED, run);
			assertThat(run.violations()).isEmpty();
		}
	}

	private static KillRun start(DatabaseServer server, List<String> types, String name) throws IOException {
		return new KillRun(server, types, classes, SEED, directory(name));
	}

	private static Path directory(String name) throws IOException {
		return Files.createDirectories(DIRECTORY.resolve(name));
	}

}
