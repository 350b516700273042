/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.Assert;

/**
 * Measures PostgreSQL without a hub: {@code pgbench} updates one row of one kilobyte per
 * commit.
 */
final class Pgbench {

	private static final Pattern RATE = Pattern.compile("tps = ([0-9.]+)");

	private final List<String> command;

	Pgbench(Database database, int rows, Path directory) {
		JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(database.url()));
		jdbc.execute("CREATE TABLE PLAIN (ID INTEGER PRIMARY KEY, STATE TEXT)");
		jdbc.update("INSERT INTO PLAIN SELECT N, REPEAT('x', 1000) FROM GENERATE_SERIES(1, ?) N", rows);
		Path script = directory.resolve("pgbench.sql");
		try {
			Files.writeString(script,
					"\\set id random(1, " + rows + ")\nUPDATE PLAIN SET STATE = :state WHERE ID = :id;\n");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.command = List.of(
				jdbc.queryForObject("SELECT SETTING FROM PG_CONFIG WHERE NAME = 'BINDIR'", String.class) + "/pgbench",
				"--no-vacuum", "--protocol=prepared", "--file=" + script, "--define=state=" + "y".repeat(1000),
				"--host=127.0.0.1", "--port=" + URI.create(database.url().substring("jdbc:".length())).getPort(),
				"--username=" + jdbc.queryForObject("SELECT CURRENT_USER", String.class));
	}

	double commitsPerSecond(int clients, Duration duration) {
		List<String> arguments = new ArrayList<>(this.command);
		arguments.addAll(List.of("--client=" + clients, "--time=" + duration.toSeconds(), "postgres"));
		try (InputStream in = new ProcessBuilder(arguments).redirectErrorStream(true).start().getInputStream()) {
			String output = new String(in.readAllBytes(), StandardCharsets.UTF_8);
			Matcher rate = RATE.matcher(output);
			Assert.state(rate.find(), () -> "pgbench has failed: " + output);
			return Double.parseDouble(rate.group(1));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
