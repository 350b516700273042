/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

import org.jspecify.annotations.Nullable;

/**
 * The request whose outcome a process is handling.
 *
 * @param id the id of the request, as it appears in the journal and in the endpoint
 * @param name the {@linkplain RequestOptions#named name} of the request, or {@code null}
 * if it was made without options, or by a release that did not store names
 * @param recipient the id of the process that the request was sent to, or of the queue of
 * its task
 * @since 0.1.0
 * @see ProcessContext#currentRequest()
 */
public record RequestInfo(String id, @Nullable String name, String recipient) {

}
