/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.MessageInfo;

/**
 * Selects failed messages. A {@code null} criterion matches every message.
 *
 * @param cause the {@linkplain FailureCause#id() id of a cause}
 * @param message the name of the message
 * @param exception the class of the exception
 * @param process the id of the recipient, or the name of a task
 * @param error a part of the error text
 * @param before the time before which the message was sent
 */
public record DeadLetterFilter(@Nullable String cause, @Nullable String message, @Nullable String exception,
		@Nullable String process, @Nullable String error, @Nullable Instant before) {

	/**
	 * The filter without criteria.
	 */
	public static final DeadLetterFilter ALL = new DeadLetterFilter(null, null, null, null, null, null);

	/**
	 * Create a filter from the parameters of a request.
	 * @throws IllegalArgumentException if a value is blank, which usually comes from an
	 * unset variable and must not widen the selection
	 */
	public static DeadLetterFilter parse(@Nullable String cause, @Nullable String message, @Nullable String exception,
			@Nullable String process, @Nullable String error, @Nullable String before) {
		Assert.isTrue(cause == null || cause.matches("[0-9a-f]{16}"),
				"'cause' must be the value of a group in 'dead-letters'");
		return new DeadLetterFilter(cause, notBlank("message", message), notBlank("exception", exception),
				notBlank("process", process), notBlank("error", error), (before != null) ? parseTime(before) : null);
	}

	private static @Nullable String notBlank(String name, @Nullable String value) {
		Assert.isTrue(value == null || !value.isBlank(),
				() -> "'%s' is empty. Set a value, or leave it out".formatted(name));
		return value;
	}

	private static Instant parseTime(String time) {
		try {
			return OffsetDateTime.parse(time).toInstant();
		}
		catch (DateTimeParseException ex) {
			throw new IllegalArgumentException("'before' must be a time such as '2026-05-01T12:00:00Z'", ex);
		}
	}

	public boolean matches(MessageInfo letter) {
		return (this.message == null || this.message.equals(letter.name()))
				&& (this.process == null || this.process.equals(letter.processId())
						|| this.process.equals(TaskQueueIds.taskOf(letter.processId())))
				&& (this.before == null || letter.sentAt().isBefore(this.before)) && matchesError(letter);
	}

	private boolean matchesError(MessageInfo letter) {
		return (this.exception == null || this.exception.equals(FailureCause.exceptionOf(letter)))
				&& (this.error == null || Objects.requireNonNullElse(letter.error(), "").contains(this.error))
				&& (this.cause == null || matchesCause(FailureCause.of(letter)));
	}

	private boolean matchesCause(FailureCause actual) {
		return actual.id().equals(this.cause) || actual.withAnyText().id().equals(this.cause);
	}

}
