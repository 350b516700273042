/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The port to a store that keeps processes and their states while no node is there.
 * <p>
 * A process that is {@code durable = STORE} has a row in a database besides its record.
 * The record says where it runs; the row keeps its state.
 * <ul>
 * <li>Whoever is to run it <em>takes</em> it first: in one transaction, the epoch in the
 * row is raised and the state is read. States are saved only under the epoch that is in
 * the row, so no older instance can write once its successor has read.</li>
 * <li>From the start of a handler's transaction to its end, nothing else writes the row:
 * above READ COMMITTED, databases refuse to change a row that has changed since the
 * transaction began. So the start waits for the save that is under way.</li>
 * <li>After all nodes were down, the directory continues with epochs above those in the
 * store. The node that looks after a slot puts its processes back as if their nodes had
 * just been lost, and a takeover starts them.</li>
 * <li>Rows that are marked as running but have no record, as an isolated node leaves them
 * when it ends, are found by regular scans ({@code OrphanedRowRecovery}).</li>
 * <li>A node that cannot reach the store while others can announces that
 * ({@code StoreReachability}), and its stored processes fail over
 * ({@code StoreFailover}).</li>
 * <li>Rows of removed processes are kept for a week, so that no late instance brings them
 * back. The time of the removal, plus some thousand years, is also in {@code WAKE_AT},
 * whose index finds the old ones.</li>
 * <li>A reminder must not bring back a process that was stopped while it slept. If the
 * node that wakes it is lost before it takes the row, the next one knows from the
 * incarnation that the process slept: only those of reminders are even.</li>
 * <li>What fails is repeated, unless the store throws a {@code StoreRefusedException}:
 * then whoever waits for it fails. With an {@code EntryRefusedException}, that is only
 * the process which the store refuses, and {@code StoreAccess} sends the others again
 * without it. {@code StoreTemplate} tells the errors of databases apart.</li>
 * <li>Nodes say in their announcements which types they store. As long as some do not,
 * the others also keep these states in the directory, in the form of the messages
 * ({@code MixedClusterStateWriter}). A state that comes from a node without a store is
 * newer than the row, which gets it when the process is taken ({@code StoreTaker}).</li>
 * </ul>
 * <p>
 * Data that one version has stored must be readable by every later version:
 * {@code SpecFormTests}, {@code ReleasedStatesTests} and {@code StoredValuesTests} have
 * examples. JSON without a line break at its end is of the release {@code c2f0cb6} or an
 * older one, whose states depended on annotations for the web ({@code StoredDocument}). A
 * change of the table needs a new column, or another {@code FORMAT}.
 */
@NullMarked
package io.processhub.store;

import org.jspecify.annotations.NullMarked;
