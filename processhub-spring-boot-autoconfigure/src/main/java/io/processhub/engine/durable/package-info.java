/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Durable messages: into the store, and from there to their processes.
 * <p>
 * A message is a row that is delayed, waits, or has failed. It has no lock and no lease:
 * the epoch of its process is the fence.
 * <ul>
 * <li>Only the node of a process reads its messages, for one instance
 * ({@code Recipient}), in batches of 64. The next read begins when the store knows the
 * outcome of the last. So it always starts at the first row, and skips no late
 * commit.</li>
 * <li>What an instance has sent and handled goes with each of its states until one is
 * saved ({@code StateCommit}). Each change has the revision of the first such state, so a
 * save that is repeated or overtaken changes no message twice.</li>
 * <li>If an instance ends while its commit may still land, the next one gets a higher
 * epoch ({@code OpenCommits}).</li>
 * <li>After a commit, the sender gives notice to the node of the process. Besides, one
 * node each second releases the delayed messages that are due, and sweeps up to 10,000
 * waiting ones for lost notices ({@code MessagePoller}).</li>
 * </ul>
 */
@NullMarked
package io.processhub.engine.durable;

import org.jspecify.annotations.NullMarked;
