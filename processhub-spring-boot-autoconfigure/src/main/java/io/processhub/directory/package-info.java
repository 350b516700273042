/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The directory: slots, the records that they hold, and the changes that they arbitrate.
 * <p>
 * A hub has 271 slots, which are the entries of the map
 * {@code processhub.<hub>.directory}. {@code Slots.of(id)} says which one holds an id.
 * Entry processors bring a {@code SlotCommand}, which {@code Slot} executes on the owner
 * and on the backups.
 * <ul>
 * <li>revision: Grows with each change of the slot. Of two versions of a record the one
 * with the higher revision is newer</li>
 * <li>epoch: The revision at which a process was assigned to its node: the fencing token.
 * Epochs of an id grow by random steps, so that two sides of a split never issue the same
 * one</li>
 * <li>token: Identifies a request, which succeeds again if Hazelcast repeats it after a
 * member died</li>
 * <li>incarnation: The token of the request that started the process. A slot remembers
 * the last 512 that were removed, so that no stale copy brings them back</li>
 * <li>unsure: A slot that is behind the revision that a sender knows has lost data. A
 * record that is missing up to there was lost, not removed, and the registries restore
 * it</li>
 * <li>checkpoint: The last copy of a durable state, for the next instance if the node is
 * lost. It is in the slot, but not in the record, so registries do not have it</li>
 * <li>witness: The member that a sender was when it read the directory. After a split it
 * is another one, whose changes are rejected until it has read the directory again</li>
 * </ul>
 * <p>
 * An assignment succeeds only if the record still has the expected epoch, so two nodes
 * never both win a process.
 * <p>
 * A node takes processes only after Hazelcast has made all copies of the directory, so
 * the hub survives the loss of any member. If one dies right after another has joined, a
 * start can get lost until a registry restores it.
 */
@NullMarked
package io.processhub.directory;

import org.jspecify.annotations.NullMarked;
