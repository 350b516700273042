/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The ports to the cluster, on Hazelcast. Only this package and its subpackage know it.
 * <p>
 * <b>Members without ProcessHub</b> cannot change the part of the directory that they
 * hold, and break the merge of <em>all</em> maps after a split. So members that
 * ProcessHub configures refuse them ({@code HazelcastClusterConfig.fence}), and in an
 * application's own cluster every data member needs the library.
 * <h2>Two codecs</h2> Stored states and {@code @ProcessState} fields are JSON. The
 * package {@code value} has the codec for all other values between nodes.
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
