/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * This node's view of the hub: which cluster members are nodes of the hub, their status,
 * and the quorum.
 * <p>
 * Every node <b>announces</b> its id, name and status to all members when its status
 * changes, and to each new member that it sees. In addition, once per
 * {@code discovery-interval}, it repeats the announcement to the next 32 members in
 * round-robin order and to the members that have not replied. A node keeps its id when
 * its member gets a new UUID after a network partition has healed.
 * <p>
 * Processes are placed on nodes that are {@code UP}, have the process type, and have the
 * same placement settings ({@code SharedSettings}). Nodes with different settings would
 * migrate processes back and forth.
 * <p>
 * <b>Quorum.</b> Hazelcast is slow to remove several unresponsive members, so a hub that
 * requires a quorum sends its own heartbeats. An unresponsive node does not count towards
 * the quorum, but its processes are taken over only after Hazelcast has removed it.
 * Without a quorum, everything stops except the directory and the registry. If a node
 * loses its quorum but Hazelcast removes no member, the node leaves the cluster and joins
 * it again ({@code Withdrawal}).
 */
@NullMarked
package io.processhub.engine.view;

import org.jspecify.annotations.NullMarked;
