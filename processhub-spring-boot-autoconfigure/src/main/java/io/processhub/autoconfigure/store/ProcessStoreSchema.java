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
import io.processhub.logging.StartupWatchdog;

/**
 * Creates the tables of the process store if they do not exist.
 */
final class ProcessStoreSchema extends DataSourceScriptDatabaseInitializer {

	private static final String DEFAULT_PREFIX = "PROCESSHUB_";

	/**
	 * Matches the default table prefix in a schema script. Group 1 captures the rest of a
	 * table name, and is absent if the prefix belongs to an index name.
	 */
	private static final Pattern NAMES = Pattern
		.compile(DEFAULT_PREFIX + "(PROCESS\\b|MESSAGE\\b|JOURNAL\\b|NODE\\b|MEMBER_LIST\\b)?");

	private static final String MESSAGES = "classpath:io/processhub/store/jdbc/messages-@@platform@@.sql";

	private final String tablePrefix;

	/**
	 * Whether an error in a schema script causes an exception. The first run ignores
	 * errors, because several nodes may create the tables concurrently. If a table is
	 * then missing, {@link #diagnoseFailure()} sets this flag and runs the scripts again.
	 */
	private boolean strict;

	ProcessStoreSchema(DataSource dataSource, StoreProperties.Jdbc properties) {
		this(dataSource, properties, List.of(resolve(dataSource, properties, properties.schema()),
				"optional:" + messagesScript(dataSource, properties)));
	}

	ProcessStoreSchema(DataSource dataSource, StoreProperties.Jdbc properties, List<String> scripts) {
		super(dataSource, settings(properties, scripts));
		this.tablePrefix = properties.tablePrefix();
	}

	private static DatabaseInitializationSettings settings(StoreProperties.Jdbc properties, List<String> scripts) {
		DatabaseInitializationSettings settings = new DatabaseInitializationSettings();
		settings.setMode(DatabaseInitializationMode.valueOf(properties.initializeSchema().name()));
		settings.setSchemaLocations(scripts);
		return settings;
	}

	/**
	 * Return the location of the script that creates the message table. The script exists
	 * for some databases only.
	 */
	static String messagesScript(DataSource dataSource, StoreProperties.Jdbc properties) {
		try {
			return resolve(dataSource, properties, MESSAGES);
		}
		catch (IllegalStateException ex) {
			// Spring Boot cannot detect the database platform. Return the location with
			// its @@platform@@ placeholder, which matches no script. The message script
			// is optional, so it is skipped.
			return MESSAGES;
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
	 * Run the scripts again without ignoring errors, to find out why the table is
	 * missing.
	 * @return the script error, or {@code null} if the scripts succeed or schema
	 * initialization is disabled
	 */
	@Nullable ScriptException diagnoseFailure() {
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
	public boolean initializeDatabase() {
		try {
			return StartupWatchdog.call("the database, to create the tables of the process store",
					super::initializeDatabase);
		}
		catch (IllegalStateException ex) {
			JdbcStores.checkSupported(new JdbcTemplate(getDataSource()), ex);
			throw ex;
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
