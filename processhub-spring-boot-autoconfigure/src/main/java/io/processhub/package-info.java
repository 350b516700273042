/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The API for starting, finding and calling processes, which are actors distributed over
 * the nodes of a cluster. The entry point is {@link io.processhub.ProcessHubOperations}.
 */
@NullMarked
package io.processhub;

import org.jspecify.annotations.NullMarked;
