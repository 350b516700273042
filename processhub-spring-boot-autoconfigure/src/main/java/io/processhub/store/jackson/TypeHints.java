/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The type hints of a value: the information that its JSON lacks, namely run-time
 * classes, comparators and exact values. They are stored as a map from each hint to the
 * JSON pointers of the parts that it applies to.
 * <p>
 * A hint is the name of a class, optionally followed by a space and a detail such as the
 * name of a comparator, or one of {@link #NULL} and {@link #FILL}. The hint of a wrapped
 * container begins with the names of its {@code ContainerWrapper} constants. Pointers
 * have three extensions: {@code ~#2} is the value of the third member of an object,
 * {@code ~k2} is its key, whose hint is a whole JSON document, and {@code ~v} is the
 * content of an {@code Optional}. This is a persistence format.
 */
final class TypeHints {

	/**
	 * The hint for a part that is {@code null}, although Jackson would read it as an
	 * empty value such as {@code Optional.empty()}.
	 */
	static final String NULL = "null";

	/**
	 * The hint for a collection or map that is not deserialized as a new container. Its
	 * elements are instead added to the container with which its field is initialized.
	 */
	static final String FILL = "fill";

	/**
	 * The word that follows the class name in the hint of a part that was written with
	 * the application's Jackson modules.
	 */
	static final String MODULE = "module";

	static final String MEMBER = "~#";

	static final String KEY = "~k";

	static final String CONTENT = "~v";

	private final Map<String, List<String>> pointers = new LinkedHashMap<>();

	static String escape(String name) {
		return name.replace("~", "~0").replace("/", "~1");
	}

	void add(Position position, String hint) {
		this.pointers.computeIfAbsent(hint, (key) -> new ArrayList<>()).add(position.pointer());
	}

	/**
	 * Add hints whose pointers are relative to a position.
	 */
	void addAll(Position position, Map<String, String> hints) {
		hints.forEach((pointer, hint) -> this.pointers.computeIfAbsent(hint, (key) -> new ArrayList<>())
			.add(position.pointer() + pointer));
	}

	boolean isEmpty() {
		return this.pointers.isEmpty();
	}

	byte[] toJson(JsonMapper mapper) {
		return mapper.writeValueAsBytes(this.pointers);
	}

	/**
	 * Parse stored hints into a tree that has the structure of the value.
	 */
	static Node parse(byte[] json, JsonMapper mapper) {
		Node root = new Node();
		mapper.readTree(new String(json, StandardCharsets.UTF_8))
			.properties()
			.forEach((entry) -> entry.getValue().forEach((pointer) -> {
				Node node = root;
				String[] segments = pointer.stringValue().split("/", -1);
				for (int i = 1; i < segments.length; i++) {
					node = node.children.computeIfAbsent(segments[i], (key) -> new Node());
				}
				node.hint = entry.getKey();
			}));
		return root;
	}

	/**
	 * A node in the tree of hints: the hint for one part of the value, such as a property
	 * or an element, and the nodes for the parts nested in it.
	 */
	static final class Node {

		private final Map<String, Node> children = new HashMap<>(4);

		private @Nullable String hint;

		@Nullable String hint() {
			return this.hint;
		}

		/**
		 * Return the hints within a property, by their pointers relative to that
		 * property.
		 */
		Map<String, String> hintsOf(String property) {
			Map<String, String> hints = new TreeMap<>();
			this.children.getOrDefault(escape(property), new Node()).collect("", hints);
			return hints;
		}

		private void collect(String pointer, Map<String, String> hints) {
			if (this.hint != null) {
				hints.put(pointer, this.hint);
			}
			this.children.forEach((segment, child) -> child.collect(pointer + "/" + segment, hints));
		}

		Node withoutHint() {
			Node node = new Node();
			node.children.putAll(this.children);
			return node;
		}

		@Nullable Node child(String segment) {
			return this.children.get(segment);
		}

	}

}
