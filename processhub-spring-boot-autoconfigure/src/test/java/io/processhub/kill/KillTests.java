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
 * <p>
 * The test starts three nodes in JVMs of their own and a PostgreSQL or MariaDB server.
 * While every node changes processes all the time, it
 * <ul>
 * <li>kills nodes, all nodes at once, and the database, ends nodes in order, and stops
 * them for longer than the failure detector allows;</li>
 * <li>has the network before the database go silent, reset connections, slow down or
 * refuse new ones, for some seconds each;</li>
 * <li>has the handlers of calls, other messages, timers and reminders throw exceptions,
 * and {@code roleChanged}, too.</li>
 * </ul>
 * <p>
 * Each change has a number, and each process keeps the numbers in its state: those that
 * were answered must be there, and none may have come twice. All processes must answer
 * within 40 seconds after a fault. With MariaDB, they also fall asleep after a second
 * without a call.
 * <p>
 * With {@code -Pall}, the build does this for a few seconds on each database that is
 * installed. It also checks
 * <ul>
 * <li>that processes with another {@code durable} lose nothing as long as no node is
 * killed, and that losses are found when one is;</li>
 * <li>that an exception in each kind of handler, followed by the loss of the node, takes
 * no more than each {@code durable} allows.</li>
 * </ul>
 * <p>
 * The seed determines the faults, but not what is under way when they happen. The faults
 * are printed; the logs of the nodes are in {@code target/kill}.
 */
@Tag("database")
@Tag("slow")
@Tag("extended")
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
		List<String> types = List.of("none", "auto", "cluster");
		try (DatabaseServer server = DatabaseServer.postgresql(); KillRun run = start(server, types, "memory")) {
			run.kill(List.of(Fault.END_NODE), DURATION);
			assertThat(run.violations()).isEmpty();
			run.awaitChangesOnEveryNode(types);
			run.kill(List.of(Fault.KILL_NODE), Duration.ZERO);
			assertThat(run.violations()).anySatisfy((violation) -> assertThat(violation).contains("has lost"))
				.noneSatisfy((violation) -> assertThat(violation).startsWith("cluster"));
		}
	}

	@Test
	void answersOutliveExceptionsAndThenTheirNode() throws IOException {
		try (DatabaseServer server = DatabaseServer.postgresql();
				ExceptionRun run = new ExceptionRun(server, classes, directory("exceptions"))) {
			run.start();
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
