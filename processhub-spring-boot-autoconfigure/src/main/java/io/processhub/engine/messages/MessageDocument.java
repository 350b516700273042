/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.journal.JournalHeaders;
import io.processhub.process.RequestFailure;
import io.processhub.process.RequestOptions;

/**
 * The parsed body of a durable message, whose payload is still JSON. The components are
 * those of {@link DurableMessageSerializer.Json}, followed by an optional header.
 */
record MessageDocument(String type, @Nullable String method, List<String> parameters, List<String> values,
		Map<String, String> context, Map<String, String> trace, @Nullable WorkflowHeader workflow) {

	/**
	 * The type of all messages with a header. No such class exists, so a node of an
	 * earlier release cannot handle a request and omit the reply.
	 */
	private static final String WORKFLOW_TYPE = "io.processhub.RequestOfALaterRelease";

	/**
	 * The type of a request with options, which also has a method. A node of release
	 * {@code 841127b0} would run a plain request without recording the attempt. Instead,
	 * that node fails with "The process does not implement" and this text.
	 */
	private static final String OPTIONS_TYPE = "RequestOptions; upgrade ProcessHub on all nodes";

	private static final String DEADLINE = "deadline=";

	private static final String UNTIL_COMPLETE = "untilComplete=";

	private static final String CANCELLED_AFTER_BEGIN = "cancelledAfterBegin=";

	MessageDocument withHeader(WorkflowHeader header) {
		boolean guarded = header.kind() == WorkflowHeader.Kind.REQUEST && hasOptions();
		return new MessageDocument(guarded ? OPTIONS_TYPE : WORKFLOW_TYPE, guarded ? "request" : null, this.parameters,
				(header.kind() != WorkflowHeader.Kind.CLOSE || header.result() != null) ? List.of(this.values.get(0))
						: List.of(),
				this.context, this.trace, header);
	}

	MessageDocument toOutcome(WorkflowHeader.Kind kind, WorkflowHeader.@Nullable Result result) {
		return withHeader(header().toOutcome(kind, result));
	}

	/**
	 * Return a copy of this outcome that has, after the payload, the error text for the
	 * failure or dead letter that it may become.
	 */
	MessageDocument withErrorText(String text) {
		return new MessageDocument(this.type, this.method, this.parameters, List.of(this.values.get(0), text),
				this.context, this.trace, this.workflow);
	}

	MessageDocument withJournalHeader(String name, @Nullable String value) {
		return (value != null) ? new MessageDocument(this.type, this.method, this.parameters, this.values, this.context,
				JournalHeaders.with(this.trace, name, value), this.workflow) : this;
	}

	Optional<String> errorText() {
		return this.values.stream().skip(1).findFirst();
	}

	private MessageDocument withParameter(String parameter) {
		return new MessageDocument(this.type, this.method,
				Stream.concat(this.parameters.stream(), Stream.of(parameter)).toList(), this.values, this.context,
				this.trace, this.workflow);
	}

	/**
	 * Return a copy of this request with options, which follow the idempotency key in the
	 * parameters.
	 * @param deadline the time at which the request is cancelled, if any
	 */
	MessageDocument withOptions(RequestOptions options, @Nullable Instant deadline) {
		MessageDocument copy = withParameter(header().id()).withParameter(UNTIL_COMPLETE + options.isUntilComplete());
		return ((deadline != null) ? copy.withParameter(DEADLINE + deadline) : copy).withHeader(header());
	}

	private Optional<String> option(String prefix) {
		return this.parameters.stream()
			.filter((parameter) -> parameter.startsWith(prefix))
			.map((parameter) -> parameter.substring(prefix.length()))
			.findFirst();
	}

	/**
	 * Return whether this message belongs to a request with options.
	 */
	boolean hasOptions() {
		return option(UNTIL_COMPLETE).isPresent();
	}

	Optional<Instant> deadline() {
		return option(DEADLINE).map(Instant::parse);
	}

	MessageDocument withoutDeadline() {
		return new MessageDocument(this.type, this.method,
				this.parameters.stream().filter((parameter) -> !parameter.startsWith(DEADLINE)).toList(), this.values,
				this.context, this.trace, this.workflow);
	}

	boolean untilComplete() {
		return option(UNTIL_COMPLETE).map(Boolean::valueOf).orElse(false);
	}

	/**
	 * Return the outcome of this cancelled request or watchdog.
	 */
	MessageDocument toCancellation(String reason, boolean begun) {
		return withParameter(CANCELLED_AFTER_BEGIN + begun).toOutcome(WorkflowHeader.Kind.FAILURE,
				WorkflowHeader.Result.unknown(reason));
	}

	RequestFailure toFailure() {
		WorkflowHeader.Result result = header().result();
		if (result == null) {
			return RequestFailure.outcomeUnknown(errorText().orElseThrow());
		}
		return option(CANCELLED_AFTER_BEGIN)
			.map((begun) -> RequestFailure.cancelled(result.text(), Boolean.parseBoolean(begun)))
			.orElseGet(result::toFailure);
	}

	Optional<String> requestKey() {
		return request() ? this.parameters.stream().findFirst() : Optional.empty();
	}

	WorkflowHeader header() {
		return Objects.requireNonNull(this.workflow);
	}

	boolean request() {
		return this.workflow != null && this.workflow.kind() == WorkflowHeader.Kind.REQUEST;
	}

	boolean watchdog() {
		return this.workflow != null && this.workflow.watchdog();
	}

	boolean outcome() {
		return this.workflow != null && this.workflow.outcome();
	}
}
