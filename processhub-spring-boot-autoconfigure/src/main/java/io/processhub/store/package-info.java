/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The interfaces to a process store, which is a database that keeps processes and their
 * state even while no node is running.
 * <p>
 * A process with {@code durable = STORE} has a row in the database in addition to its
 * directory record. The record determines where the process runs, and the row holds its
 * state.
 * <ul>
 * <li>Before a node runs a process, it <em>takes</em> the process: in one transaction, it
 * raises the epoch (the fencing token) in the row and reads the state. State is saved
 * only under the epoch that is in the row, so an older instance cannot write once its
 * successor has read.</li>
 * <li>Nothing else writes the row while a handler's transaction is open, because above
 * READ COMMITTED a database refuses to update a row that has changed since the
 * transaction began. The transaction therefore begins only after the save in flight has
 * completed.</li>
 * <li>After a full cluster restart, the directory continues with epochs above those in
 * the store. The node that is responsible for a slot restores the records of its
 * processes as if their nodes had just been lost, and a regular failover starts
 * them.</li>
 * <li>An isolated node that terminates can leave rows that are marked as running but have
 * no record. Periodic scans find those rows ({@code OrphanedRowRecovery}).</li>
 * <li>A node that cannot reach the store while others can announces that
 * ({@code StoreReachability}), and its stored processes fail over
 * ({@code StoreFailover}).</li>
 * <li>The rows of removed processes are kept as tombstones for a week, so that a stale
 * instance cannot bring them back. Their {@code WAKE_AT} column holds the time of the
 * removal plus several thousand years, so that its index can be used to find expired
 * tombstones.</li>
 * <li>A reminder must not bring back a process that was stopped while it was passivated.
 * If the activating node is lost before it takes the row, the next node recognizes the
 * activation by its incarnation, a random number that distinguishes processes with the
 * same id: only activations by reminders have even incarnations.</li>
 * <li>A failed operation is retried, unless the store throws a
 * {@code StoreRefusedException}, which fails the callers that wait for the operation. An
 * {@code EntryRefusedException} fails only the process that the store refuses, and
 * {@code StoreAccess} retries the rest of the batch without it. {@code StoreTemplate}
 * classifies the errors of databases accordingly.</li>
 * <li>Each node announces which process types it stores. As long as some nodes do not
 * store a type, the others also keep its state in the directory, encoded like a message
 * ({@code MixedClusterStateWriter}). State that comes from a node without a store is
 * newer than the row, and is written to the row when the process is taken
 * ({@code StoreTaker}).</li>
 * </ul>
 * <p>
 * Data that one release has stored must be readable by every later release.
 * {@code StoredSpecSerializerTests}, {@code ReleasedStatesTests} and
 * {@code StoredValuesTests} have examples. JSON without a trailing line break was written
 * by release {@code c2f0cb6} or an older one, whose format depended on Jackson
 * annotations that were meant for the web ({@code StoredDocument}). A change of the table
 * requires a new column, or a new value of {@code FORMAT}.
 */
@NullMarked
package io.processhub.store;

import org.jspecify.annotations.NullMarked;
