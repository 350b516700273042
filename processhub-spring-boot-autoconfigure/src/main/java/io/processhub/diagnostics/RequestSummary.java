/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.processhub.store.StoredRequest;

/**
 * An open request of a process, without its content.
 *
 * @param request the request
 * @param age the time since the request was made
 * @param message the durable message of the request or of its outcome, or {@code null} if
 * there is none
 */
public record RequestSummary(StoredRequest request, Duration age, @Nullable MessageReport message) {

}
