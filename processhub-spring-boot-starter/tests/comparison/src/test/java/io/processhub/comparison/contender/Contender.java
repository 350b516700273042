/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.contender;

import java.util.Locale;

/**
 * The applications that are compared.
 */
public enum Contender {

	PROCESSHUB("ProcessHub", HubApplication.class, 1),

	PROCESSHUB_CLUSTER("ProcessHub on three nodes", HubApplication.class, 3),

	WITH_JOURNAL("ProcessHub with a journal", HubApplication.class, 1),

	WITHOUT_JOURNAL("ProcessHub without a journal", HubApplication.class, 1),

	JDBC("Spring JDBC", JdbcApplication.class, 1),

	PEKKO("Pekko", PekkoApplication.class, 1),

	DBOS("DBOS", DbosApplication.class, 1),

	DB_SCHEDULER("db-scheduler", DbSchedulerApplication.class, 1);

	private final String label;

	private final Class<?> application;

	private final int nodes;

	Contender(String label, Class<?> application, int nodes) {
		this.label = label;
		this.application = application;
		this.nodes = nodes;
	}

	/**
	 * Return the name of the database, of its user and of the log.
	 */
	public String id() {
		return name().toLowerCase(Locale.ROOT);
	}

	public String label() {
		return this.label;
	}

	public Class<?> application() {
		return this.application;
	}

	public int nodes() {
		return this.nodes;
	}

}
