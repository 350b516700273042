/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import org.jspecify.annotations.Nullable;

import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;

/**
 * Base class of the exceptions that a hub throws. The message names the hub and the
 * process, describes the problem, and suggests a remedy.
 *
 * @since 0.1.0
 */
public class ProcessHubException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final String hub;

	private final @Nullable String processId;

	/**
	 * Create a new {@code ProcessHubException}.
	 * @param hub the hub id
	 * @param processId the process id, or {@code null} if no single process is affected
	 * @param message the detail message, which describes the problem and its remedy
	 */
	public ProcessHubException(String hub, @Nullable String processId, String message) {
		this(hub, processId, message, null);
	}

	/**
	 * Create a new {@code ProcessHubException} with a cause.
	 * @param hub the hub id
	 * @param processId the process id, or {@code null} if no single process is affected
	 * @param message the detail message, which describes the problem and its remedy
	 * @param cause the cause, or {@code null} if there is none
	 */
	public ProcessHubException(String hub, @Nullable String processId, String message, @Nullable Throwable cause) {
		super((message != null) ? ErrorText.abbreviate(escapeId(message, processId)) : null, cause);
		this.hub = hub;
		this.processId = processId;
	}

	/**
	 * Escape line breaks in the id, because applications log the message.
	 */
	private static String escapeId(String message, @Nullable String id) {
		if (id == null) {
			return message;
		}
		String escaped = EscapingLog.escape(id);
		return escaped.equals(id) ? message : message.replace(id, escaped);
	}

	/**
	 * Return the id of the hub in which the failure occurred.
	 * @return the hub id
	 */
	public String getHub() {
		return this.hub;
	}

	/**
	 * Return the id of the affected process.
	 * @return the process id, or {@code null} if the failure is not specific to one
	 * process
	 */
	public @Nullable String getProcessId() {
		return this.processId;
	}

}
