/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties of the store, which keeps processes through a full cluster restart.
 *
 * @param type Type of the process store. By default 'jdbc' if the application has a
 * DataSource, and otherwise 'none'. A bean of type ProcessStore takes precedence.
 * @param application Name of the application that owns the stored processes. Set it to
 * the old name when you rename an application. By default 'spring.application.name', or
 * the name of the application class.
 * @param jdbc Store in a relational database.
 * @since 0.1.0
 */
public record StoreProperties(@Nullable Type type, @Nullable String application, @DefaultValue Jdbc jdbc) {

	/**
	 * Properties of the store in a relational database.
	 *
	 * @param initializeSchema When to create missing tables, which happens after Flyway
	 * and Liquibase have run. With 'never', create them in your own migrations.
	 * @param schema Location of the script that creates the process table.
	 * @param platform Value of the '@@platform@@' placeholder in the script location:
	 * 'h2', 'postgresql', 'mariadb' or 'mysql'. By default it is detected.
	 * @param tablePrefix Prefix of the table names.
	 */
	public record Jdbc(@DefaultValue("always") SchemaInitialization initializeSchema,
			@DefaultValue("classpath:io/processhub/store/jdbc/schema-@@platform@@.sql") String schema,
			@Nullable String platform, @DefaultValue("PROCESSHUB_") String tablePrefix) {
	}

	/**
	 * When the tables of the store are created.
	 */
	public enum SchemaInitialization {

		/**
		 * Create missing tables at every startup.
		 */
		ALWAYS,

		/**
		 * Create missing tables at startup, but only in an embedded database.
		 */
		EMBEDDED,

		/**
		 * Never create tables, leaving that to the application's own migrations.
		 */
		NEVER

	}

	/**
	 * The built-in types of process store.
	 */
	public enum Type {

		/**
		 * No store, unless the application defines a ProcessStore bean.
		 */
		NONE,

		/**
		 * Store processes in the application's database.
		 */
		JDBC,

		/**
		 * Store processes in the memory of a standalone node, for tests and development.
		 */
		MEMORY

	}

}
