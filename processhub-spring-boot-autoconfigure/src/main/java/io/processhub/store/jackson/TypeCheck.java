/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.json.JsonMapper;

import io.processhub.store.NamedValues;

/**
 * Finds the declared types that a mapper of the application could not read back: abstract
 * types without type information, and map keys that cannot be parsed from a string.
 */
final class TypeCheck {

	private final JsonMapper mapper;

	private final Set<JavaType> checked = new HashSet<>();

	TypeCheck(JsonMapper mapper) {
		this.mapper = mapper;
	}

	void check(Type type) {
		if (type instanceof NamedValues named) {
			named.types().forEach((name, part) -> check(name, this.mapper.constructType(part)));
		}
	}

	private void check(String path, @Nullable JavaType type) {
		if (type == null || !this.checked.add(type)) {
			return;
		}
		if (type.isContainerType() || type.isReferenceType()) {
			if (type.getKeyType() != null) {
				checkKey(path, type.getKeyType());
			}
			check(path, type.getContentType());
		}
		else if (type.isAbstract() && !type.isPrimitive()) {
			read(path, "{}", type);
		}
	}

	private void checkKey(String path, JavaType key) {
		read(path, "{\"a\":1}", this.mapper.getTypeFactory()
			.constructMapType(HashMap.class, key, this.mapper.constructType(Object.class)));
	}

	private void read(String path, String json, JavaType type) {
		try {
			this.mapper.readValue(json, type);
		}
		catch (InvalidDefinitionException ex) {
			throw new IllegalStateException("'%s' cannot be read back: %s".formatted(path, ex.getOriginalMessage()),
					ex);
		}
		catch (RuntimeException ex) {
			// Ignore this failure: it shows only that the made-up JSON does not fit the
			// type, not that real values are unreadable
		}
	}

}
