/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.durable;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

import io.processhub.testing.DatabaseServer;

/**
 * The same as {@link MessageTransactionTests}, on database servers.
 */
@Tag("database")
@Tag("slow")
class MessageServerTests {

	@Nested
	class Postgresql extends OnServer {

		@Override
		DatabaseServer launch() {
			return DatabaseServer.postgresql();
		}

		@Override
		boolean commitsAfterAnError() {
			return false;
		}

	}

	@Nested
	class Mariadb extends OnServer {

		@Override
		DatabaseServer launch() {
			return DatabaseServer.mariadb("useBulkStmts=true", "--innodb-snapshot-isolation=ON");
		}

	}

	@Nested
	class Mysql extends OnServer {

		@Override
		DatabaseServer launch() {
			return DatabaseServer.mysql();
		}

	}

	abstract static class OnServer extends MessageTransactionTests {

		private @Nullable DatabaseServer server;

		abstract DatabaseServer launch();

		@Override
		String url() {
			this.server = launch();
			return this.server.url();
		}

		@AfterAll
		@Override
		void stop() {
			super.stop();
			if (this.server != null) {
				this.server.close();
			}
		}

	}

}
