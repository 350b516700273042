/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.frozen;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/**
 * Runs the {@link FrozenDatabaseContract} on each {@link FrozenDatabase}.
 */
class FrozenDatabaseTests {

	@Nested
	@Tag("integration")
	class H2 extends FrozenDatabaseContract {

		H2() {
			super(FrozenDatabase.H2);
		}

	}

	@Nested
	@Tag("database")
	@Tag("slow")
	class Postgresql extends FrozenDatabaseContract {

		Postgresql() {
			super(FrozenDatabase.POSTGRESQL);
		}

	}

	@Nested
	@Tag("database")
	@Tag("slow")
	class Mariadb extends FrozenDatabaseContract {

		Mariadb() {
			super(FrozenDatabase.MARIADB);
		}

	}

	@Nested
	@Tag("database")
	@Tag("slow")
	@Tag("extended")
	class Mysql extends FrozenDatabaseContract {

		Mysql() {
			super(FrozenDatabase.MYSQL);
		}

	}

}
