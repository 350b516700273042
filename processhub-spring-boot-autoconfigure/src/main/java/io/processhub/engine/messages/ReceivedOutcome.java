/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;

import io.processhub.engine.messages.OutcomeType.Action;
import io.processhub.process.RequestFailure;
import io.processhub.supervisor.DurableMessage.Correlation;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.supervisor.handler.OutcomeHandlers;
import io.processhub.supervisor.handler.RequestOutcome;

/**
 * Matches an outcome with the handlers of the process that has received it.
 */
final class ReceivedOutcome implements OutcomeType.Requester {

	private final WorkflowMessages messages;

	private final MessageDocument document;

	private final WorkflowHeader header;

	private final OutcomeType type;

	private final MessageHandlers handlers;

	ReceivedOutcome(WorkflowMessages messages, MessageDocument document, MessageHandlers handlers) {
		this.messages = messages;
		this.document = document;
		this.header = document.header();
		this.type = Objects.requireNonNull(OutcomeType.of(document));
		this.handlers = handlers;
	}

	Correlation correlation() {
		Action action = this.type.actionFor(this);
		return new Correlation(this.header.id(), this.header.recipient(), action == Action.ON_REPLY, this.type.isLast(),
				action != Action.PASS_ON);
	}

	RequestOutcome read() {
		return switch (this.type.actionFor(this)) {
			case ON_REPLY -> read(this.handlers.replies(), null);
			case ON_FAILURE -> read(this.handlers.failures(), this.document.toFailure());
			case IGNORE, PASS_ON -> RequestOutcome.IGNORED;
		};
	}

	private RequestOutcome read(OutcomeHandlers methods, @Nullable RequestFailure failure) {
		Class<?> request = requestClass(methods);
		OutcomeHandlers.Entry entry = (request != null) ? methods.find(request) : null;
		if (request == null || entry == null) {
			throw new IllegalStateException(
					"The process has no %s method for a %s%s".formatted((failure != null) ? "@OnFailure" : "@OnReply",
							this.header.type(), (failure != null) ? ". " + failure : ""));
		}
		DurableMessageSerializer serializer = this.messages.table().serializer();
		WorkflowHeader.Result result = this.header.result();
		ResolvableType parameter = entry.resultType();
		Object value = (failure == null && result != null && parameter != null)
				? serializer.readReply(result, parameter, methods.classLoader()) : failure;
		Assert.state(value != null || parameter == null || !parameter.toClass().isPrimitive(),
				() -> "The reply is null, but the @OnReply method takes a " + parameter);
		return new RequestOutcome(entry.handler(), this.header.displayName(),
				Objects.requireNonNull(serializer.value(this.document, 0, request)), value);
	}

	@Override
	public boolean expectsReply() {
		return this.header.expected().reply() || requestClass(this.handlers.replies()) != null;
	}

	@Override
	public boolean expectsFailure() {
		return this.header.expected().failure() || requestClass(this.handlers.failures()) != null;
	}

	@Override
	public boolean needsReplyValue() {
		Class<?> request = requestClass(this.handlers.replies());
		OutcomeHandlers.Entry entry = (request != null) ? this.handlers.replies().find(request) : null;
		return entry != null && entry.needsValue();
	}

	private @Nullable Class<?> requestClass(OutcomeHandlers methods) {
		Class<?> request = methods.requestClass(this.header.type());
		return (request != null) ? request : methods.requestClass(this.messages.currentClassName(this.header));
	}

}
