/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

import io.processhub.value.ValueRefusedException;

/**
 * The position of a part within a value, both as a path for people and as a pointer into
 * the JSON.
 *
 * @param parent the position of the enclosing part, or {@code null} for the root
 * @param step how the part is reached from the enclosing part
 * @param label the name of a property, or the key of an entry
 * @param index the position of an element or an entry
 * @param depth the number of steps from the root
 */
record Position(@Nullable Position parent, Step step, @Nullable Object label, int index, int depth) {

	static final Position ROOT = new Position(null, Step.CONTENT, null, 0, 0);

	Position property(String name) {
		return child(Step.PROPERTY, name, 0);
	}

	Position element(int index) {
		return child(Step.ELEMENT, null, index);
	}

	Position child(Step step, @Nullable Object label, int index) {
		return new Position(this, step, label, index, this.depth + 1);
	}

	/**
	 * Return the position of the part at which Jackson has failed, by appending the path
	 * in the exception to this position.
	 */
	Position resolve(JacksonException failure) {
		Position position = this;
		for (JacksonException.Reference reference : failure.getPath()) {
			String name = reference.getPropertyName();
			position = (name == null) ? position.element(reference.getIndex())
					: position.child((reference.from() instanceof Map) ? Step.NAMED_ENTRY : Step.PROPERTY, name, 0);
		}
		return position;
	}

	/**
	 * Return this position as a JSON pointer. Map keys, entries by index and the content
	 * of an {@code Optional} use the extended syntax that {@link TypeHints} describes.
	 */
	String pointer() {
		return (this.parent == null) ? "" : this.parent.pointer() + "/" + switch (this.step) {
			case PROPERTY, NAMED_ENTRY -> TypeHints.escape(String.valueOf(this.label));
			case ELEMENT, ARRAY_WRAPPER -> String.valueOf(this.index);
			case ENTRY, OBJECT_WRAPPER -> TypeHints.MEMBER + this.index;
			case KEY -> TypeHints.KEY + this.index;
			case CONTENT -> TypeHints.CONTENT;
		};
	}

	/**
	 * Return the path without indexes and keys, such as {@code lines[].price}.
	 */
	String pattern() {
		String before = (this.parent != null) ? this.parent.pattern() : "";
		return switch (this.step) {
			case PROPERTY -> (before.isEmpty() ? "" : before + ".") + this.label;
			case ELEMENT, NAMED_ENTRY, ENTRY, KEY -> before + "[]";
			case CONTENT, ARRAY_WRAPPER, OBJECT_WRAPPER -> before;
		};
	}

	/**
	 * Prepend this position to the property path that the given exception reports.
	 */
	ValueRefusedException locate(ValueRefusedException refusal) {
		for (Position each = this; each != null; each = each.parent) {
			switch (each.step) {
				case PROPERTY -> refusal.inField(String.valueOf(each.label));
				case ELEMENT -> refusal.inElement(each.index);
				case NAMED_ENTRY, ENTRY, KEY -> refusal.inEntry(each.label);
				default -> {
					// The content of an Optional or AtomicReference, and Jackson's
					// wrappers for type ids, add no step to the reported path
				}
			}
		}
		return refusal;
	}

	/**
	 * The kinds of step from an enclosing value to one of its parts.
	 */
	enum Step {

		PROPERTY, ELEMENT, NAMED_ENTRY, ENTRY, KEY, CONTENT, ARRAY_WRAPPER, OBJECT_WRAPPER

	}

}
