/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Replicates the state of {@code CLUSTER} processes in hubs that require a quorum.
 * <p>
 * The directory alone cannot keep acknowledged state safe in a network partition: each
 * side promotes or recreates the slots it lacks, and a member discards its slots when a
 * merge is interrupted. This package therefore keeps one register per process in the
 * memory of the hub, which a merge does not touch. The directory still decides where a
 * process runs, and still receives every state for nodes that do not replicate it.
 * <p>
 * The protocol is Paxos with a separate set of nodes for the data. A register has a
 * {@code HolderSet}, known to a quorum, which names the nodes that hold a
 * {@code StateCopy}: the node of the process and {@code backup-count} others. Before an
 * instance starts, its node acquires the register ({@code RegisterAcquirer}):
 * <ol>
 * <li>It asks all nodes to promise a new term. From then on they reject lower terms.</li>
 * <li>It reads the newest copy from a holder of the newest holder set. That holder has
 * promised, so the previous instance can no longer complete a write. If no holder is
 * reachable, the process waits.</li>
 * <li>It writes the copy to the new holders.</li>
 * <li>It publishes the new holder set to all nodes, of which the holders and a quorum
 * must accept.</li>
 * </ol>
 * After that, a write or an ownership check is one round trip to all holders
 * ({@code StateLease}). When a holder leaves or fails, the node acquires the register
 * again, and the instance continues if no other instance has started in between.
 * <p>
 * A node that restarts has forgotten its promises and holder sets, so it must not
 * complete a quorum before it has caught up ({@code RegisterSynchronizer}).
 * {@code Responders} has the rule that decides whether a set of nodes is certain to know
 * the newest holder set.
 * <p>
 * The state of a stopped process is void because the directory remembers the removal of
 * its incarnation. Deleting a register only frees memory ({@code RegisterCleaner}).
 */
@NullMarked
package io.processhub.engine.replication;

import org.jspecify.annotations.NullMarked;
