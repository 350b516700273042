/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The type of state that consists of several named values. Such state is a {@code Map}
 * from names to values, and is written as a JSON object. Reading it returns
 * {@link Values} that contain only the names that are present in the JSON.
 *
 * @param owner the class that declares the values
 * @param types the type of each value, by name
 * @param aliases maps alternative names that may occur in JSON to the current names
 * @since 0.1.0
 */
public record NamedValues(Class<?> owner, Map<String, Type> types, Map<String, String> aliases) implements Type {

	/**
	 * Resolve a name or an alias to the current name of a value.
	 * @param name a property name in JSON
	 * @return the current name, or {@code null} if there is no such value
	 */
	public @Nullable String nameOf(String name) {
		return this.types.containsKey(name) ? name : this.aliases.get(name);
	}

	@Override
	public String getTypeName() {
		return "values " + this.types.keySet();
	}

	/**
	 * Whether a collection or a map is restored by filling the container that the field
	 * of the new process instance already holds, rather than by assigning the field.
	 */
	public enum Filling {

		/**
		 * The deserialized elements must be added to the container that the new instance
		 * has created, for example because the field is final.
		 */
		REQUIRED,

		/**
		 * The field may be either assigned or filled. Its container has the same class
		 * and comparator as the one that a new instance creates, so filling gives the
		 * same result. The field is normally assigned.
		 */
		POSSIBLE

	}

	/**
	 * The values of the state by name, as they are passed to a codec or returned by it.
	 */
	public static final class Values extends LinkedHashMap<String, @Nullable Object> {

		private static final long serialVersionUID = 1L;

		private transient @Nullable Map<String, Filling> fillings;

		private transient @Nullable Map<String, ?> unknown;

		/**
		 * Return the stored values whose names the type does not have. A codec that has
		 * read such values writes them back unchanged.
		 * @return the values by name, in a form that only the codec interprets
		 */
		public Map<String, ?> getUnknown() {
			return (this.unknown != null) ? this.unknown : Map.of();
		}

		/**
		 * Set the stored values whose names the type does not have.
		 * @param unknown the values by name
		 */
		public void setUnknown(Map<String, ?> unknown) {
			this.unknown = unknown;
		}

		/**
		 * Return whether a value is restored by filling a container.
		 * @param name the name of the value
		 * @return the filling, or {@code null} if the value is assigned
		 */
		public @Nullable Filling getFilling(String name) {
			return (this.fillings != null) ? this.fillings.get(name) : null;
		}

		/**
		 * Declare that a value is restored by filling a container.
		 * @param name the name of the value
		 * @param filling whether that is required or possible
		 */
		public void setFilling(String name, Filling filling) {
			this.fillings = (this.fillings != null) ? this.fillings : new HashMap<>(4);
			this.fillings.put(name, filling);
		}

	}

}
