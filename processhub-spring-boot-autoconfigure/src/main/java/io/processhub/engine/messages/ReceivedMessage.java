/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;

import io.processhub.journal.EntryBuilder;
import io.processhub.journal.Journal;
import io.processhub.journal.JournalHeaders;
import io.processhub.logging.ErrorText;
import io.processhub.state.ProcessResult;
import io.processhub.store.CompletedMessage;
import io.processhub.store.HandledMessage;
import io.processhub.store.NewMessage;
import io.processhub.store.RequestChange;
import io.processhub.store.StoredMessage;
import io.processhub.supervisor.DurableMessage;
import io.processhub.supervisor.handler.HandlerMethod;
import io.processhub.supervisor.handler.KotlinValues;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.supervisor.handler.RedeliveryPolicy;

/**
 * {@link DurableMessage} for a row that this node has read.
 */
public final class ReceivedMessage implements DurableMessage {

	/**
	 * The time after which the reply of a handler that has committed a checkpoint is
	 * overdue.
	 */
	private static final Duration MISSING_REPLY = Duration.ofMinutes(1);

	private volatile @Nullable MessageDocument document;

	private @Nullable Object payload;

	private volatile HandlerMethod method = HandlerMethod.NONE;

	private volatile @Nullable NewMessage reply;

	private volatile @Nullable Instant began;

	private volatile @Nullable EntryBuilder journalEntry;

	/**
	 * The wait that follows a refused admission of this message, or of an earlier one of
	 * its batch.
	 */
	private AtomicReference<@Nullable CompletionStage<?>> refusal = new AtomicReference<>();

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

	StoredMessage stored() {
		return this.stored;
	}

	/**
	 * Return the epoch under which the recipient took its row, or 0 if it has no row.
	 */
	long storeEpoch() {
		return this.storeEpoch;
	}

	public long id() {
		return this.stored.id();
	}

	/**
	 * Return the id of this message for a log line, followed by its request, if any.
	 */
	String describe() {
		MessageDocument parsed = tryParse();
		return id() + ((parsed != null && parsed.workflow() != null) ? " (" + parsed.header().describe() + ")" : "");
	}

