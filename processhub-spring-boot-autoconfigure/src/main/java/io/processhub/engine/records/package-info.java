/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Keeps registry and directory equal, and compares instances with their records.
 * <p>
 * A node reads the whole directory at its start, then gets changes from the others.
 * Anti-entropy repairs what gets lost: in every {@code sync-interval}, and half a second
 * after nodes have come or gone, the node that looks after a slot sends its digest to the
 * others. A node that still differs half a second later fetches the slot.
 */
@NullMarked
package io.processhub.engine.records;

import org.jspecify.annotations.NullMarked;
