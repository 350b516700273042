/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.springframework.core.io.ClassPathResource;

/**
 * The versions of the schema. Each has a script for every database, and may have a
 * {@link Conversion}.
 * <p>
 * For Flyway, the scripts are repeatable migrations, because versioned ones would collide
 * with the versions of the application or be out of order. Flyway may therefore run a
 * script on a later schema, where it must do nothing. A script must also continue after
 * it was interrupted between any two statements, except on PostgreSQL, where it is one
 * transaction. Its last statement raises the version. For MySQL and MariaDB, a script
 * begins with the header of a Liquibase changelog, without which Liquibase would send it
 * as one statement.
 */
enum Migration {

	/**
	 * Creates the schema table, which holds the version and the migration lock.
	 */
	VERSION(0),

	/**
	 * Creates or completes the tables of the releases that had no schema version.
	 */
	TABLES(1),

	/**
	 * Copies the name of the owning application to the schema table.
	 */
	OWNER(2),

	/**
	 * Renames two columns, which locks out earlier releases.
	 */
	COLUMNS(3),

	/**
	 * Adds the table of transaction markers.
	 */
	TRANSACTIONS(4),

	/**
	 * Moves open requests to their own table.
	 */
	REQUESTS(5, RequestConversion::new),

	/**
	 * Adds the stamp and the recorded starts of a message.
	 */
	MESSAGES(6, MessageConversion::new);

	static final String LOCATION = "io/processhub/store/jdbc/migration/";

	private final int version;

	private final Supplier<Conversion> conversion;

	Migration(int version) {
		this(version, () -> Conversion.NONE);
	}

	Migration(int version, Supplier<Conversion> conversion) {
		this.version = version;
		this.conversion = conversion;
	}

	static int latestVersion() {
		return values()[values().length - 1].version;
	}

	static List<Migration> after(int version) {
		return Stream.of(values()).filter((migration) -> migration.version > version).toList();
	}

	int version() {
		return this.version;
	}

	Conversion conversion() {
		return this.conversion.get();
	}

	String scriptName() {
		return String.format(Locale.ROOT, "R__processhub_%03d_%s.sql", this.version, name().toLowerCase(Locale.ROOT));
	}

	String script(Vendor vendor) {
		try {
			return new ClassPathResource(LOCATION + vendor.id() + "/" + scriptName(), Migration.class.getClassLoader())
				.getContentAsString(StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
