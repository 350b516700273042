/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Keeps the registry in sync with the directory, and compares running instances with
 * their records.
 * <p>
 * A node reads the whole directory at startup, and then receives changes from the other
 * nodes. Anti-entropy repairs lost updates: once per {@code sync-interval}, and half a
 * second after nodes have joined or left, the node that is responsible for a slot sends
 * the digest of that slot to the others. A node whose registry still differs half a
 * second later fetches the slot.
 */
@NullMarked
package io.processhub.engine.records;

import org.jspecify.annotations.NullMarked;
