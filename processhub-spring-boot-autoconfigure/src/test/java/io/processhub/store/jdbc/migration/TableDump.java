/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.nio.charset.StandardCharsets;
import java.sql.Blob;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The tables of the store as sorted lines of text, for comparing two databases.
 *
 * @param structure the columns and indexes
 * @param rows the rows, without their generated ids
 */
public record TableDump(List<String> structure, List<String> rows) {

	public static TableDump of(DataSource database) {
		TableDump dump = new TableDump(new ArrayList<>(), new ArrayList<>());
		new JdbcTemplate(database).execute((Connection connection) -> {
			for (String table : tables(connection)) {
				dump.addStructure(connection, table);
				dump.addRows(connection, table);
			}
			return true;
		});
		dump.structure.sort(null);
		dump.rows.sort(null);
		return dump;
	}

	/**
	 * Return the lines that this dump has in excess, and those that it lacks.
	 */
	public List<String> differences(TableDump expected) {
		return Stream
			.concat(linesNotIn(expected).stream().map((line) -> "unexpected " + line),
					expected.linesNotIn(this).stream().map((line) -> "missing " + line))
			.toList();
	}

	private List<String> linesNotIn(TableDump other) {
		List<String> lines = new ArrayList<>(this.structure);
		lines.addAll(this.rows);
		other.structure.forEach(lines::remove);
		other.rows.forEach(lines::remove);
		return lines;
	}

	static List<String> tables(Connection connection) throws SQLException {
		List<String> names = new ArrayList<>();
		try (ResultSet tables = connection.getMetaData()
			.getTables(connection.getCatalog(), connection.getSchema(), "%", new String[] { "TABLE" })) {
			while (tables.next()) {
				names.add(tables.getString("TABLE_NAME"));
			}
		}
		return names.stream().filter((name) -> name.toUpperCase(Locale.ROOT).startsWith("PROCESSHUB_")).toList();
	}

	private void addStructure(Connection connection, String table) throws SQLException {
		DatabaseMetaData database = connection.getMetaData();
		try (ResultSet columns = database.getColumns(connection.getCatalog(), connection.getSchema(), table, "%")) {
			while (columns.next()) {
				this.structure.add("%s.%s %s(%s) nullable=%s".formatted(table, columns.getString("COLUMN_NAME"),
						columns.getString("TYPE_NAME"), columns.getString("COLUMN_SIZE"),
						columns.getString("IS_NULLABLE")));
			}
		}
		try (ResultSet indexes = database.getIndexInfo(connection.getCatalog(), connection.getSchema(), table, false,
				true)) {
			while (indexes.next()) {
				// H2 appends generated suffixes to the indexes of constraints
				String name = Objects.toString(indexes.getString("INDEX_NAME"))
					.replaceAll("(_KEY|_INDEX)_\\p{XDigit}+$", "$1");
				this.structure
					.add("%s index %s %d %s where %s".formatted(table, name, indexes.getInt("ORDINAL_POSITION"),
							indexes.getString("COLUMN_NAME"), indexes.getString("FILTER_CONDITION")));
			}
		}
	}

	private void addRows(Connection connection, String table) throws SQLException {
		try (Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery("SELECT * FROM " + table)) {
			ResultSetMetaData columns = row.getMetaData();
			while (row.next()) {
				StringJoiner line = new StringJoiner(", ", table + ": ", "");
				for (int i = 1; i <= columns.getColumnCount(); i++) {
					// A node that dies after the last step leaves its lock behind
					if (!columns.isAutoIncrement(i) && !columns.getColumnName(i).equalsIgnoreCase("MIGRATION_LOCK")) {
						line.add(columns.getColumnName(i) + "=" + text(row, i));
					}
				}
				this.rows.add(line.toString());
			}
		}
	}

	private static String text(ResultSet row, int column) throws SQLException {
		Object value = row.getObject(column);
		return (value instanceof byte[] || value instanceof Blob)
				? new String(row.getBytes(column), StandardCharsets.ISO_8859_1) : String.valueOf(value);
	}

}
