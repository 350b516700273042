/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;

import io.processhub.SendOptions;
import io.processhub.logging.ErrorText;
import io.processhub.store.CompletedMessage;
import io.processhub.store.HandledMessage;
import io.processhub.store.NewMessage;
import io.processhub.store.StoredMessage;
import io.processhub.supervisor.DurableMessage;
import io.processhub.supervisor.handler.HandlerMethod;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.supervisor.handler.OutcomeHandlers;
import io.processhub.supervisor.handler.RedeliveryPolicy;
import io.processhub.supervisor.handler.RequestOutcome;

/**
 * {@link DurableMessage} for a row that this node has read.
 */
public final class ReceivedMessage implements DurableMessage {

	private static final SendOptions MISSING_REPLY = SendOptions.durable().after(Duration.ofMinutes(1));

	private volatile @Nullable MessageDocument document;

	private @Nullable Object payload;

	private volatile HandlerMethod method = HandlerMethod.NONE;

	private volatile @Nullable NewMessage reply;

	private final WorkflowMessages messages;

	private final String processId;

	private final long storeEpoch;

	private final StoredMessage stored;

	private final MessageHandlers handlers;

	public ReceivedMessage(WorkflowMessages messages, String processId, long storeEpoch, StoredMessage stored,
			MessageHandlers handlers) {
		this.messages = messages;
		this.processId = processId;
		this.storeEpoch = storeEpoch;
		this.stored = stored;
		this.handlers = handlers;
	}

	public String processId() {
		return this.processId;
	}

	public long id() {
		return this.stored.id();
	}

	private DurableMessageSerializer serializer() {
		return this.messages.table().serializer();
	}

	MessageDocument document() {
		MessageDocument parsed = this.document;
		if (parsed == null) {
			parsed = serializer().parse(this.stored.body());
			this.document = parsed;
		}
		return parsed;
	}

	@Override
	public String key() {
		return Objects.requireNonNullElseGet(this.stored.key(),
				() -> (document().workflow() != null && !document().outcome()) ? document().header().id() : "#" + id());
	}

	@Override
	public int attempt() {
		return this.stored.attempts() + 1;
	}

	@Override
	public boolean isDeleted() {
		return this.messages.deletions().isDeleted(id());
	}

	@Override
	public HandledMessage removal() {
		MessageTable table = this.messages.table();
		return new HandledMessage(id(),
				(this.stored.key() != null) ? table.now().plus(table.policy().keepKeys()) : null);
	}

	@Override
	public Object payload() {
		if (this.payload == null) {
			this.payload = document().outcome() ? readOutcome(document().header())
					: serializer().message(document(), this.handlers);
		}
		return this.payload;
	}

	private RequestOutcome readOutcome(WorkflowHeader header) {
		if (header.kind() == WorkflowHeader.Kind.CLOSE) {
			return RequestOutcome.IGNORED;
		}
		boolean replied = header.kind() == WorkflowHeader.Kind.REPLY;
		OutcomeHandlers methods = replied ? this.handlers.replies() : this.handlers.failures();
		Class<?> type = methods.requestClass(header.type());
		if (type == null) {
			type = methods.requestClass(this.messages.currentClassName(header));
		}
		OutcomeHandlers.Entry entry = (type != null) ? methods.find(type) : null;
		if (type == null || entry == null) {
			// An outcome whose handler has been removed must fail visibly
			Assert.state(replied && !header.expected().reply(), () -> "The process has no %s method for a %s"
				.formatted(replied ? "@OnReply" : "@OnFailure", header.type()));
			return RequestOutcome.IGNORED;
		}
		WorkflowHeader.Result result = header.result();
		ResolvableType parameter = entry.resultType();
		Object value = null;
		if (result != null && parameter != null) {
			value = replied ? serializer().readReply(result, parameter, methods.classLoader()) : result.toFailure();
		}
		Assert.state(value != null || parameter == null || !parameter.toClass().isPrimitive(),
				() -> "The reply is null, but the @OnReply method takes a " + parameter);
		return new RequestOutcome(entry.handler(), header.displayName(),
				Objects.requireNonNull(serializer().value(document(), 0, type)), value);
	}

	@Override
	public Map<String, String> context() {
		return document().context();
	}

	@Override
	public Map<String, String> trace() {
		return document().trace();
	}

	@Override
	public void handledBy(HandlerMethod method) {
		this.method = method;
	}

