/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The codec for the values that nodes exchange.
 * <p>
 * A value is written according to its run-time class. {@code ValueTypes} assigns each
 * class one {@code Form}, which either preserves the class, content and ordering of a
 * value, or refuses the value. Hazelcast's Compact serialization relies on declared
 * types, so it is used only as a shorter encoding for objects that {@code CompactProof}
 * has shown it to preserve. Serializers that the application has configured are trusted.
 * <p>
 * Some serialized values are written to the database, such as the exception in the stored
 * reply to a call. The codec therefore reads every form that an earlier release has
 * written.
 * <p>
 * Compact needs the schema of a class on all members. A node waits up to 100 ms for that,
 * once per class, and writes objects field by field until the schema has been replicated
 * ({@code SharedSchemas}). If the application has registered Hazelcast serializers other
 * than Compact ones, the node waits for all members instead.
 * <p>
 * Jackson's Smile and CBOR are smaller and faster for long lists, but do not replace this
 * codec. They take twice as long for a small message. Without type information, they
 * refuse a field whose type is an interface, and turn a record in an {@code Object} field
 * into a map, which would break messages that work now.
 * <p>
 * Stored state and {@code @ProcessState} fields do not use this codec. They are
 * serialized as JSON.
 * <p>
 * This package must keep its name, because serialized values refer to a nested class of
 * {@code JavaSerialization}.
 */
@NullMarked
package io.processhub.cluster.hazelcast.value;

import org.jspecify.annotations.NullMarked;
