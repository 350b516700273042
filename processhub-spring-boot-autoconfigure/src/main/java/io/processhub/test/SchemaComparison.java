/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import io.processhub.store.jackson.SchemaNode;

/**
 * Finds the changes between two schemas that would lose data or make it unreadable,
 * including during a rolling deployment.
 */
final class SchemaComparison {

	/**
	 * The values to which a recorded value may change without a loss.
	 */
	private static final Map<String, List<String>> WIDENINGS = Map.of("Byte",
			List.of("Short", "Integer", "Long", "BigInteger"), "Short", List.of("Integer", "Long", "BigInteger"),
			"Integer", List.of("Long", "BigInteger"), "Long", List.of("BigInteger"), "Float", List.of("Double"),
			"object", List.of("fields"), "in memory", List.of("stored"));

	private static final Set<String> INTEGERS = Set.of("Byte", "Short", "Integer", "Long", "BigInteger");

	private static final Set<String> DECIMALS = Set.of("Float", "Double", "BigDecimal");

	private static final String CONVERT = "raise stateVersion and convert the state in a StateUpgrade bean, which this test must import";

	private final List<String> problems = new ArrayList<>();

	private final HubSchemas schemas;

	private SchemaComparison(HubSchemas schemas) {
		this.schemas = schemas;
	}

	/**
	 * Return a description of each harmful change, with its remedy.
	 */
	static List<String> compare(SchemaNode recorded, SchemaNode current, HubSchemas schemas) {
		SchemaComparison comparison = new SchemaComparison(schemas);
		comparison.compare(recorded, current, "", Scope.OTHER);
		return comparison.problems;
	}

	private void compare(SchemaNode recorded, SchemaNode current, String path, Scope scope) {
		if (recorded.value().equals(SchemaNode.REPEATED) || current.value().equals(SchemaNode.REPEATED)) {
			return;
		}
		if (!isReadable(recorded.value(), current.value(), scope)) {
			report(path, "has changed from '%s' to '%s'".formatted(recorded.value(), current.value()),
					recorded.kind().equals("process") ? "Keep durable = STORE, or the stored processes are abandoned"
							: "Keep the type, or "
									+ ((scope != Scope.OTHER) ? CONVERT : "add the new type under a new name"));
			return;
		}
		for (SchemaNode child : recorded.children()) {
			if (child.kind().equals("dropped")) {
				child.names().forEach((name) -> compareDropped(name, recorded, current, path));
			}
			else if (!child.kind().equals("version")) {
				compareChild(child, current, pathOf(child, path), scope);
			}
		}
		if (scope == Scope.STATE && recorded.value().equals("object")) {
			current.children()
				.stream()
				.filter((child) -> child.kind().equals("field") && match(child, recorded).isEmpty())
				.forEach((added) -> report(pathOf(added, path),
						"is new, and nodes of the previous release would discard it",
						"Raise stateVersion, or make it a @ProcessState field of the process"));
		}
	}

	private void compareDropped(String name, SchemaNode recorded, SchemaNode current, String path) {
		// A field that @JsonIgnoreProperties only hides from web responses is still
		// stored
		if (recorded.child("field", name).isPresent()) {
			return;
		}
		if (current.child("field", name).isPresent()) {
			report(path, "reuses the name of the dropped field '%s', whose values may still be stored".formatted(name),
					"Give the new field another name");
		}
		else if (current.child("dropped", name).isEmpty()) {
			report(path,
					"does not reserve the name of the dropped field '%s', whose values may still be stored"
						.formatted(name),
					"Keep the name in "
							+ (current.value().equals("fields") ? "droppedFields" : "@JsonIgnoreProperties"));
		}
	}

	private static boolean isReadable(String recorded, String current, Scope scope) {
		// The previous release would cut the fraction off, so it must not read the state
		boolean toDecimal = scope == Scope.VERSIONED_STATE && INTEGERS.contains(recorded)
				&& "BigDecimal".equals(current);
		return recorded.equals(current) || toDecimal || WIDENINGS.getOrDefault(recorded, List.of()).contains(current);
	}

	private void compareChild(SchemaNode recorded, SchemaNode parent, String path, Scope scope) {
		SchemaNode current = match(recorded, parent).orElse(null);
		if (current == null) {
			if (!recorded.kind().equals("field") || parent.child("dropped", recorded.names().get(0)).isEmpty()) {
				report(path, "is missing", remedyForMissing(recorded, parent));
			}
		}
		else if (recorded.kind().equals("state")) {
			compareState(recorded, current, path);
		}
		else {
			compareNames(recorded.names(), current.names(), path, scope);
			compare(recorded, current, path, scope);
		}
	}

