/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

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

	MessageDocument withHeader(WorkflowHeader header) {
		return new MessageDocument(WORKFLOW_TYPE, null, this.parameters,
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

	Optional<String> errorText() {
		return this.values.stream().skip(1).findFirst();
	}

	/**
	 * Return a copy of this request whose idempotency key differs from its id. The key
	 * takes the place of the parameters, so that it passes through a failure to the dead
	 * letter.
	 */
	MessageDocument withRequestKey(String key) {
		return new MessageDocument(this.type, this.method, List.of(key), this.values, this.context, this.trace,
				this.workflow);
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
