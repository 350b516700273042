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
 * The type of a state that consists of several values: a {@code Map} of them by name,
 * which is a JSON object. What is read is a {@link Values}, without what the JSON lacks.
 *
 * @param owner the class that has these values
 * @param types the type of each value by its name
 * @param aliases other names that values may have in JSON, with the names that they have
 * here
 * @since 0.1.0
 */
public record NamedValues(Class<?> owner, Map<String, Type> types, Map<String, String> aliases) implements Type {

	/**
	 * Return which value is meant.
	 * @param name a name in JSON
	 * @return the name that the value has here, or {@code null} if there is none
	 */
	public @Nullable String nameOf(String name) {
		return this.types.containsKey(name) ? name : this.aliases.get(name);
	}

	@Override
	public String getTypeName() {
		return "values " + this.types.keySet();
	}

	/**
	 * How a collection or a map reaches the next instance of its process.
	 */
	public enum Filling {

		/**
		 * The elements of the value are added to the container that the instance has
		 * created.
		 */
		REQUIRED,

		/**
		 * The value normally replaces the container that the instance has created. Both
		 * have the same class and comparator, so the container can be filled instead.
		 */
		POSSIBLE

	}

	/**
	 * Values that were read, or that are to be written.
	 */
	public static final class Values extends LinkedHashMap<String, @Nullable Object> {

		private static final long serialVersionUID = 1L;

		private transient @Nullable Map<String, Filling> fillings;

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
