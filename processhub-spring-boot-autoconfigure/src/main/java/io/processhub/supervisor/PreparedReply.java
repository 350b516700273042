/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

/**
 * A reply that has already been serialized, so that later messages can no longer change
 * it.
 *
 * @param value the serialized return value, or {@code null} if there is none
 * @param sendAction the action that sends the reply
 * @see Envelope#prepareReply
 */
public record PreparedReply(byte @Nullable [] value, Runnable sendAction) {

}
