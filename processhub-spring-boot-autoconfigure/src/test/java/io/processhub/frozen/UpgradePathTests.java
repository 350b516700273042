/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.frozen;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;

import io.processhub.store.jdbc.migration.TableDump;
import io.processhub.store.jdbc.migration.UpgradePath;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Every {@link UpgradePath} must turn the tables of every earlier release into the same
 * rows, and into the columns and indexes of a new database.
 */
class UpgradePathTests {

	/**
	 * A time shortly after the databases were frozen.
	 */
	private static final Clock CLOCK = Clock.fixed(Instant.parse("2027-01-10T03:00:00Z"), ZoneOffset.UTC);

	@Nested
	@Tag("integration")
	class H2 extends Contract {

		H2() {
			super(FrozenDatabase.H2);
		}

		@ParameterizedTest
		@Tag("slow")
		@ValueSource(strings = { "first", "tombstones", "call-reply", "841127b0", "workflows workflows-fan-out",
				"workflows workflows-cancellation workflows-lost-runs", "workflows workflows-results" })
		void rowsOfAnEarlierFormatAreTheSameOnEveryPath(String files) {
			Resource[] scripts = Stream.of(files.split(" "))
				.map((file) -> new ClassPathResource("io/processhub/store/" + file + ".sql"))
				.toArray(Resource[]::new);
			assertSameOnEveryPath(() -> this.frozen.load(scripts).dataSource());
		}

	}

	@Nested
	@Tag("database")
	@Tag("slow")
	class Postgresql extends ServerContract {

		Postgresql() {
			super(FrozenDatabase.POSTGRESQL);
		}

	}

	@Nested
	@Tag("database")
	@Tag("slow")
	class Mariadb extends ServerContract {

		Mariadb() {
			super(FrozenDatabase.MARIADB);
		}

	}

	@Nested
	@Tag("database")
	@Tag("slow")
	@Tag("extended")
	class Mysql extends ServerContract {

		Mysql() {
			super(FrozenDatabase.MYSQL);
		}

	}

	abstract static class Contract {

		final FrozenDatabase frozen;

		Contract(FrozenDatabase frozen) {
			this.frozen = frozen;
		}

		@Test
		void frozenRowsAreTheSameOnEveryPath() {
			assertSameOnEveryPath(this.frozen::load);
		}

		@Test
		void flywayChangesNothingInTablesThatANodeHasUpgraded() {
			DataSource database = this.frozen.load();
			TableDump upgraded = upgrade(database, UpgradePath.LIBRARY);
			UpgradePath.FLYWAY.prepare(database, CLOCK);
			assertSame(TableDump.of(database), upgraded, "after Flyway");
			assertThat(UpgradePath.flyway(database).migrate().migrationsExecuted).isZero();
		}

		void assertSameOnEveryPath(Supplier<DataSource> oldDatabase) {
			TableDump expected = upgrade(oldDatabase.get(), UpgradePath.LIBRARY);
			assertStructureOfANewDatabase(expected);
			assertSame(upgrade(oldDatabase.get(), UpgradePath.FLYWAY), expected, "with Flyway");
			assertSame(upgrade(oldDatabase.get(), UpgradePath.INTERRUPTED), expected, "after interruptions");
		}

		void assertStructureOfANewDatabase(TableDump upgraded) {
			assertThat(upgraded.structure()).containsExactlyInAnyOrderElementsOf(
					upgrade(this.frozen.load(new Resource[0]).dataSource(), UpgradePath.LIBRARY).structure());
		}

		private static void assertSame(TableDump actual, TableDump expected, String description) {
			assertThat(actual.differences(expected)).as(description).isEmpty();
		}

		static TableDump upgrade(DataSource database, UpgradePath path) {
			path.upgrade(database, CLOCK);
			return TableDump.of(database);
		}

	}

	abstract static class ServerContract extends Contract {

		ServerContract(FrozenDatabase frozen) {
			super(frozen);
		}

		@ParameterizedTest
		@ValueSource(strings = { "775f33e", "96ec812d" })
		void tablesOfAnEarlierReleaseGetTheStructureOfANewDatabase(String release) {
			Resource script = new ClassPathResource(
					release + "-" + this.frozen.name().toLowerCase(Locale.ROOT) + "-tables.sql", getClass());
			assertStructureOfANewDatabase(upgrade(this.frozen.load(script).dataSource(), UpgradePath.LIBRARY));
		}

	}

}
