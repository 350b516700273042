/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The directory, which is the cluster-wide placement table: its slots, the process
 * records in them, and the commands that change those records atomically.
 * <p>
 * A hub has 271 slots, which are the entries of the map
 * {@code processhub.<hub>.directory}. {@code Slots.of(id)} returns the slot that holds an
 * id. An entry processor carries a {@code SlotCommand}, which {@code Slot} executes on
 * the partition owner and on the backups.
 * <p>
 * The package uses these terms:
 * <ul>
 * <li>revision: A counter that grows with each change of the slot. Of two versions of a
 * record, the one with the higher revision is newer.</li>
 * <li>epoch: The revision at which a process was assigned to its node. It serves as the
 * fencing token. The epochs of an id grow by random steps, so that two sides of a network
 * partition do not issue the same epoch.</li>
 * <li>token: Identifies a request and makes it idempotent, so that it succeeds again if
 * Hazelcast retries it after a member has died.</li>
 * <li>incarnation: The token of the request that started the process, which distinguishes
 * it from earlier and later processes with the same id. A slot keeps tombstones for the
 * last 512 removed incarnations, so that a stale copy cannot bring them back.</li>
 * <li>incomplete slot: A slot whose revision is lower than the one that a sender knows
 * has lost data. A missing record up to that revision counts as lost rather than removed,
 * and the registries restore it. If the slot has not detected the loss, only the node
 * that runs the process restores the record.</li>
 * <li>checkpoint: The latest backup of durable state, which the next instance starts with
 * if the node is lost. It is kept in the slot but not in the record, so the registries do
 * not have it.</li>
 * <li>member id: A change carries the id that its sender had on loading the directory. A
 * node gets a new member id when it rejoins after a network partition, so its changes are
 * rejected until it has loaded the directory again.</li>
 * </ul>
 * <p>
 * An assignment succeeds only if the record still has the expected epoch, so two nodes
 * never both acquire a process.
 * <p>
 * A node accepts processes only after Hazelcast has created all backups of the directory,
 * so the hub survives the loss of any single member. If a member dies right after another
 * has joined, the record of a new process can be missing until a registry restores it.
 */
@NullMarked
package io.processhub.directory;

import org.jspecify.annotations.NullMarked;
