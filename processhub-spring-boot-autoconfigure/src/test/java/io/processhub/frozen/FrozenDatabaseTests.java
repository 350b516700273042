/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.frozen;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

import io.processhub.store.jdbc.migration.UpgradePath;

/**
 * Runs the {@link FrozenDatabaseContract} on each {@link FrozenDatabase}.
 * {@link UpgradePathTests} shows that the other paths lead to the same rows.
 */
class FrozenDatabaseTests {

	@Nested
	@Tag("integration")
	class H2 extends FrozenDatabaseContract {

		H2() {
			super(FrozenDatabase.H2, UpgradePath.LIBRARY);
		}

	}

	@Nested
	@Tag("database")
	@Tag("slow")
	class Postgresql extends FrozenDatabaseContract {

		Postgresql() {
			super(FrozenDatabase.POSTGRESQL, UpgradePath.LIBRARY);
		}

	}

	@Nested
	@Tag("database")
	@Tag("slow")
	class Mariadb extends FrozenDatabaseContract {

		Mariadb() {
			super(FrozenDatabase.MARIADB, UpgradePath.LIBRARY);
		}

	}

	@Nested
	@Tag("database")
	@Tag("slow")
	@Tag("extended")
	class Mysql extends FrozenDatabaseContract {

		Mysql() {
			super(FrozenDatabase.MYSQL, UpgradePath.LIBRARY);
		}

	}

	@Nested
	@Tag("database")
	@Tag("slow")
	@Tag("extended")
	class PostgresqlWithFlyway extends FrozenDatabaseContract {

		PostgresqlWithFlyway() {
			super(FrozenDatabase.POSTGRESQL, UpgradePath.FLYWAY);
		}

	}

	@Nested
	@Tag("database")
	@Tag("slow")
	@Tag("extended")
	class MariadbAfterInterruptions extends FrozenDatabaseContract {

		MariadbAfterInterruptions() {
			super(FrozenDatabase.MARIADB, UpgradePath.INTERRUPTED);
		}

	}

}
