/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The ports to the cluster, on Hazelcast. The only package that knows it.
 * <p>
 * <b>Members without ProcessHub</b> cannot change the part of the directory that they
 * hold, and break the merge of <em>all</em> maps after a split. So members that
 * ProcessHub configures refuse them ({@code HazelcastClusterConfig.fence}), and in an
 * application's own cluster every data member needs the library.
 * <h2>Two codecs</h2> Stored states and {@code @ProcessState} fields are JSON. Other
 * values go between nodes in Hazelcast's Compact serialization, or by their parts where
 * Compact lacks a type ({@code ValueWriter}). Compact needs the schema of a class on all
 * members. A node waits 100 ms for that, once per class, and writes by parts until it is
 * done ({@code SharedSchemas}). If the application has registered Hazelcast serializers
 * other than Compact ones, the node waits for all members instead.
 * <p>
 * Jackson's Smile and CBOR are smaller and faster for long lists, but do not replace this
 * codec. They take twice as long for a small message. Without type information, they
 * refuse a field of an interface and turn a record in an {@code Object} field into a map,
 * which breaks messages that work now. And nodes of the last release cannot read them, so
 * this codec would have to stay for rolling upgrades.
 * <h2>Settings</h2> {@code HazelcastClusterConfig} makes the configuration if the
 * application has none, and explains it. These settings need most care:
 * <ul>
 * <li>The port is for members only: If a port also serves clients, one member that hangs
 * makes the sending threads of others loop, and healthy members take each other for
 * dead</li>
 * <li>{@code hazelcast.socket.client.bind} is {@code false}: Hazelcast does not close a
 * connection that it cannot bind. If the machine loses its address, retries use up all
 * file descriptors</li>
 * <li>{@code hazelcast.mastership.claim.timeout.seconds} is 120 or more: It is also how
 * often the next oldest member asks another to follow it. With few attempts, a member
 * that misses the oldest a moment later is expelled</li>
 * <li>Completion threads are reused ({@code CompletionThreads}): With one or two
 * processors, Hazelcast 5.7 starts a new thread for each answer, and the partition thread
 * waits for it</li>
 * </ul>
 */
@NullMarked
package io.processhub.cluster.hazelcast;

import org.jspecify.annotations.NullMarked;
