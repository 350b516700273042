/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Type;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.apache.commons.logging.Log;

import io.processhub.logging.EscapingLog;
import io.processhub.store.NamedValues;
import io.processhub.value.ValueRefusedException;

/**
 * Logs a warning if a value will differ slightly when it is read back, but not enough to
 * refuse it. Each warning is logged once for each property path within a type.
 */
final class Warnings {

	private static final Log logger = EscapingLog.of(JacksonStoreCodec.class);

	private static final int MAX_PATHS = 100;

	/**
	 * Logs nothing.
	 */
	static final Warnings NONE = new Warnings(Object.class);

	private final Set<String> logged = ConcurrentHashMap.newKeySet();

	private final String typeName;

	Warnings(Type type) {
		this.typeName = ((type instanceof NamedValues named) ? named.owner() : type).getTypeName();
	}

	void shared(Object value, Position first, Position second) {
		if (isNew("shared", second)) {
			logger.warn(("'%s' and '%s' of %s are the same mutable %s, but they will be two objects when they are read "
					+ "back. Keep the object in one place, and refer to it by a key or an index")
				.formatted(first.pattern(), second.pattern(), this.typeName, value.getClass().getName()));
		}
	}

	void replaced(Object value, Object read, Position position) {
		if (isNew("replaced", position)) {
			logger.warn(("'%s' of %s is a %s, but a constructor or a deserializer reads it back as a %s. Declare it "
					+ "with its class")
				.formatted(position.pattern(), this.typeName, value.getClass().getName(), read.getClass().getName()));
		}
	}

	void withoutComparator(Position position) {
		if (isNew("comparator", position)) {
			logger.warn(
					("'%s' of %s is a view whose comparator cannot be stored. It is read back in its present order, but "
							+ "compares its keys with equals. Use an enum constant as the comparator")
						.formatted(position.pattern(), this.typeName));
		}
	}

	void leftOut(Position position, String reason) {
		if (isNew("left out", position)) {
			logger.warn(
					("'%s' of %s is left out by a Jackson annotation and is not stored, because %s. Restore it yourself, and "
							+ "declare the field as transient")
						.formatted(position.pattern(), this.typeName, reason));
		}
	}

	void replacedByPlain(Object value, Position position) {
		if (isNew("replaced", position)) {
			logger.warn(
					("'%s' of %s is a %s, but is read back as a collection of the JDK, without any rules of that class. "
							+ "Create it in the initializer of its field")
						.formatted(position.pattern(), this.typeName, value.getClass().getName()));
		}
	}

	void onlyElements(Object value, Position position) {
		if (isNew("only elements", position)) {
			logger.warn(("'%s' of %s is a %s with further fields, but only its elements are stored. Put those fields "
					+ "and the elements into a record, or declare a field as transient if it need not be stored")
				.formatted(position.pattern(), this.typeName, value.getClass().getName()));
		}
	}

	void identities(Position position) {
		if (isNew("identities", position)) {
			logger.warn(("'%s' of %s compares its keys by identity, but they will be other objects when they are read "
					+ "back. Use a HashMap or a HashSet of ids")
				.formatted(position.pattern(), this.typeName));
		}
	}

	void unusable(ValueRefusedException refusal) {
		logger.warn("A value of %s cannot be stored or moved unless this part is null: %s".formatted(this.typeName,
				refusal.getMessage()));
	}

	private boolean isNew(String kind, Position position) {
		return this != NONE && this.logged.size() < MAX_PATHS && this.logged.add(kind + position.pattern());
	}

}
