/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.durable;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.StringUtils;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessReference;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.directory.Slots;
import io.processhub.process.ProcessContext;
import io.processhub.store.ProcessStore;
import io.processhub.store.jdbc.JdbcProcessStore;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTestAutoConfiguration;
import io.processhub.test.ProcessHubTester;
import io.processhub.testing.TestTables;
import io.processhub.testing.transaction.DatabaseCluster;
import io.processhub.testing.transaction.DatabaseRelay;
import io.processhub.testing.transaction.TransactionConfiguration;
import io.processhub.testing.transaction.TransactionSetup;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Counts the requests that a node sends to PostgreSQL. The time is manual, so that no
 * poll runs during a call.
 */
@Tag("database")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class CallCostTests {

	/**
	 * The {@code Execute} message of the wire protocol, which runs one statement.
	 */
	private static final String EXECUTE = "E\0\0\0\t\0";

	private DatabaseCluster cluster;

	@BeforeAll
	void start() throws IOException {
		this.cluster = new DatabaseCluster(TransactionSetup.POSTGRESQL_JDBC, 1,
				(node) -> node.register(Application.class));
		journal("resident-0").book("first use");
	}

	@AfterAll
	void stop() throws IOException {
		if (this.cluster != null) {
			this.cluster.close();
		}
	}

	@Test
	void firstCallLooksUpTheSpecAndThenTakesAndSavesTheRow() {
		// The first process of each directory slot also loads the highest epoch
		String id = IntStream.iterate(10, (i) -> i + 1)
			.mapToObj((i) -> "resident-" + i)
			.filter((each) -> Slots.of(each) == Slots.of("resident-0"))
			.findFirst()
			.orElseThrow();
		assertThat(requests(() -> journal(id).note("a"))).hasSize(3);
	}

	@Test
	void callToAPassivatedProcessAlsoReadsItsSpec() {
		journal("stored-1").note("a");
		this.cluster.bean(ManualTime.class).advance(Duration.ofMinutes(2));
		assertThat(requests(() -> journal("stored-1").note("b"))).hasSize(3);
		assertThat(journal("stored-1").entries()).containsExactly("a", "b");
	}

	@Test
	void transactionalCallAddsOneRoundTripToItsCommit() {
		assertThat(requests(() -> journal("resident-0").book("a"))).hasSize(2).last().matches(DatabaseRelay::isCommit);
	}

	@Test
	void journalAddsNoRoundTrip() {
		journal("recorded-1").book("first use");
		assertThat(requests(() -> journal("recorded-1").note("a"))).hasSize(1);
		assertThat(requests(() -> journal("recorded-1").book("b"))).hasSize(2);
		assertThat(journalRows()).hasSize(3);
		IntStream.range(0, 5).forEach((step) -> this.cluster.bean(ManualTime.class).advance(Duration.ofSeconds(30)));
		assertThat(journalRows()).as("entries after their retention").isEmpty();
	}

	private List<?> journalRows() {
		return this.cluster.database().jdbc().queryForList("SELECT ID FROM PROCESSHUB_JOURNAL");
	}

	@Test
	void costOfACallDoesNotGrowWithTheNumberOfKeys() {
		ProcessReference process = this.cluster.bean(ProcessHubOperations.class).reference("resident-keyed");
		IntConsumer call = (key) -> process.withIdempotencyKey("key-" + key).as(Journal.class).entries();
		IntStream.range(0, 100).forEach(call);
		List<String> early = this.cluster.relay().requestsDuring(() -> IntStream.range(100, 200).forEach(call));
		IntStream.range(200, 500).forEach(call);
		List<String> late = this.cluster.relay().requestsDuring(() -> IntStream.range(500, 600).forEach(call));
		// The margins allow for the validation of connections
		assertThat(late).hasSizeBetween(200, 220);
		assertThat(String.join("", late).length()).isLessThan(String.join("", early).length() * 11 / 10);
	}

	@Test
	void idleNodeRunsAtMostFiveStatementsASecond() {
		List<String> requests = requests(() -> IntStream.range(0, 60)
			.forEach((second) -> this.cluster.bean(ManualTime.class).advance(Duration.ofSeconds(1))));
		assertThat(StringUtils.countOccurrencesOf(String.join("", requests), EXECUTE)).isBetween(60, 5 * 60);
	}

	@Test
	void largeStateIsCompressedWithLz4() {
		journal("resident-2").note("line".repeat(10_000));
		assertThat(this.cluster.database()
			.jdbc()
			.queryForObject(
					"SELECT PG_COLUMN_COMPRESSION(STATE) FROM PROCESSHUB_PROCESS WHERE PROCESS_ID = 'resident-2'",
					String.class))
			.isEqualTo("lz4");
	}

	/**
	 * Return the requests of an action, without those with which a pool opens or
	 * validates a connection.
	 */
	private List<String> requests(Runnable action) {
		ProcessHubTester tester = this.cluster.bean(ProcessHubTester.class);
		tester.awaitQuiet();
		return this.cluster.relay().requestsDuring(() -> {
			action.run();
			tester.awaitQuiet();
		}).stream().filter((request) -> request.matches("(?s).*(PROCESSHUB_|SET LOCAL|SET_CONFIG|COMMIT).*")).toList();
	}

	private Journal journal(String id) {
		return this.cluster.bean(ProcessHubOperations.class).client(Journal.class, id);
	}

	@HubProcess(value = "resident", onDemand = "resident-*", durable = Durability.STORE)
	static class Resident extends Journal.Base {

		Resident(Journal.Script script, ProcessContext context) {
			super(script, context);
		}

	}

	@HubProcess(value = "recorded", onDemand = "recorded-*", durable = Durability.STORE, journal = "1m")
	static class Recorded extends Journal.Base {

		Recorded(Journal.Script script, ProcessContext context) {
			super(script, context);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class,
			ProcessHubTestAutoConfiguration.class })
	@Import({ TransactionConfiguration.class, Journal.Script.class, Journal.Stored.class, Resident.class,
			Recorded.class })
	static class Application {

		@Bean
		ProcessStore store(DataSource database) {
			TestTables.create(database);
			return new JdbcProcessStore(database, database, "PROCESSHUB_", Clock.systemUTC());
		}

	}

}
