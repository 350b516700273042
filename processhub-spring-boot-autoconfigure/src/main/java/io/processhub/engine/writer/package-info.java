/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The {@link io.processhub.supervisor.persistence.StateWriter} implementations.
 * {@code HubParts} builds a chain of them for each process type, shown here from the
 * outermost decorator inwards and without the suffix {@code StateWriter}:
 *
 * <pre>
 * types kept in the store: Monitored - MixedCluster - Failover (optional) - Store
 * all other types:         Monitored - Replicated - Directory
 * </pre>
 *
 * A writer retries until the write has succeeded or the process instance has ended.
 * <p>
 * The periodic checkpoints of durability {@code PERIODIC} do not use these writers,
 * because many processes may have changed and no reply waits for a checkpoint.
 * {@code PeriodicCheckpointer} writes them in batches of limited size, and takes new
 * snapshots if the directory does not reply.
 */
@NullMarked
package io.processhub.engine.writer;

import org.jspecify.annotations.NullMarked;
