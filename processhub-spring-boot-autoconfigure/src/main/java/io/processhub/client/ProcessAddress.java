/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.client;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessSpec;

/**
 * What a client needs to call a process from any node of its hub.
 *
 * @param id the process id
 * @param replica the number of the instance, or {@code null} for any
 * @param creation what to start if there is no such process, or {@code null} for nothing
 * @param timeout how long to wait for a reply, or {@code null} for the hub's timeout
 * @since 0.1.0
 */
public record ProcessAddress(String id, @Nullable Integer replica, @Nullable ProcessSpec creation,
		@Nullable Duration timeout) {

}