	private void compareNames(List<String> recorded, List<String> current, String path, Scope scope) {
		List<String> lost = recorded.stream().filter((name) -> !current.contains(name)).toList();
		if (!lost.isEmpty()) {
			report(path, "is not read under the names " + lost, "Keep all former names in @FormerNames");
		}
		else if (scope != Scope.VERSIONED_STATE && !current.isEmpty() && !recorded.contains(current.get(0))) {
			report(path,
					"is written as '%s', which nodes of the previous release do not read".formatted(current.get(0)),
					"List the former name first in @FormerNames");
		}
	}

	private void compareState(SchemaNode recorded, SchemaNode current, String path) {
		int raised = version(current) - version(recorded);
		if (raised < 0) {
			report(path, "has a lower stateVersion, so saved state would be refused",
					"Set stateVersion to " + version(recorded) + " or higher");
		}
		else if (raised == 0 || current.child("upgrade").isEmpty()) {
			compare(recorded, current, path, (raised == 0) ? Scope.STATE : Scope.VERSIONED_STATE);
		}
		else {
			compareUpgrade(recorded, current, path);
		}
	}

	private void compareUpgrade(SchemaNode recorded, SchemaNode current, String path) {
		SchemaNode read;
		try {
			read = this.schemas.readByUpgrade(current, version(recorded));
		}
		catch (RuntimeException ex) {
			report(path, "has a StateUpgrade that fails for version %d (%s)".formatted(version(recorded), ex),
					"Add a conversion for that version");
			return;
		}
		List<SchemaNode> children = new ArrayList<>(read.children());
		current.child("dropped").ifPresent(children::add);
		compareUpgraded(recorded, new SchemaNode(read.kind(), read.names(), read.value(), children), path);
	}

	/**
	 * Report the data that an upgrade would silently discard. An upgrade may otherwise
	 * choose any types, such as a string for an enum.
	 */
	private void compareUpgraded(SchemaNode recorded, SchemaNode read, String path) {
		if (DECIMALS.contains(recorded.value()) && INTEGERS.contains(read.value())) {
			report(path, "is read as an integer by the StateUpgrade", "Read it as a " + recorded.value());
		}
		for (SchemaNode child : recorded.children()) {
			String written = child.names().isEmpty() ? "" : child.names().get(0);
			Optional<SchemaNode> match = written.isEmpty() ? read.child(child.kind())
					: read.child(child.kind(), written);
			if (match.isPresent()) {
				compareUpgraded(child, match.get(), pathOf(child, path));
			}
			else if (child.kind().equals("field") && read.value().equals("object")
					&& read.child("dropped", written).isEmpty()) {
				report(pathOf(child, path), "is not read by the StateUpgrade",
						"Add the field to the class that the upgrade reads, or annotate that class with @JsonIgnoreProperties(\"%s\")"
							.formatted(written));
			}
		}
	}

	private static int version(SchemaNode state) {
		return state.child("version").map((version) -> Integer.parseInt(version.value())).orElse(1);
	}

	private static Optional<SchemaNode> match(SchemaNode node, SchemaNode otherParent) {
		return node.names().isEmpty() ? otherParent.child(node.kind())
				: node.names().stream().flatMap((name) -> otherParent.child(node.kind(), name).stream()).findFirst();
	}

	private static String remedyForMissing(SchemaNode recorded, SchemaNode parent) {
		String name = recorded.names().isEmpty() ? "" : recorded.names().get(0);
		String rename = "If it was renamed, add @FormerNames(\"%s\"). ".formatted(name);
		String keep = "Keep it for as long as stored data refers to it";
		return switch (recorded.kind()) {
			case "field" -> rename + (parent.value().equals("fields")
					? "To delete its values, add droppedFields = \"%s\" to @HubProcess"
					: "To delete its values, annotate the class with @JsonIgnoreProperties(\"%s\")")
				.formatted(name);
			case "method" -> "Add @FormerNames to the method, interface or parameter class that was renamed. " + keep;
			case "upgrade" ->
				"Keep the StateUpgrade bean, and import it into this test, for as long as older state exists";
			case "subtype" -> (parent.value().equals("subtypes") ? rename
					: "If it was renamed, restore its type id in @JsonSubTypes. ") + keep;
			case "state" -> recorded.value().equals("fields")
					? "To delete its values, list all its fields in droppedFields of @HubProcess" : keep;
			case "hub", "argument" -> keep;
			default -> rename + keep;
		};
	}

	private static String pathOf(SchemaNode node, String parent) {
		return parent.isEmpty() ? node.label() : parent + " > " + node.label();
	}

	private void report(String path, String problem, String remedy) {
		this.problems.add("%s %s. %s.".formatted(path, problem, remedy));
	}

	private enum Scope {

		/**
		 * State that the previous release may read and save again.
		 */
		STATE,

		/**
		 * State whose higher version keeps the previous release from reading it.
		 */
		VERSIONED_STATE,

		OTHER

	}

}
