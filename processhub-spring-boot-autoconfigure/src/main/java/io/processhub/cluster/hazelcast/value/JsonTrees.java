/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.POJONode;

import io.processhub.wire.WireException;

/**
 * Serializes Jackson's {@code JsonNode}. A tree is written as JSON if parsing restores
 * the classes of all its nodes, and otherwise as a flat list of its nodes in preorder. In
 * that list, a container is represented by its opening bracket as a {@code Character},
 * followed by its size.
 */
final class JsonTrees {

	private static final String NODES = "tools.jackson.databind.node.";

	/**
	 * The maximum nesting depth of a tree, which is Jackson's default limit for parsing.
	 */
	private static final int MAX_DEPTH = 500;

	private JsonTrees() {
	}

	static boolean isNode(Class<?> type) {
		return type.getName().startsWith(NODES) && JsonNodes.isNode(type);
	}

	/**
	 * Return whether an object is the proxy with which a tree replaces itself in Java
	 * serialization.
	 */
	static boolean isSerializedForm(Object value) {
		return value.getClass().getName().equals(NODES + "NodeSerialization");
	}

	static boolean isExactAsText(Object tree) {
		return JsonNodes.isExactAsText((JsonNode) tree, 0);
	}

	static Object parse(String json) {
		return JsonNodes.parse(json);
	}

	static List<@Nullable Object> flatten(Object tree) {
		List<@Nullable Object> nodes = new ArrayList<>();
		JsonNodes.flatten((JsonNode) tree, nodes, 0);
		return nodes;
	}

	static Object assemble(List<?> nodes) {
		return JsonNodes.assemble(nodes.iterator(), 0);
	}

	/**
	 * The code that uses Jackson, in a separate class so that it is loaded only if
	 * Jackson is on the class path.
	 */
	private static final class JsonNodes {

		private static final JsonNodeFactory FACTORY = JsonNodeFactory.instance;

		private static final int MAX_NUMBER_BITS = 3000;

		private static final int MAX_NAME_LENGTH = 10_000;

		private JsonNodes() {
		}

		static boolean isNode(Class<?> type) {
			return JsonNode.class.isAssignableFrom(type);
		}

		static Object parse(String json) {
			return JsonMapper.shared().readTree(json);
		}

		static boolean isExactAsText(JsonNode node, int depth) {
			if (node.isContainer()) {
				return depth < MAX_DEPTH
						&& node.propertyNames()
							.stream()
							.allMatch((name) -> name.length() <= MAX_NAME_LENGTH && ValueAdapter.isWellFormed(name))
						&& node.valueStream().allMatch((each) -> isExactAsText(each, depth + 1));
			}
			if (node.isString()) {
				return ValueAdapter.isWellFormed(node.stringValue());
			}
			int bits = node.isIntegralNumber() ? node.bigIntegerValue().bitLength() : 0;
			return node.isNull() || node.isBoolean() || node.isInt() || (node.isLong() && bits >= Integer.SIZE)
					|| (node.isBigInteger() && bits >= Long.SIZE && bits < MAX_NUMBER_BITS)
					|| (node.isDouble() && Double.isFinite(node.doubleValue())) || (node.isMissingNode() && depth == 0);
		}

		static void flatten(JsonNode node, List<@Nullable Object> nodes, int depth) {
			if (depth > MAX_DEPTH) {
				throw Refusals.tooDeep(node.getClass());
			}
			if (node.isObject()) {
				Collections.addAll(nodes, '{', node.size());
				node.forEachEntry((name, value) -> {
					nodes.add(name);
					flatten(value, nodes, depth + 1);
				});
			}
			else if (node.isArray()) {
				Collections.addAll(nodes, '[', node.size());
				node.forEach((element) -> flatten(element, nodes, depth + 1));
			}
			else if (node instanceof POJONode pojo) {
				nodes.add('(');
				nodes.add(pojo.getPojo());
			}
			else {
				nodes.add(node.isMissingNode() ? (Object) '?' : leaf(node));
			}
		}

		private static @Nullable Object leaf(JsonNode node) {
			return switch (node.getNodeType()) {
				case NUMBER -> node.numberValue();
				case STRING -> node.stringValue();
				case BOOLEAN -> node.booleanValue();
				case BINARY -> node.binaryValue();
				default -> null;
			};
		}

		static JsonNode assemble(Iterator<?> nodes, int depth) {
			if (depth > MAX_DEPTH) {
				throw new WireException("Values are nested too deeply");
			}
			Object next = nodes.next();
			if (!(next instanceof Character marker)) {
				return leafNode(next);
			}
			if (marker == '{') {
				ObjectNode object = FACTORY.objectNode();
				for (int left = (Integer) nodes.next(); left > 0; left--) {
					object.set((String) nodes.next(), assemble(nodes, depth + 1));
				}
				return object;
			}
			if (marker == '[') {
				ArrayNode array = FACTORY.arrayNode();
				for (int left = (Integer) nodes.next(); left > 0; left--) {
					array.add(assemble(nodes, depth + 1));
				}
				return array;
			}
			return (marker == '(') ? FACTORY.pojoNode(nodes.next()) : MissingNode.getInstance();
		}

		private static JsonNode leafNode(@Nullable Object value) {
			if (value instanceof Number number) {
				return numberNode(number);
			}
			if (value instanceof Boolean flag) {
				return FACTORY.booleanNode(flag);
			}
			if (value instanceof byte[] bytes) {
				return FACTORY.binaryNode(bytes);
			}
			return (value != null) ? FACTORY.stringNode((String) value) : FACTORY.nullNode();
		}

		private static JsonNode numberNode(Number number) {
			if (number instanceof BigDecimal decimal) {
				return DecimalNode.valueOf(decimal);
			}
			if (number instanceof BigInteger integer) {
				return FACTORY.numberNode(integer);
			}
			if (number instanceof Double || number instanceof Float) {
				return (number instanceof Double) ? FACTORY.numberNode(number.doubleValue())
						: FACTORY.numberNode(number.floatValue());
			}
			if (number instanceof Short) {
				return FACTORY.numberNode(number.shortValue());
			}
			return (number instanceof Long) ? FACTORY.numberNode(number.longValue())
					: FACTORY.numberNode(number.intValue());
		}

	}

}
