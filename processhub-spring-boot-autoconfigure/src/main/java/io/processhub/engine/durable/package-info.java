/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Writes durable messages to the store, and delivers them from there to their processes.
 * <p>
 * A message is a row that is delayed, waiting or failed. Rows have no lock and no lease,
 * because the epoch of the receiving process serves as the fencing token.
 * <ul>
 * <li>Only the node of a process reads its messages, on behalf of one instance
 * ({@code Recipient}) and in batches of 64. The next read begins when the outcome of the
 * previous batch has been stored. A read therefore always starts at the first row, and
 * never skips a message that was committed late.</li>
 * <li>The messages that an instance has sent and handled are attached to each of its
 * snapshots until one snapshot is saved ({@code StateCommit}). Each change carries the
 * revision of the first such snapshot, so a save that is retried or overtaken never
 * applies a change twice.</li>
 * <li>If an instance ends while one of its commits may still succeed, the next instance
 * gets a higher epoch ({@code InDoubtCommits}).</li>
 * <li>After a commit, the sender notifies the node of the receiving process. In addition,
 * one node per second releases the delayed messages that are due, and sweeps up to 10,000
 * recipients of waiting messages in case a notification was lost
 * ({@code MessagePoller}).</li>
 * </ul>
 */
@NullMarked
package io.processhub.engine.durable;

import org.jspecify.annotations.NullMarked;
