/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BigIntegerNode;
import tools.jackson.databind.node.BinaryNode;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.FloatNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ShortNode;

/**
 * The {@link Plan} for a {@link JsonNode} tree. A leaf needs a type hint unless parsing
 * its JSON would create a node of the same class.
 */
final class JsonNodePlan extends Plan {

	private static final String PREFIX = "node ";

	private static final Map<String, Function<JsonParser, JsonNode>> LEAVES = Map.of("short",
			(json) -> ShortNode.valueOf(json.getShortValue()), "long", (json) -> LongNode.valueOf(json.getLongValue()),
			"big-integer", (json) -> BigIntegerNode.valueOf(json.getBigIntegerValue()), "float",
			(json) -> FloatNode.valueOf(Float.parseFloat(json.getString())), "double",
			(json) -> DoubleNode.valueOf(Double.parseDouble(json.getString())), "big-decimal",
			(json) -> DecimalNode.valueOf(new BigDecimal(json.getString())), "binary",
			(json) -> BinaryNode.valueOf(json.getBinaryValue()), "missing", (json) -> MissingNode.getInstance());

	private final boolean declaredAsNode;

	JsonNodePlan(Class<?> declared) {
		this.declaredAsNode = JsonNode.class.isAssignableFrom(declared);
	}

	/**
	 * Read the leaf that a hint describes, or return {@code null} for any other hint.
	 */
	static @Nullable JsonNode read(String hint, JsonParser json) {
		Function<JsonParser, JsonNode> leaf = hint.startsWith(PREFIX) ? LEAVES.get(hint.substring(PREFIX.length()))
				: null;
		return (leaf != null) ? leaf.apply(json) : null;
	}

	@Override
	void inspect(Object value, Position position, Inspection inspection) {
		JsonNode node = (JsonNode) value;
		if (!this.declaredAsNode && leaf(node) == null) {
			inspection.hint(position, JsonNode.class.getName());
		}
		visit(node, position, inspection);
	}

	private static void visit(JsonNode node, Position position, Inspection inspection) {
		if (node.isContainer() && !node.isEmpty()) {
			inspection.enter(node, position);
			for (Map.Entry<String, JsonNode> member : node.properties()) {
				visit(member.getValue(), position.child(Position.Step.NAMED_ENTRY, member.getKey(), 0), inspection);
			}
			for (int i = 0; node.isArray() && i < node.size(); i++) {
				visit(node.get(i), position.element(i), inspection);
			}
		}
		else if (node.isPojo()) {
			throw new Doubt("a tree cannot be read back with an object of another class in it",
					"Convert the object with valueToTree")
				.refuse(node, position, null);
		}
		else {
			String leaf = leaf(node);
			inspection.hint(position, (leaf != null) ? PREFIX + leaf : null);
		}
	}

	private static @Nullable String leaf(JsonNode node) {
		if (!node.isNumber()) {
			return node.isBinary() ? "binary" : node.isMissingNode() ? "missing" : null;
		}
		if (Scalars.isNatural(node.numberValue())) {
			return null;
		}
		return node.isShort() ? "short" : node.numberType().name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

}
