/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.journal;

import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The headers that a message carries for a journal. They travel with the trace context,
 * which every release forwards, stores, and copies from a request to its outcome.
 */
public final class JournalHeaders {

	/** The sending process or node. */
	public static final String SENDER = "processhub.sender";

	/** The recipient of a durable message. */
	public static final String RECIPIENT = "processhub.recipient";

	/** The retention of the journal of the requester, in ISO-8601. */
	public static final String RETENTION = "processhub.journal";

	/** Present if the journal of the requester has contents. */
	public static final String CONTENTS = "processhub.contents";

	/** The name from the options of a request. */
	public static final String REQUEST_NAME = "processhub.name";

	/** The trace in which a request was made. */
	public static final String TRACE_ID = "processhub.trace";

	/** The attempt that has produced an outcome. */
	public static final String ATTEMPT = "processhub.attempt";

	private JournalHeaders() {
	}

	/**
	 * Return the headers with one more, unless its value is {@code null}.
	 */
	public static Map<String, String> with(Map<String, String> headers, String name, @Nullable String value) {
		if (value == null) {
			return headers;
		}
		Map<String, String> copy = new LinkedHashMap<>(headers);
		copy.put(name, value);
		return copy;
	}

}
