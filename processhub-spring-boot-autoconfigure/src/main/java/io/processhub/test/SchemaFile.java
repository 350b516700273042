/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.util.StringUtils;

import io.processhub.store.jackson.SchemaNode;

/**
 * The file in which an application records its schema. Each line has one element, as
 * {@code kind name | other name = value}, and is indented by its depth. Siblings are
 * sorted, so that the file changes only with the schema.
 */
record SchemaFile(Path path) {

	private static final Log logger = LogFactory.getLog(SchemaFile.class);

	private static final String HEADER = "# Written by ProcessHubTester.verifyStoredSchema. Keep this file under version control.";

	private static final String INDENT = "  ";

	private static final Pattern LINE = Pattern.compile("((?:  )*)([a-z-]+)(?: ([^=]+?))?(?: = (.+))?");

	void verify(HubSchemas schemas) {
		SchemaNode current = root(schemas.hubs());
		List<String> lines = new ArrayList<>(List.of(HEADER));
		format(current, "", lines);
		try {
			if (Files.notExists(this.path)) {
				write(lines);
				throw new AssertionError(
						"There was no schema to compare with, so %s has been created. Commit the file, and run the test again"
							.formatted(this.path));
			}
			List<String> recorded = Files.readAllLines(this.path);
			if (!recorded.equals(lines)) {
				check(parse(recorded), current, schemas);
				write(lines);
				logger.warn("The stored schema has changed in a compatible way. Commit " + this.path);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot read or write the schema in " + this.path, ex);
		}
	}

	private void check(SchemaNode recorded, SchemaNode current, HubSchemas schemas) {
		List<String> problems = SchemaComparison.compare(recorded, current, schemas);
		if (!problems.isEmpty()) {
			throw new AssertionError(("These changes would lose stored data, or make it unreadable:\n- %s\n"
					+ "If no such data exists, accept the changes by deleting %s, which the next run creates again")
				.formatted(String.join("\n- ", problems), this.path));
		}
	}

	private void write(List<String> lines) throws IOException {
		Path directory = this.path.getParent();
		if (directory != null && !Files.isDirectory(directory)) {
			Files.createDirectories(directory);
		}
		Files.writeString(this.path, String.join("\n", lines) + "\n");
	}

	private static void format(SchemaNode parent, String indent, List<String> lines) {
		parent.children().stream().sorted(Comparator.comparing(SchemaNode::label)).forEach((node) -> {
			lines.add(indent + (node.kind() + " " + String.join(" | ", node.names())).strip()
					+ (node.value().isEmpty() ? "" : " = " + node.value()));
			format(node, indent + INDENT, lines);
		});
	}

	private SchemaNode parse(List<String> lines) {
		List<SchemaNode> parents = new ArrayList<>(List.of(root(new ArrayList<>())));
		for (int i = 0; i < lines.size(); i++) {
			if (lines.get(i).isBlank() || lines.get(i).strip().startsWith("#")) {
				continue;
			}
			Matcher line = LINE.matcher(lines.get(i).stripTrailing());
			int depth = line.matches() ? line.group(1).length() / INDENT.length() : parents.size();
			if (depth >= parents.size() || (line.group(2).equals("field") && line.group(3) == null)) {
				throw new IllegalStateException("Line %d of %s is not valid. Restore the file from version control"
					.formatted(i + 1, this.path));
			}
			SchemaNode node = new SchemaNode(line.group(2),
					List.of(StringUtils.tokenizeToStringArray(line.group(3), "|")),
					Objects.requireNonNullElse(line.group(4), ""), new ArrayList<>());
			parents.get(depth).children().add(node);
			parents.subList(depth + 1, parents.size()).clear();
			parents.add(node);
		}
		return parents.get(0);
	}

	private static SchemaNode root(List<SchemaNode> hubs) {
		return new SchemaNode("application", List.of(), "", hubs);
	}

}
