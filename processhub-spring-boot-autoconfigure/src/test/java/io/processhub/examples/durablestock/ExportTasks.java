/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.durablestock;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

import io.processhub.annotation.HubTask;
import io.processhub.process.TaskContext;

@Component
class ExportTasks {

	private final JdbcTemplate jdbc;

	ExportTasks(JdbcTemplate jdbc) {
		this.jdbc = jdbc;
	}

	@HubTask(name = "export", hub = "default", concurrency = "${export.concurrency:2}", rate = "6/m",
			per = "#export.tenant", shutdownTimeout = "20s")
	@Transactional
	void export(Export export, TaskContext task) {
		this.jdbc.update("INSERT INTO EXPORTS (TENANT, ATTEMPT) VALUES (?, ?)", export.tenant(), task.attempt());
	}

	record Export(String tenant) {
	}

}
