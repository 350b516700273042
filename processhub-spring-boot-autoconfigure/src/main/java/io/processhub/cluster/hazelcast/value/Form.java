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
	 * A JDK type without parts that Hazelcast has an exact serializer for.
	 */
	SCALAR,

	STRING,

	ENUM,

	OPTIONAL,

	ENTRY,

	ARRAY,

	/**
	 * An unsorted list, set or map of which only the kind and the iteration order matter.
	 */
	PLAIN_COLLECTION,

	/**
	 * A container whose class is that of a plain collection, but which has a
	 * {@link ContainerWrapper} or is a view of a container that is not plain.
	 */
	WRAPPED,

	/**
	 * A sorted or concurrent collection or a queue among the {@link JdkContainers}.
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
	 * A type whose serializer the application is responsible for.
	 */
	CONFIGURED,

	/**
	 * A record or class that is written by its {@link ClassParts}.
	 */
	PARTS,

	/**
	 * A class that is written by {@link JavaSerialization}.
	 */
	JAVA,

	/**
	 * An optional number, written by {@link TextValues}.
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
