/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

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

	private RequestFailure(List<String> exceptionTypes, String message, int attempts) {
		Assert.notNull(message, "'message' must not be null");
		this.exceptionTypes = List.copyOf(exceptionTypes);
		this.message = message;
		this.attempts = attempts;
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
		return new RequestFailure(exceptionTypes, message, attempts);
	}

	/**
	 * Create the failure of a request whose outcome is unknown.
	 * @param message the reason
	 * @return the failure
	 */
	public static RequestFailure outcomeUnknown(String message) {
		return new RequestFailure(List.of(), message, 0);
	}

	/**
	 * Return whether the request may have succeeded, or may still succeed. That is the
	 * case after a timeout, after the request has been deleted, and if the reply cannot
	 * be stored.
	 * @return {@code false} if the last attempt has thrown an exception
	 */
	public boolean isOutcomeUnknown() {
		return this.exceptionTypes.isEmpty();
	}

	/**
	 * Return whether the exception of the last attempt, or one of its causes, is an
	 * instance of the given class.
	 * @param type the exception class
	 * @return whether the class matches
	 */
	public boolean isCausedBy(Class<? extends Throwable> type) {
		return this.exceptionTypes.contains(type.getName());
	}

	/**
	 * Return the class name of the exception of the last attempt.
	 * @return the name, or {@code null} if the outcome is unknown
	 */
	public @Nullable String exceptionType() {
		return isOutcomeUnknown() ? null : this.exceptionTypes.get(0);
	}

	/**
	 * Return the message of the exception, or the reason why the outcome is unknown.
	 * @return the message
	 */
	public String message() {
		return this.message;
	}

	/**
	 * Return the number of failed attempts.
	 * @return the number, or 0 if the outcome is unknown
	 */
	public int attempts() {
		return this.attempts;
	}

	@Override
	public String toString() {
		return (isOutcomeUnknown() ? "Outcome unknown" : exceptionType()) + ": " + this.message;
	}

}
