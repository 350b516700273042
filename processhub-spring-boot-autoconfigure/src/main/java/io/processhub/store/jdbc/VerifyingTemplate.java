/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.SQLException;
import java.sql.Statement;

import javax.sql.DataSource;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A {@link JdbcTemplate} that {@linkplain ReplicationWaits#verify verifies} statements
 * which commit by themselves. The writes of an {@code afterCommit} callback do so once
 * Hibernate has restored the auto-commit mode.
 */
class VerifyingTemplate extends JdbcTemplate {

	VerifyingTemplate(DataSource dataSource) {
		super(dataSource);
	}

	@Override
	protected void handleWarnings(Statement statement) throws SQLException {
		ReplicationWaits.verify(statement);
		super.handleWarnings(statement);
	}

}
