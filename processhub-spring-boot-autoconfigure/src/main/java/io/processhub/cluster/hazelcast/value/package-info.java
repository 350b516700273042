/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The codec for values between nodes.
 * <p>
 * A value is written by its run-time class. {@code ValueTypes} assigns each class one
 * {@code Form} that reads back with class, content and ordering, or that refuses the
 * value. Hazelcast's Compact serialization goes by declared types, so it is only a
 * shorter encoding for objects that {@code CompactProof} has shown it to preserve.
 * Serializers that the application has configured are trusted.
 * <p>
 * Bytes can outlive a deployment in the directory. The kinds of protocol 6 are therefore
 * written only for values that the earlier kinds cannot represent, and never while the
 * hub has older nodes.
 * <p>
 * Compact needs the schema of a class on all members. A node waits 100 ms for that, once
 * per class, and writes by parts until it is done ({@code SharedSchemas}). If the
 * application has registered Hazelcast serializers other than Compact ones, the node
 * waits for all members instead.
 * <p>
 * Jackson's Smile and CBOR are smaller and faster for long lists, but do not replace this
 * codec. They take twice as long for a small message. Without type information, they
 * refuse a field of an interface and turn a record in an {@code Object} field into a map,
 * which breaks messages that work now. And nodes of the last release cannot read them, so
 * this codec would have to stay for rolling upgrades.
 */
@NullMarked
package io.processhub.cluster.hazelcast.value;

import org.jspecify.annotations.NullMarked;
