/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when the handler of a call threw an exception. The process continues with its
 * state, unless its {@linkplain io.processhub.annotation.ErrorPolicy error policy}
 * restarts it.
 *
 * @since 0.1.0
 */
public class ProcessCallException extends ProcessHubException {

	private static final long serialVersionUID = 1L;

	private final String exceptionType;

	/**
	 * Create a new {@code ProcessCallException}.
	 * @param hub the hub id
	 * @param processId the process id
	 * @param exceptionType the class name of the exception that the handler threw
	 * @param message the detail message
	 * @param cause the exception that the handler threw, or {@code null} if it could not
	 * be transferred from another node
	 */
	public ProcessCallException(String hub, String processId, String exceptionType, String message,
			@Nullable Throwable cause) {
		super(hub, processId, message, cause);
		this.exceptionType = exceptionType;
	}

	/**
	 * Return the class of the exception that the handler threw.
	 * @return the class name
	 */
	public String getExceptionType() {
		return this.exceptionType;
	}

	/**
	 * Return the message of the exception that the handler threw. The message is
	 * available even if the exception itself could not be transferred from another node.
	 * @return the message, or {@code null} if the exception has none
	 */
	public @Nullable String getExceptionMessage() {
		if (getCause() != null) {
			return getCause().getMessage();
		}
		String text = String.valueOf(getMessage());
		String type = this.exceptionType + ": ";
		int at = text.indexOf(type);
		return (at >= 0) ? text.substring(at + type.length()) : null;
	}

}
