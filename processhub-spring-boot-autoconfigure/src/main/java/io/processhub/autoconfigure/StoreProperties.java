/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties of the store for processes that are durable = STORE.
 *
 * @param type Store that the processes are kept in. A bean of type ProcessStore replaces
 * it.
 * @param application Name of the application that the processes belong to. Set it to the
 * old name when you rename an application. By default it is 'spring.application.name', or
 * the class of the application.
 * @param jdbc Store in a relational database.
 * @since 0.1.0
 */
public record StoreProperties(@DefaultValue("none") Type type, @Nullable String application, @DefaultValue Jdbc jdbc) {

	/**
	 * A relational database.
	 *
	 * @param initializeSchema When to create the tables. With 'never', create them with
	 * Flyway or Liquibase.
	 * @param schema Location of the script that creates the table of processes.
	 * @param platform Database that '@@platform@@' in the location stands for: 'h2',
	 * 'postgresql', 'mariadb' or 'mysql'. By default it is detected.
	 * @param tablePrefix Prefix of the names of the tables.
	 */
	public record Jdbc(@DefaultValue("embedded") SchemaInitialization initializeSchema,
			@DefaultValue("classpath:io/processhub/store/jdbc/schema-@@platform@@.sql") String schema,
			@Nullable String platform, @DefaultValue("PROCESSHUB_") String tablePrefix) {
	}

	/**
	 * When the table is created.
	 */
	public enum SchemaInitialization {

		/**
		 * At every start, unless it is there.
		 */
		ALWAYS,

		/**
		 * As ALWAYS, in an embedded database only.
		 */
		EMBEDDED,

		/**
		 * By the application's own migrations.
		 */
		NEVER

	}

	/**
	 * The kinds of stores.
	 */
	public enum Type {

		/**
		 * No store, unless there is a bean.
		 */
		NONE,

		/**
		 * The database of the application.
		 */
		JDBC

	}

}
