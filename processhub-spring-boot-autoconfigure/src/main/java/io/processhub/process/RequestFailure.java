/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.value.StoredNames;

/**
 * The reason why a {@linkplain ProcessContext#request(String, Object) request} has no
 * reply. Immutable.
 *
 * @since 0.1.0
 * @see io.processhub.annotation.OnFailure
 */
public final class RequestFailure {

	private final List<String> exceptionTypes;

	private final String message;

	private final int attempts;

	private final boolean outcomeUnknown;

	private final boolean cancelled;

	private RequestFailure(List<String> exceptionTypes, String message, int attempts, boolean outcomeUnknown,
			boolean cancelled) {
		Assert.notNull(message, "'message' must not be null");
		this.exceptionTypes = List.copyOf(exceptionTypes);
		this.message = message;
		this.attempts = attempts;
		this.outcomeUnknown = outcomeUnknown;
		this.cancelled = cancelled;
	}

	/**
	 * Create the failure of a request whose last attempt has thrown an exception.
	 * @param exceptionTypes the class name of the exception, followed by those of its
	 * superclasses and causes
	 * @param message the message of the exception
	 * @param attempts the number of attempts
	 * @return the failure
	 */
	public static RequestFailure of(List<String> exceptionTypes, String message, int attempts) {
		Assert.notEmpty(exceptionTypes, "'exceptionTypes' must not be empty");
		return new RequestFailure(exceptionTypes, message, attempts, false, false);
	}

	/**
	 * Create the failure of a request whose outcome is unknown.
	 * @param message the reason
	 * @return the failure
	 */
	public static RequestFailure outcomeUnknown(String message) {
		return new RequestFailure(List.of(), message, 0, true, false);
	}

	/**
	 * Create the failure of a request that has been cancelled.
	 * @param message the reason
	 * @param outcomeUnknown whether an attempt had begun
	 * @return the failure
	 */
	public static RequestFailure cancelled(String message, boolean outcomeUnknown) {
		return new RequestFailure(List.of(), message, 0, outcomeUnknown, true);
	}

	/**
	 * Return a copy of this failure whose {@linkplain #isOutcomeUnknown() outcome is
	 * unknown}.
	 * @return the copy
	 */
	public RequestFailure withUnknownOutcome() {
		return new RequestFailure(this.exceptionTypes, this.message, this.attempts, true, this.cancelled);
	}

	/**
	 * Return whether the request has been cancelled, either
	 * {@linkplain ProcessContext#cancelRequest explicitly} or
	 * {@linkplain RequestOptions#cancelOnTimeout() by its timeout}.
	 * @return whether the request has been cancelled
	 * @see #isOutcomeUnknown()
	 */
	public boolean isCancelled() {
		return this.cancelled;
	}

	/**
	 * Return whether the request may have succeeded, or may still succeed. That is the
	 * case after a timeout of the request or of its last attempt, after the request has
	 * been deleted, if an attempt had begun before a cancellation, and if the reply
	 * cannot be stored.
	 * @return {@code false} if the last attempt has thrown an exception, or if the
	 * request was cancelled before its first attempt
	 */
	public boolean isOutcomeUnknown() {
		return this.outcomeUnknown;
	}

	/**
	 * Return whether the exception of the last attempt, or one of its causes, is an
	 * instance of the given class. The former names of a renamed class match too.
	 * @param type the exception class
	 * @return whether the class matches
	 */
	public boolean isCausedBy(Class<? extends Throwable> type) {
		return StoredNames.all(type).stream().anyMatch(this.exceptionTypes::contains);
	}

	/**
	 * Return the class name of the exception of the last attempt.
	 * @return the name, or {@code null} if the request has ended without an exception
	 */
	public @Nullable String exceptionType() {
		return this.exceptionTypes.isEmpty() ? null : this.exceptionTypes.get(0);
	}

	/**
	 * Return the message of the exception, or the reason for a failure without an
	 * exception.
	 * @return the message
	 */
	public String message() {
		return this.message;
	}

	/**
	 * Return the number of failed attempts.
	 * @return the number, or 0 if the request has ended without an exception
	 */
	public int attempts() {
		return this.attempts;
	}

	@Override
	public String toString() {
		return (isOutcomeUnknown() ? "Outcome unknown" : Objects.requireNonNullElse(exceptionType(), "Not started"))
				+ ": " + this.message;
	}

}
