/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.JournalEntry;
import io.processhub.SendOptions;
import io.processhub.engine.support.HubContext;
import io.processhub.process.RequestOptions;
import io.processhub.store.NewMessage;
import io.processhub.store.RequestChange;
import io.processhub.supervisor.DurableDelivery.Content;
import io.processhub.supervisor.HandlerJournal;
import io.processhub.supervisor.StoredSender;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.supervisor.handler.MessageTypes;

/**
 * Sends requests and submits tasks.
 */
public final class RequestSender {

	private final Map<Class<?>, TaskType> tasks = new LinkedHashMap<>();

	private final HubContext context;

	private final DurableSender sender;

	private final WorkflowMessages messages;

	private final MessageNotifier notifier;

	public RequestSender(HubContext context, DurableSender sender, WorkflowMessages messages,
			MessageNotifier notifier) {
		this.context = context;
		this.sender = sender;
		this.messages = messages;
		this.notifier = notifier;
		context.types()
			.values()
			.stream()
			.map(TaskType::of)
			.filter(Objects::nonNull)
			.filter((task) -> !task.isAlias())
			.forEach((task) -> this.tasks.put(task.argumentType(), task));
	}

	public CompletableFuture<Void> submit(Object task, SendOptions options) {
		String queue = queueOf(task);
		return this.sender.send(queue, task,
				(content) -> this.messages.create(
						write(content, randomUuid().toString(), queue, null, WorkflowHeader.Expected.NOTHING), options),
				(created) -> this.sender.store(created, options));
	}

	/**
	 * Add a request to the next commit of the requester's state.
	 * @param processId the recipient, or {@code null} if the message is a task
	 */
	public void request(StoredSender requester, @Nullable String processId, Object message, @Nullable Duration timeout,
			@Nullable RequestOptions options) {
		// Fail now if the store could not commit the outcome
		this.messages.table().store();
		if (options != null) {
			check(options, processId == null);
		}
		String recipient = (processId != null) ? processId : queueOf(message);
		MessageHandlers handlers = requester.handlers();
		WorkflowHeader.Expected expected = new WorkflowHeader.Expected(
				handlers.replies().find(message.getClass()) != null,
				handlers.failures().find(message.getClass()) != null, timeout != null);
		Assert.state(timeout == null || expected.failure(),
				() -> "A request with a timeout needs an @OnFailure method for a " + message.getClass().getName());
		requester.checkRequestCapacity();
		String id = randomUuid().toString();
		this.sender.send(recipient, message, (content) -> write(content, id, recipient, requester.id(), expected),
				(request) -> commit(requester, request, timeout, options));
	}

	private void check(RequestOptions options, boolean task) {
		Assert.isTrue(!options.isCancelOnTimeout() || options.timeout() != null,
				"RequestOptions.cancelOnTimeout() needs a timeout; add timeout(Duration)");
		Assert.isTrue(!options.isUntilComplete() || !task,
				"A task replies with its return value; remove RequestOptions.untilComplete(), or send the request to a process");
	}

	/**
	 * Add the cancellation of the requests with a name to the next commit of the
	 * requester's state.
	 */
	public void cancel(StoredSender requester, String name) {
		CompletionStage<Boolean> committed = requester.cancelRequests(name);
		committed.thenAccept((done) -> {
			if (done) {
				this.messages.resolver().trigger();
			}
		});
		HandlerJournal handler = requester.journal();
		if (handler != null) {
			handler.add(handler.journal()
				.entry(JournalEntry.Kind.CANCELLATION, name)
				.requestName(name)
				.traceId(handler.traceId())
				.build(), committed);
		}
	}

	private CompletionStage<Boolean> commit(StoredSender requester, MessageDocument plain, @Nullable Duration timeout,
			@Nullable RequestOptions options) {
		Instant now = this.messages.table().now();
		Instant deadline = (timeout != null)
				? Objects.requireNonNullElse(SendOptions.durable().after(timeout).dueAt(now), now) : null;
		String name = (options != null) ? options.name() : null;
		MessageDocument request = (options != null)
				? plain.withOptions(options, options.isCancelOnTimeout() ? deadline : null) : plain;
		HandlerJournal handler = requester.journal();
		if (handler != null) {
			request = MessageEntries.withHeaders(request, handler, name);
		}
		WorkflowHeader header = request.header();
		NewMessage message = this.messages.create(request);
		requester.include(new RequestChange.Open(header.id(), requester.id(), name, message.name(), header.recipient(),
				now, deadline));
		CompletionStage<Boolean> sent = include(requester, message);
		if (handler != null) {
			handler.add(MessageEntries.ofRequest(handler.journal(), request), sent);
		}
		return sent;
	}

	private CompletionStage<Boolean> include(StoredSender requester, NewMessage message) {
		return requester.include(message).thenApply((committed) -> {
			if (committed) {
				this.notifier.onMessageSent(message);
			}
			return committed;
		});
	}

	private MessageDocument write(Content content, String id, String recipient, @Nullable String requester,
			WorkflowHeader.Expected expected) {
		MessageDocument document = this.messages.table().serializer().toDocument(content);
		return document
			.withHeader(new WorkflowHeader((requester != null) ? WorkflowHeader.Kind.REQUEST : WorkflowHeader.Kind.TASK,
					id, document.type(), recipient, requester, expected, null));
	}

	/**
	 * Return a UUID with the version and variant bits of a random one, from the hub's
	 * generator.
	 */
	private UUID randomUuid() {
		RandomGenerator random = this.context.random();
		return new UUID((random.nextLong() & ~0xF000L) | 0x4000L, (random.nextLong() >>> 2) | Long.MIN_VALUE);
	}

	private String queueOf(Object task) {
		List<Class<?>> best = MessageTypes.mostSpecific(this.tasks.keySet(), task.getClass());
		Assert.isTrue(best.size() == 1,
				() -> "Hub '%s' has %s for a %s. Its tasks take %s. If the method is on a @Bean, declare its class as the return type"
					.formatted(this.context.hubId(),
							best.isEmpty() ? "no @HubTask method" : "several equally specific @HubTask methods",
							task.getClass().getName(), this.tasks.keySet().stream().map(Class::getName).toList()));
		return Objects.requireNonNull(this.tasks.get(best.get(0))).queueId(task);
	}

}
