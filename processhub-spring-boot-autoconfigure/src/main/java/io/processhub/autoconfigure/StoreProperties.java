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
	 * @param initializeSchema When to run the scripts that create and upgrade the tables,
	 * which happens after Flyway and Liquibase have run. With 'never', run them in your
	 * own migrations.
	 * @param tablePrefix Prefix of the table names.
	 */
	public record Jdbc(@DefaultValue("always") SchemaInitialization initializeSchema,
			@DefaultValue("PROCESSHUB_") String tablePrefix) {
	}

	/**
	 * When the tables of the store are created and upgraded.
	 */
	public enum SchemaInitialization {

		/**
		 * Run the missing scripts at startup.
		 */
		ALWAYS,

		/**
		 * Run the missing scripts at startup, but only in an embedded database.
		 */
		EMBEDDED,

		/**
		 * Never run a script, leaving that to the application's own migrations.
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
