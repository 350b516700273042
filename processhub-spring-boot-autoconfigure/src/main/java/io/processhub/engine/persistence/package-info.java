/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The {@link io.processhub.supervisor.persistence.StateWriter} implementations, which
 * {@code HubParts} composes once for each process type:
 *
 * <pre>
 * stored:     Monitored - MixedCluster - [Failover] - Store
 * all others: Monitored - Replicated - Directory
 * </pre>
 *
 * A writer retries until the write has succeeded or its instance has ended. The periodic
 * checkpoints of {@code AUTO} take another path: {@code PeriodicCheckpointer} copies them
 * in batches of limited size, and takes new copies if the directory does not reply,
 * because many processes may have changed and no reply waits for them.
 */
@NullMarked
package io.processhub.engine.persistence;

import org.jspecify.annotations.NullMarked;
