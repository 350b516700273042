/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The dashboard, a web page that shows the hubs of a cluster and updates live.
 */
@NullMarked
package io.processhub.dashboard;

import org.jspecify.annotations.NullMarked;
