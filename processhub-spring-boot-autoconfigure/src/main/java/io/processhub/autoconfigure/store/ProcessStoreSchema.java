/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.jdbc.init.PlatformPlaceholderDatabaseDriverResolver;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.boot.sql.init.DatabaseInitializationSettings;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ScriptException;
import org.springframework.util.StringUtils;

import io.processhub.autoconfigure.StoreProperties;

/**
 * Runs a script that creates tables of the process store. This is not a bean, so that the
 * script runs only if a table is missing.
 */
final class ProcessStoreSchema extends DataSourceScriptDatabaseInitializer {

	private static final String DEFAULT_PREFIX = "PROCESSHUB_";

	/**
	 * Matches the default table prefix in a schema script. Group 1 captures the rest of a
	 * table name, and is absent if the prefix belongs to an index name.
	 */
	private static final Pattern NAMES = Pattern
		.compile(DEFAULT_PREFIX + "(PROCESS\\b|MESSAGE\\b|JOURNAL\\b|NODE\\b|MEMBER_LIST\\b)?");

	private final String tablePrefix;

	/**
	 * Whether an error in the script causes an exception.
	 */
	private boolean strict;

	/**
	 * Create an instance for one script.
	 * @param script the location of the script, without a placeholder
	 */
	ProcessStoreSchema(DataSource dataSource, StoreProperties.Jdbc properties, String script) {
		super(dataSource, settings(properties, script));
		this.tablePrefix = properties.tablePrefix();
	}

	private static DatabaseInitializationSettings settings(StoreProperties.Jdbc properties, String script) {
		DatabaseInitializationSettings settings = new DatabaseInitializationSettings();
		settings.setMode(DatabaseInitializationMode.valueOf(properties.initializeSchema().name()));
		settings.setSchemaLocations(List.of(script));
		return settings;
	}

	/**
	 * Return the location of a script in the jar. A script exists for the supported
	 * databases only.
	 * @param name the name of the script, such as {@code messages}
	 */
	static String script(DataSource dataSource, StoreProperties.Jdbc properties, String name) {
		String location = "classpath:io/processhub/store/jdbc/%s-@@platform@@.sql".formatted(name);
		try {
			return resolve(dataSource, properties, location);
		}
		catch (IllegalStateException ex) {
			// Spring Boot cannot detect the database platform. The location with its
			// placeholder matches no script.
			return location;
		}
	}

	static String resolve(DataSource dataSource, StoreProperties.Jdbc properties, String location) {
		PlatformPlaceholderDatabaseDriverResolver resolver = new PlatformPlaceholderDatabaseDriverResolver();
		if (isMariadb(dataSource)) {
			resolver = resolver.withDriverPlatform(DatabaseDriver.MYSQL, DatabaseDriver.MARIADB.getId());
		}
		return (StringUtils.hasText(properties.platform()) ? resolver.resolveAll(properties.platform(), location)
				: resolver.resolveAll(dataSource, location))
			.get(0);
	}

	/**
	 * Detect MariaDB by the server version, because the MySQL driver reports it as MySQL.
	 */
	private static boolean isMariadb(DataSource dataSource) {
		String version = new JdbcTemplate(dataSource)
			.execute((Connection connection) -> connection.getMetaData().getDatabaseProductVersion());
		return version != null && version.contains("MariaDB");
	}

	/**
	 * Run the script if a table is missing and the settings allow that. The first run
	 * ignores errors, because several nodes may create the tables concurrently. If the
	 * table is still missing, a second run finds out why.
	 * @param exists tests whether the table exists
	 * @return the error of the second run, or {@code null} if there is none
	 */
	@Nullable ScriptException createUnless(BooleanSupplier exists) {
		if (exists.getAsBoolean() || !initializeDatabase() || exists.getAsBoolean()) {
			return null;
		}
		this.strict = true;
		try {
			initializeDatabase();
			return null;
		}
		catch (ScriptException ex) {
			return ex;
		}
	}

	@Override
	protected void runScripts(Scripts scripts) {
		List<Resource> adapted = new ArrayList<>();
		scripts.forEach((script) -> adapted.add(withPrefix(script)));
		super.runScripts(new Scripts(adapted).continueOnError(!this.strict)
			.separator(scripts.getSeparator())
			.encoding(scripts.getEncoding()));
	}

	private Resource withPrefix(Resource script) {
		if (this.tablePrefix.equals(DEFAULT_PREFIX)) {
			return script;
		}
		try {
			// Strip the schema from the prefix for index names. An index belongs to the
			// schema of its table, and its name must not be qualified.
			String indexPrefix = this.tablePrefix.substring(this.tablePrefix.lastIndexOf('.') + 1);
			String text = NAMES.matcher(script.getContentAsString(StandardCharsets.UTF_8))
				.replaceAll((name) -> Matcher
					.quoteReplacement((name.group(1) != null) ? this.tablePrefix + name.group(1) : indexPrefix));
			return new ByteArrayResource(text.getBytes(StandardCharsets.UTF_8), script.getDescription());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
