/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

import io.processhub.SendOptions;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.state.ProcessResult;
import io.processhub.store.CompletedMessage;
import io.processhub.store.HandledMessage;
import io.processhub.store.MessageStore;
import io.processhub.store.NewMessage;
import io.processhub.store.StateCommit;
import io.processhub.store.StoredMessage;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;

/**
 * Addresses tasks, requests and outcomes.
 */
public final class WorkflowMessages {

	private static final Log logger = EscapingLog.of(WorkflowMessages.class);

	private final RateLimitedLog warnings;

	private final HubContext context;

	private final TaskReader taskReader;

	private final MessageTable table;

	private final MessageDeletions deletions;

	private final Journals journals;

	private final RequestResolver resolver;

	private final RequestAdmission admission;

	private final Supplier<MessageNotifier> notifier;

	public WorkflowMessages(HubContext context, MessageTable table, MessageDeletions deletions, Journals journals,
			Supplier<MessageNotifier> notifier) {
		this.context = context;
		this.table = table;
		this.taskReader = new TaskReader(context, table);
		this.deletions = deletions;
		this.journals = journals;
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
		this.notifier = notifier;
		this.resolver = new RequestResolver(context, this, table);
		this.admission = new RequestAdmission(context, table, this.resolver, this.warnings);
	}

	public MessageDeletions deletions() {
		return this.deletions;
	}

	public Journals journals() {
		return this.journals;
	}

	public MessageTable table() {
		return this.table;
	}

	public TaskReader taskReader() {
		return this.taskReader;
	}

	RequestResolver resolver() {
		return this.resolver;
	}

	RequestAdmission admission() {
		return this.admission;
	}

	RateLimitedLog warnings() {
		return this.warnings;
	}

	NewMessage create(MessageDocument document) {
		return create(document, SendOptions.durable());
	}

	NewMessage create(MessageDocument document, SendOptions options) {
		Instant now = this.table.now();
		WorkflowHeader header = document.header();
		return new NewMessage(header.destination(), options.key(), DurableSender.shorten(header.displayName()),
				this.table.serializer().write(document), now, options.dueAt(now),
				(header.requester() != null) ? header.requestId() : null);
	}

	/**
	 * Create the outcome of a request that has waited for the result of its recipient.
	 */
	NewMessage createReply(MessageDocument request, ProcessResult result) {
		WorkflowHeader.Result content = result.types().isEmpty() ? null
				: new WorkflowHeader.Result(result.types(), result.text(), result.failed() ? 1 : 0);
		return create(request.toOutcome(result.failed() ? WorkflowHeader.Kind.EXCEPTION : WorkflowHeader.Kind.REPLY,
				content));
	}

	/**
	 * Return the name that the class of a request has in this application. The class of a
	 * task may have been renamed since the request was stored.
	 */
	String currentClassName(WorkflowHeader header) {
		String name = TaskType.nameOf(header.recipient());
		ProcessType queue = (name != null) ? this.context.types().get(TaskType.PREFIX + name) : null;
		TaskType task = (queue != null) ? TaskType.of(queue) : null;
		return (task != null && !ClassUtils.isPresent(header.type(), task.argumentType().getClassLoader()))
				? task.argumentType().getName() : header.type();
	}

	public void onCommitted(@Nullable NewMessage message) {
		if (message != null && message.dueAt() == null) {
			this.notifier.get().onOutcomeSent(message);
		}
	}

	/**
	 * Delete a message. If a requester waits for the message, the same commit closes its
	 * request. Blocks.
	 * @param recipientStays whether the process that the message is for continues to
	 * exist
	 * @return whether there was such a message
	 */
	public boolean drop(MessageStore store, String hub, long id, boolean recipientStays) {
		return store.find(hub, id)
			.flatMap((message) -> parse(message)
				.filter((document) -> recipientStays || document.request() || document.watchdog())
				.map(this::outcomeOfDeletion)
				.map((outcome) -> replace(hub, List.of(replacement(message, outcome))).get(0)))
			.orElseGet(() -> store.drop(hub, id));
	}

