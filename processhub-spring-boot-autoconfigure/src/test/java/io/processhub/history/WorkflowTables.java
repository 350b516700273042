/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.List;
import javax.sql.DataSource;

import org.springframework.jdbc.core.simple.JdbcClient;

import io.processhub.history.WorkflowHistory.Effect;
import io.processhub.history.WorkflowHistory.Step;

/**
 * The table in which the {@link WorkflowTasks} record their effects for the test.
 */
final class WorkflowTables {

	private final JdbcClient jdbc;

	WorkflowTables(DataSource dataSource) {
		this.jdbc = JdbcClient.create(dataSource);
	}

	void create() {
		// A unique key would hide duplicates
		this.jdbc.sql("CREATE TABLE EFFECT (WORKFLOW TEXT, STEP TEXT, AMOUNT BIGINT)").update();
	}

	void insert(Effect effect) {
		this.jdbc.sql("INSERT INTO EFFECT VALUES (?, ?, ?)")
			.params(effect.workflow(), effect.step().name(), effect.amount())
			.update();
	}

	List<Effect> effects(String workflowPrefix) {
		return this.jdbc.sql("SELECT WORKFLOW, STEP, AMOUNT FROM EFFECT WHERE WORKFLOW LIKE ?")
			.param(workflowPrefix + "%")
			.query((row, number) -> new Effect(row.getString(1), Step.valueOf(row.getString(2)), row.getLong(3)))
			.list();
	}

}
