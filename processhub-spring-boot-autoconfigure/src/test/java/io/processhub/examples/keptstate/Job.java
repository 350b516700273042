/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.keptstate;

import java.time.Instant;

record Job(Instant due) {
}
