/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import io.processhub.value.ContainerWrapper;

/**
 * How the objects of a class are written.
 */
enum Form {

	/**
	 * A simple JDK type, such as a number, a date or a primitive array, that one of
	 * Hazelcast's built-in serializers restores exactly.
	 */
	SCALAR,

	STRING,

	ENUM,

	OPTIONAL,

	ENTRY,

	ARRAY,

	/**
	 * An unsorted list, set or map whose exact class does not matter. Only its elements,
	 * their order, and whether it is a list, set or map are preserved.
	 */
	PLAIN_COLLECTION,

	/**
	 * A collection or map that delegates to another one, whose behavior must be
	 * preserved. It is either a JDK wrapper (see {@link ContainerWrapper}), or a view of
	 * another container such as a sorted map. Its class alone would make it a
	 * {@link #PLAIN_COLLECTION}.
	 */
	WRAPPED,

	/**
	 * A JDK collection or map whose exact class is preserved, because it is sorted,
	 * concurrent or a queue (see {@link JdkContainers}).
	 */
	CONTAINER,

	/**
	 * A sorted set or map whose class the receiver cannot instantiate. It is written as a
	 * {@code TreeSet} or {@code TreeMap} with the same comparator.
	 */
	SORTED_VIEW,

	/**
	 * An unsorted list, set or map of a library whose class the receiver cannot
	 * instantiate.
	 */
	LIBRARY_COLLECTION,

	/**
	 * A type that is left to a Hazelcast serializer, typically one that the application
	 * has configured. The codec does not verify that it preserves the value.
	 */
	CONFIGURED,

	/**
	 * A record or class that is written field by field (see {@link ClassParts}).
	 */
	PARTS,

	/**
	 * A class that is written by {@link JavaSerialization}.
	 */
	JAVA,

	/**
	 * An {@code OptionalInt}, {@code OptionalLong} or {@code OptionalDouble}, which is
	 * written by {@link TextValues}.
	 */
	TEXT,

	/**
	 * A {@code JsonNode}, written by {@link JsonTrees}.
	 */
	JSON_TREE,

	/**
	 * A type with a {@link ValueAdapter}.
	 */
	ADAPTED,

	/**
	 * A type whose values are refused.
	 */
	REFUSED

}
