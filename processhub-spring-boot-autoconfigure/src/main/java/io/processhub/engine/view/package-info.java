/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * This node's view of the hub: which members are nodes, their status, and the quorum.
 * <p>
 * Every node <b>announces</b> its id, name and status to every member: when it changes,
 * when it sees a new member, and in every {@code discovery-interval}, then to 32 members
 * in turn and to those that did not answer before. Its id stays when a healed split gives
 * its member another UUID.
 * <p>
 * Processes are placed on nodes that are {@code UP}, know the process type, and have the
 * same placement settings ({@code Agreement}): nodes that differ would pass processes
 * back and forth.
 * <p>
 * <b>Quorum.</b> Hazelcast removes several silent members slowly, so a hub with a quorum
 * sends its own heartbeats. A silent node does not count towards the quorum, but its
 * processes are taken over only when Hazelcast has removed it. Without a quorum
 * everything stops but directory and registry. A node that has lost its quorum although
 * Hazelcast removes no member leaves and joins again ({@code Withdrawal}).
 */
@NullMarked
package io.processhub.engine.view;

import org.jspecify.annotations.NullMarked;