	@Override
	public boolean isRequest() {
		return document().request();
	}

	@Override
	public NewMessage reply(@Nullable Object value) {
		NewMessage created = this.messages.create(writeReply(value));
		this.reply = created;
		return created;
	}

	private MessageDocument writeReply(@Nullable Object value) {
		try {
			return document().toOutcome(WorkflowHeader.Kind.REPLY,
					(value != null) ? serializer().writeReply(value, this.method.replyType()) : null);
		}
		catch (RuntimeException ex) {
			if (document().header().expected().reply()) {
				throw new UnrecordedResultException("The reply of %s cannot be stored as JSON: %s"
					.formatted(this.method.name(), ErrorText.message(ex)), ex);
			}
			return document().toOutcome(WorkflowHeader.Kind.CLOSE, null);
		}
	}

	@Override
	public NewMessage committedFailure(Throwable error) {
		return failure(WorkflowHeader.Kind.EXCEPTION, error);
	}

	private NewMessage failure(WorkflowHeader.Kind kind, Throwable error) {
		if (error instanceof LostRunsException) {
			return this.messages
				.create(document().toOutcome(kind, WorkflowHeader.Result.unknown(ErrorText.message(error))));
		}
		return this.messages.create(document().toOutcome(kind,
				new WorkflowHeader.Result(RedeliveryPolicy.exceptionTypes(error).map(Class::getName).toList(),
						ErrorText.message(error), attempt())));
	}

	@Override
	public NewMessage missingReply() {
		return missingReply(WorkflowHeader.Kind.MISSING);
	}

	@Override
	public void closeWithoutReply() {
		// A reply that has been serialized may be part of a commit whose outcome is
		// unknown
		if (this.reply == null && document().header().expected().failure()) {
			this.messages.table()
				.change((store, hub) -> store.add(hub, List.of(missingReply(WorkflowHeader.Kind.FAILURE))));
		}
	}

	private NewMessage missingReply(WorkflowHeader.Kind kind) {
		return this.messages.create(
				document().toOutcome(kind,
						WorkflowHeader.Result.unknown("The recipient has committed its state, but has not replied")),
				MISSING_REPLY);
	}

	@Override
	public void onCommitted(NewMessage outcome) {
		this.messages.onCommitted(outcome);
	}

	@Override
	public @Nullable Correlation correlation() {
		WorkflowHeader header = document().workflow();
		return (header != null && header.outcome())
				? new Correlation(header.id(), header.kind() == WorkflowHeader.Kind.REPLY, header.last()) : null;
	}

	/**
	 * Return the backoff after this attempt, or {@code null} if the message has failed
	 * permanently.
	 */
	@Nullable Duration delayAfter(Throwable error) {
		if (error instanceof LostRunsException) {
			return null;
		}
		RedeliveryPolicy policy = (error instanceof UnrecordedResultException) ? RedeliveryPolicy.DEFAULT
				: this.method.redelivery();
		Duration backoff = policy.delayAfter(attempt(), error, this.messages.table().policy());
		return (backoff != null) ? this.messages.table().withJitter(backoff) : null;
	}

	boolean isTerminal(Throwable error) {
		return this.method.redelivery().isTerminal(error);
	}

	/**
	 * Return the removal of this message, with the reply if there is one.
	 */
	public CompletedMessage toCompleted() {
		return new CompletedMessage(removal(), this.reply, this.processId, 0);
	}

	/**
	 * Return the replacement of this message with its failure, or {@code null} if the
	 * message becomes a dead letter. The epoch keeps a superseded instance from reporting
	 * a failure while its successor handles the request.
	 */
	@Nullable CompletedMessage toFailed(Throwable error) {
		MessageDocument parsed = (this.document != null) ? this.document
				: serializer().tryParse(this.stored.body()).orElse(null);
		return (parsed != null && parsed.request() && parsed.header().expected().failure()
				&& !(error instanceof UnrecordedResultException))
						? new CompletedMessage(removal(), failure(WorkflowHeader.Kind.FAILURE, error), this.processId,
								this.storeEpoch)
						: null;
	}

	/**
	 * Return the key of the timeout that this outcome makes obsolete, if there is one.
	 */
	@Nullable String obsoleteTimeout() {
		WorkflowHeader header = document().workflow();
		return (header != null && header.last() && header.expected().timeout()) ? header.timeoutKey() : null;
	}

}
