/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.UUID;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Merges the {@link TypeHints} into the JSON tokens of a document. Each value that has a
 * hint is replaced by a single embedded-object token, a {@link Part}, that holds both the
 * hint and the value's JSON. The hint therefore stays with the value when Jackson buffers
 * or reorders tokens.
 */
final class HintedParser {

	/**
	 * Marks a property name as the JSON document of a map key, rather than a plain key.
	 * This prefix is random and never stored, so no real key can begin with it.
	 */
	static final String KEY_MARK = UUID.randomUUID().toString();

	private HintedParser() {
	}

	static TokenBuffer merge(JsonParser json, TypeHints.Node hints) {
		TokenBuffer tokens = TokenBuffer.forGeneration();
		json.nextToken();
		copy(json, hints, tokens);
		return tokens;
	}

	/**
	 * Copy the current value without its hints: each embedded {@link Part} is replaced by
	 * its plain JSON.
	 */
	static TokenBuffer withoutParts(JsonParser json) {
		TokenBuffer tokens = TokenBuffer.forGeneration();
		copyWithoutParts(json, tokens);
		return tokens;
	}

	private static void copyWithoutParts(JsonParser json, TokenBuffer target) {
		int depth = 0;
		do {
			JsonToken token = json.currentToken();
			if (token == JsonToken.VALUE_EMBEDDED_OBJECT && json.getEmbeddedObject() instanceof Part part) {
				copyWithoutParts(part.tokens().asParserOnFirstToken(ObjectReadContext.empty()), target);
			}
			else if (token == JsonToken.PROPERTY_NAME) {
				target.writeName(json.currentName().replace(KEY_MARK, ""));
			}
			else {
				target.copyCurrentEvent(json);
			}
			depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
		}
		while (depth > 0 && json.nextToken() != null);
	}

	private static void copy(JsonParser json, TypeHints.@Nullable Node node, TokenBuffer target) {
		if (node == null) {
			target.copyCurrentStructure(json);
			return;
		}
		String hint = node.hint();
		TypeHints.Node content = node.child(TypeHints.CONTENT);
		JsonNode leaf = (hint != null) ? JsonNodePlan.read(hint, json) : null;
		if (leaf != null) {
			target.writeEmbeddedObject(leaf);
		}
		else if (hint == null) {
			copyContent(json, node, content, target);
		}
		else {
			TokenBuffer tokens = TokenBuffer.forGeneration();
			copyContent(json, node, content, tokens);
			target.writeEmbeddedObject(new Part(hint, tokens, false));
		}
	}

	private static void copyContent(JsonParser json, TypeHints.Node node, TypeHints.@Nullable Node content,
			TokenBuffer target) {
		if (content != null) {
			TokenBuffer tokens = TokenBuffer.forGeneration();
			copy(json, content, tokens);
			target.writeEmbeddedObject(new Part("", tokens, true));
		}
		else if (json.hasToken(JsonToken.START_ARRAY)) {
			target.writeStartArray();
			for (int i = 0; json.nextToken() != JsonToken.END_ARRAY; i++) {
				copy(json, node.child(String.valueOf(i)), target);
			}
			target.writeEndArray();
		}
		else if (json.hasToken(JsonToken.START_OBJECT)) {
			target.writeStartObject();
			for (int i = 0; json.nextToken() != JsonToken.END_OBJECT; i++) {
				String name = json.currentName();
				TypeHints.Node key = node.child(TypeHints.KEY + i);
				TypeHints.Node member = node.child(TypeHints.MEMBER + i);
				target.writeName((key != null) ? KEY_MARK + key.hint() : name);
				json.nextToken();
				copy(json, (member != null || key != null) ? member : node.child(TypeHints.escape(name)), target);
			}
			target.writeEndObject();
		}
		else {
			target.copyCurrentEvent(json);
		}
	}

	/**
	 * A part of a JSON document together with its type hint.
	 *
	 * @param hint the type hint
	 * @param tokens the JSON of the part
	 * @param content whether the tokens are the content of a reference such as an
	 * {@code Optional}. Such a part has an empty hint, and only keeps the hints of the
	 * content apart from those of the reference
	 */
	record Part(String hint, TokenBuffer tokens, boolean content) {
	}

}
