/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * A cron job that runs on one node of the cluster.
 */
@NullMarked
package io.processhub.examples.clusterjob;

import org.jspecify.annotations.NullMarked;
