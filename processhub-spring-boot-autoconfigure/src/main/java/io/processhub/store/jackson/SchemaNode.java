/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * An element of the schema of stored data, such as a process type, a message or a field.
 *
 * @param kind the kind of element, in one word
 * @param names the names under which the element is read, beginning with the one that is
 * written; empty if the kind identifies the element
 * @param value the type or the setting of the element, or an empty string
 * @param children the nested elements
 */
public record SchemaNode(String kind, List<String> names, String value, List<SchemaNode> children) {

	/**
	 * The value of an element whose structure is not repeated, for example because it is
	 * recursive.
	 */
	public static final String REPEATED = "repeated";

	public SchemaNode {
		// Reserve the characters that separate names and values in a file
		names = names.stream().map((name) -> name.replaceAll("[|=\\s]|^$", "?")).distinct().toList();
	}

	public SchemaNode(String kind, List<String> names, String value) {
		this(kind, names, value, List.of());
	}

	public SchemaNode named(String kind, List<String> names) {
		return new SchemaNode(kind, names, this.value, this.children);
	}

	public Optional<SchemaNode> child(String kind) {
		return this.children.stream().filter((child) -> child.kind.equals(kind)).findFirst();
	}

	public Optional<SchemaNode> child(String kind, String name) {
		return this.children.stream()
			.filter((child) -> child.kind.equals(kind) && child.names.contains(name))
			.min(Comparator.comparing((child) -> child.names.indexOf(name)));
	}

	public String label() {
		return this.names.isEmpty() ? this.kind : this.kind + " " + this.names.get(0);
	}

}
