/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Configures and starts a Hazelcast member, and creates the cluster services of a hub on
 * it.
 * <h2>Settings</h2> {@code HazelcastClusterConfig} creates the configuration if the
 * application has none, and documents each setting. The following settings need the most
 * care:
 * <ul>
 * <li>The port serves members only. If a port also serves clients, one unresponsive
 * member makes the output threads of the others spin, and healthy members declare each
 * other dead.</li>
 * <li>{@code hazelcast.socket.client.bind} is {@code false}, because Hazelcast does not
 * close a socket that it fails to bind. If the machine loses its address, the retries
 * would use up all file descriptors.</li>
 * <li>{@code hazelcast.mastership.claim.timeout.seconds} is at least 120, because it is
 * also the number of times that a new master asks another member to accept its claim.
 * With too few attempts, a member that detects the failure of the old master slightly
 * later is removed from the cluster.</li>
 * <li>Completion threads are pooled ({@code CompletionThreads}). With one or two
 * processors, Hazelcast 5.7 would start a new thread for each reply, and the partition
 * thread would wait for that.</li>
 * </ul>
 */
@NullMarked
package io.processhub.cluster.hazelcast.bootstrap;

import org.jspecify.annotations.NullMarked;