	/**
	 * Delete dead letters, with the same outcomes as {@link #drop}. The deletion needs no
	 * announcement, because no node keeps a dead letter in memory. Blocks.
	 * @return the ids of the deleted messages
	 */
	public Set<Long> dropDeadLetters(MessageStore store, String hub, List<Long> ids) {
		Set<String> requesters = new HashSet<>();
		Set<Long> dropped = store.dropDeadLetters(hub, ids, (letter) -> {
			Optional<NewMessage> outcome = this.table.serializer().tryParse(letter.body()).map(this::outcomeOfDeletion);
			outcome.map(NewMessage::processId).ifPresent(requesters::add);
			return outcome;
		});
		requesters.forEach(this.notifier.get()::notifyRecipients);
		return dropped;
	}

	/**
	 * Read a message, unless it is damaged. Blocks.
	 */
	Optional<MessageDocument> find(String hub, long id) {
		return this.table.store().find(hub, id).flatMap(this::parse);
	}

	Optional<MessageDocument> parse(StoredMessage message) {
		return this.table.serializer().tryParse(message.body());
	}

	private @Nullable NewMessage outcomeOfDeletion(MessageDocument deleted) {
		if (deleted.request()) {
			return create(deleted.toOutcome(WorkflowHeader.Kind.FAILURE,
					WorkflowHeader.Result.unknown("The request was deleted")));
		}
		OutcomeType type = OutcomeType.of(deleted);
		return (type == null) ? null : switch (type) {
			case WATCHDOG -> create(deleted.withHeader(deleted.header().toExpectedFailure(deleted.header().result())));
			case TIMEOUT, CLOSE -> null;
			default -> create(deleted.toOutcome(WorkflowHeader.Kind.CLOSE, null));
		};
	}

	/**
	 * Remove an outcome that no handler has claimed. A watchdog shows that the handler of
	 * its request has ended, and a failed request becomes a dead letter. Blocks.
	 */
	void discard(String hub, StoredMessage message, MessageDocument outcome) {
		long id = message.id();
		WorkflowHeader header = outcome.header();
		OutcomeType type = OutcomeType.of(outcome);
		if (type == OutcomeType.WATCHDOG) {
			this.table.store().markHandlerLost(hub, header.requestId());
			this.resolver.trigger();
		}
		if (type != OutcomeType.FAILED) {
			this.table.store().remove(hub, List.of(HandledMessage.of(message, null)));
			return;
		}
		WorkflowHeader.Result failure = Objects.requireNonNull(header.result());
		NewMessage request = create(outcome.withoutDeadline()
			.withHeader(new WorkflowHeader(WorkflowHeader.Kind.REQUEST, header.id(), header.type(), header.recipient(),
					header.requester(), new WorkflowHeader.Expected(header.expected().reply(), false, false), null)));
		// A failure after lost runs may name neither its exception nor its attempt
		String exception = failure.types().isEmpty() ? LostRunsException.class.getName() : failure.types().get(0);
		int attempts = Math.max(1, failure.attempts());
		MessageTable.writeError(outcome.errorText().orElseGet(failure.toFailure()::toString), exception,
				(error) -> this.table.store().replaceWithDeadLetter(hub, message, request, attempts, error));
		this.warnings.warn(
				() -> "The request %s to %s of hub '%s' has failed, and is kept as the dead letter %d because its requester '%s' has been stopped or has no @OnFailure method: %s"
					.formatted(request.name(), TaskType.describe(header.recipient()), hub, id, header.requester(),
							failure.toFailure()));
	}

	private static CompletedMessage replacement(StoredMessage message, NewMessage next) {
		return new CompletedMessage(HandledMessage.of(message, null), next, "", 0);
	}

	/**
	 * Replace messages with their outcomes, and notify the recipients of the outcomes.
	 * Blocks.
	 */
	List<Boolean> replace(String hub, List<CompletedMessage> messages) {
		List<Boolean> replaced = this.notifier.get()
			.commitReads()
			.commit(messages.stream().flatMap((each) -> Stream.ofNullable(each.outcome())),
					(reader) -> this.table.store().complete(hub, messages, reader));
		messages.forEach((message) -> onCommitted(message.outcome()));
		return replaced;
	}

	/**
	 * Commit state together with its message changes. Blocks.
	 */
	public List<Boolean> save(MessageStore store, List<StateCommit> commits) {
		return this.notifier.get()
			.commitReads()
			.commit(commits.stream().flatMap((commit) -> commit.changes().stream()).map(StateCommit.Change::change),
					(reader) -> store.save(this.context.hubId(), commits, reader));
	}

}
