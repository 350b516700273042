/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

/**
 * A change to the stored durable messages: a process has sent or handled a message, or
 * has changed a request.
 *
 * @since 0.1.0
 */
public sealed interface MessageChange permits NewMessage, HandledMessage, RequestChange {

}