	/**
	 * Return the id of the process that has made this request, or {@code null} if this
	 * message is not a request or is damaged.
	 */
	public @Nullable String requester() {
		MessageDocument parsed = tryParse();
		return (parsed != null && parsed.request()) ? parsed.header().requester() : null;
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
				() -> (document().workflow() != null && !document().outcome())
						? document().requestKey().orElse(document().header().id()) : generatedKey());
	}

	/**
	 * Return a key that no other message gets, even if the database reuses the id.
	 */
	private String generatedKey() {
		long stamp = this.stored.stamp();
		return "#" + id() + ((stamp != 0) ? "-" + Long.toHexString(stamp) : "");
	}

	@Override
	public int attempt() {
		return this.stored.attempts() + 1;
	}

	@Override
	public boolean tryBegin() {
		if (this.refusal.get() != null || this.messages.deletions().isDeleted(id())) {
			return false;
		}
		MessageDocument parsed = tryParse();
		if (parsed != null && parsed.request() && parsed.hasOptions()) {
			this.refusal.set(this.messages.admission().begin(id(), parsed));
		}
		return this.refusal.get() == null;
	}

	/**
	 * Keep this message from overtaking the previous one of its batch if that is not
	 * admitted.
	 */
	void follow(ReceivedMessage previous) {
		this.refusal = previous.refusal;
	}

	/**
	 * Return a stage that completes when this unhandled message may be read again.
	 */
	CompletionStage<?> whenRedeliverable() {
		CompletionStage<?> wait = this.refusal.get();
		return (wait != null) ? wait : CompletableFuture.completedStage(null);
	}

	@Nullable MessageDocument tryParse() {
		if (this.document == null) {
			this.document = serializer().tryParse(this.stored.body()).orElse(null);
		}
		return this.document;
	}

	@Override
	public HandledMessage removal() {
		MessageTable table = this.messages.table();
		return HandledMessage.of(this.stored,
				(this.stored.key() != null) ? table.now().plus(table.policy().keepKeys()) : null);
	}

	@Override
	public Object payload() {
		if (this.payload == null) {
			this.payload = document().outcome() ? asOutcome().read() : serializer().message(document(), this.handlers);
		}
		return this.payload;
	}

	private ReceivedOutcome asOutcome() {
		return new ReceivedOutcome(this.messages, document(), this.handlers);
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
		if (this.journalEntry != null || hasJournaledRequester()) {
			this.began = this.messages.table().now();
		}
	}

	private boolean hasJournaledRequester() {
		return trace().containsKey(JournalHeaders.RETENTION);
	}

	MessageEntries.Attempt endAttempt() {
		return this.messages.journals().endAttempt(attempt(), this.began);
	}

	private NewMessage createOutcome(MessageDocument outcome) {
		return this.messages.create(outcome.withJournalHeader(JournalHeaders.ATTEMPT,
				hasJournaledRequester() ? endAttempt().toHeader() : null));
	}

	@Override
	public EntryBuilder journalEntry(Journal journal) {
		EntryBuilder entry = this.journalEntry;
		if (entry == null) {
			entry = MessageEntries.ofDelivery(journal, document()).attempt(attempt());
			this.journalEntry = entry;
		}
		return entry;
	}

	@Override
	public @Nullable NewMessage journalEntryOfAttempt(Journal journal) {
		return MessageEntries.ofLastAttempt(journal, document());
	}

	@Override
	public boolean isRequest() {
		return document().request();
	}

	@Override
	public NewMessage reply(@Nullable Object value) {
		NewMessage created = createOutcome(writeReply(value));
		this.reply = created;
		return created;
	}

	private MessageDocument writeReply(@Nullable Object value) {
		if (value == null && this.method.returnsStream()) {
			return document().toOutcome(WorkflowHeader.Kind.REPLY, null)
				.withErrorText(this.method.name()
						+ " returns a stream, whose items are discarded. Return a single value, "
						+ "for example with collectList(), or remove the reply parameter of the @OnReply method");
		}
		try {
			return document().toOutcome(WorkflowHeader.Kind.REPLY,
					(value != null && !KotlinValues.isJob(this.method.replyType().toClass()))
							? serializer().writeReply(value, this.method.replyType()) : null);
		}
		catch (Throwable ex) {
			String reason = "The reply of %s cannot be stored as JSON: %s".formatted(this.method.name(),
					ErrorText.message(ex));
			if (!document().header().expected().reply()) {
				return document().toOutcome(WorkflowHeader.Kind.CLOSE, WorkflowHeader.Result.unknown(reason));
			}
			this.messages.warnings().warn(() -> reason, ex);
			return document().toOutcome(WorkflowHeader.Kind.EXCEPTION, WorkflowHeader.Result.unknown(reason));
		}
	}

	@Override
	public NewMessage committedFailure(Throwable error) {
		return createOutcome(failure(WorkflowHeader.Kind.EXCEPTION, error));
	}

	@Override
	public boolean awaitsResult() {
		return isRequest() && document().untilComplete();
	}

	@Override
	public NewMessage replyWith(ProcessResult result) {
		return this.messages.createReply(document(), result);
	}

	@Override
	public RequestChange.Accept awaitResult() {
		return new RequestChange.Accept(document().header().id(), this.stored.body(), null);
	}

	private MessageDocument failure(WorkflowHeader.Kind kind, Throwable error) {
		if (error instanceof LostRunsException && isFailureExpected()) {
			return document().toOutcome(kind, WorkflowHeader.Result.unknown(ErrorText.message(error)));
		}
		return document().toOutcome(kind,
				new WorkflowHeader.Result(RedeliveryPolicy.exceptionNames(error), ErrorText.message(error), attempt()));
	}

	@Override
	public RequestChange.Accept checkpoint() {
		return new RequestChange.Accept(document().header().id(), this.stored.body(),
				this.messages.table().now().plus(MISSING_REPLY));
	}

	@Override
	public void onCommitted(NewMessage outcome) {
		this.messages.onCommitted(outcome);
	}

	@Override
	public @Nullable Correlation correlation() {
		return document().outcome() ? asOutcome().correlation() : null;
	}

	/**
	 * Return the backoff after this attempt, or {@code null} if the message has failed
	 * permanently.
	 */
	@Nullable Duration delayAfter(Throwable error) {
		if (error instanceof LostRunsException || (this.reply != null
				&& error instanceof UnrecordedResultException unrecorded && unrecorded.isRefusedReply())) {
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
		MessageDocument parsed = tryParse();
		if (parsed == null || !parsed.request()) {
			return null;
		}
		MessageDocument failure = failure(WorkflowHeader.Kind.FAILURE, error).withErrorText(ErrorText.withRoot(error));
		return new CompletedMessage(removal(), createOutcome(failure), this.processId, this.storeEpoch);
	}

	/**
	 * Return whether the requester had an {@code @OnFailure} method when it made this
	 * request.
	 */
	boolean isFailureExpected() {
		return document().header().expected().failure();
	}

}
