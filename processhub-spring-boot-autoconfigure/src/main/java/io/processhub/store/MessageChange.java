/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

/**
 * What a process has done with a durable message: sent it, or handled it.
 *
 * @since 0.1.0
 */
public sealed interface MessageChange permits NewMessage, HandledMessage {

}
