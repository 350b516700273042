/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessReference;
import io.processhub.ProcessSpec;
import io.processhub.client.DefaultProcessReference;
import io.processhub.client.ProcessAddress;
import io.processhub.engine.events.Observer;
import io.processhub.journal.JournalHeaders;
import io.processhub.memory.MemoryBudget;
import io.processhub.observation.HubActivity;
import io.processhub.observation.HubObservation;
import io.processhub.propagation.Propagation;
import io.processhub.registry.Registry;
import io.processhub.supervisor.KeyedCall;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.StreamCall;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MethodInvocation;

/**
 * The entry point through which callers on this node send calls, one-way messages and
 * stream requests to processes.
 */
public final class MessageSender {

	private final CallContext calls;

	private final Registry registry;

	private final ProcessSupervisor supervisor;

	private final Router router;

	private final RemoteMessageSender remoteSender;

	private final Observer observer;

	private final Propagation propagation;

	private final Duration callTimeout;

	private final boolean copiesLocalCalls;

	private final BiConsumer<StreamRequest, Flow.Subscriber<Object>> subscriptions;

	private final DurableMessageSink durable;

	private final ResultSource results;

	public MessageSender(CallContext calls, Registry registry, ProcessSupervisor supervisor, Router router,
			RemoteMessageSender remoteSender, Observer observer, Propagation propagation, Duration callTimeout,
			boolean copiesLocalCalls, BiConsumer<StreamRequest, Flow.Subscriber<Object>> subscriptions,
			DurableMessageSink durable, ResultSource results) {
		this.results = results;
		this.durable = durable;
		this.subscriptions = subscriptions;
		this.calls = calls;
		this.registry = registry;
		this.supervisor = supervisor;
		this.router = router;
		this.remoteSender = remoteSender;
		this.observer = observer;
		this.propagation = propagation;
		this.callTimeout = callTimeout;
		this.copiesLocalCalls = copiesLocalCalls;
	}

	String hub() {
		return this.calls.hubId();
	}

	public ProcessReference reference(String id) {
		return reference(id, RoutedMessage.ANY_REPLICA);
	}

	@Nullable ProcessType type(String id, @Nullable ProcessSpec creation) {
		return this.router.type(id, creation);
	}

	DurableMessageSink durable() {
		return this.durable;
	}

	ResultSource results() {
		return this.results;
	}

	Propagation propagation() {
		return this.propagation;
	}

	Duration callTimeout() {
		return this.callTimeout;
	}

	/**
	 * Return a reference to an instance of a process.
	 * @param replica the number of the instance, or {@link RoutedMessage#ANY_REPLICA}
	 */
	public ProcessReference reference(String id, int replica) {
		ProcessAddress address = new ProcessAddress(id, (replica != RoutedMessage.ANY_REPLICA) ? replica : null, null,
				null);
		return new DefaultProcessReference(new RoutedTarget(this, address));
	}

	/**
	 * Return references to all instances of a process.
	 * @return the references, beginning with the active instance; empty if the process
	 * does not exist
	 */
	public List<ProcessReference> references(String id) {
		if (this.router.hasSingleInstance(id)) {
			return List.of(reference(id));
		}
		List<ProcessReference> references = new ArrayList<>();
		if (this.registry.get(id) != null) {
			references.add(reference(id, 0));
			this.registry.replicas(id).forEach((replica) -> references.add(reference(id, replica.replicaNumber())));
		}
		return List.copyOf(references);
	}

	public CompletableFuture<@Nullable Object> call(String id, int replica, Object message,
			@Nullable Class<?> replyType, Duration timeout) {
		return call(id, replica, null, message, replyType, timeout);
	}

	/**
	 * Call a process.
	 * @param creation the spec with which to start the process if it does not exist, or
	 * {@code null} if only an on-demand type can start it
	 */
	public CompletableFuture<@Nullable Object> call(String id, int replica, @Nullable ProcessSpec creation,
			Object message, @Nullable Class<?> replyType, Duration timeout) {

		Object content = (message instanceof KeyedCall keyed) ? keyed.message() : message;
		PendingCall call = new PendingCall(this.calls, this.router, id, replica, creation, content, context(),
				replyType, timeout, this.supervisor.callers().beginCall());
		if (message instanceof KeyedCall keyed) {
			call.setIdempotencyKey(keyed.key());
		}
		return route(this.copiesLocalCalls ? call.copying() : call.probed(), content);
	}

	/**
	 * Call a process without starting it on demand.
	 */
	public CompletableFuture<@Nullable Object> callIfRunning(String id, Object message) {
		return route(new PendingCall(this.calls, this.router, id, RoutedMessage.ANY_REPLICA, null, message, context(),
				null, this.callTimeout, this.supervisor.callers().beginCall())
			.startingOnDemand(false), message);
	}

	/**
	 * Call a streaming method.
	 * @param starting whether the process is started or activated if it is not running
	 */
	public CompletableFuture<@Nullable Object> call(StreamRequest request, StreamCall message, boolean starting) {

		return route(new PendingCall(this.calls, this.router, request.processId(), request.replica(),
				starting ? request.creation() : null, message, SenderContext.of(request.context()), byte[].class,
				request.timeout(), this.supervisor.callers().beginCall())
			.startingOnDemand(starting), message);
	}

	Flow.Publisher<Object> stream(String id, int replica, @Nullable ProcessSpec creation, MethodInvocation invocation,
			Duration timeout) {
		StreamRequest request = new StreamRequest(id, replica, creation, invocation, this.propagation.capture(),
				timeout);
		return (subscriber) -> this.subscriptions.accept(request, subscriber);
	}

	private CompletableFuture<@Nullable Object> route(PendingCall call, Object message) {
		call.observe(this.observer.message(HubActivity.CALL, call.processId(), message));
		call.setSender(this.calls.journaled().senderFor(call.processId()));
		call.route();
		if (!call.hasReply() && call.correlation() == 0) {
			this.router.table().track(call);
		}
		call.submitted();
		return call;
	}

	public void send(String id, int replica, Object message) {
		send(id, replica, null, message);
	}

	/**
	 * Send a one-way message to a process, starting the process first if it does not
	 * exist.
	 */
	public void send(ProcessSpec spec, Object message) {
		send(spec.id(), RoutedMessage.ANY_REPLICA, spec, message);
	}

	void send(String id, int replica, @Nullable ProcessSpec creation, Object message) {
		byte[] payload = this.remoteSender.payloads().encode(id, "message", message);
		HubObservation sending = this.observer.message(HubActivity.SEND, id, message);
		send(id, replica, creation, payload, sending.trace(), context());
		sending.end(null);
	}

	private void send(String id, int replica, @Nullable ProcessSpec creation, byte[] payload, Map<String, String> trace,
			SenderContext context) {
		Map<String, String> headers = JournalHeaders.with(trace, JournalHeaders.SENDER,
				this.calls.journaled().senderFor(id));
		this.supervisor.callers()
			.sendWhenPersisted(MemoryBudget.MESSAGE_OVERHEAD + payload.length, () -> this.router.route(
					new SerializedMessage(this.remoteSender, id, replica, payload, headers, 0, "",
							this.remoteSender.deadline(this.callTimeout), 0)
						.creating(creation)
						.withContext(context),
					false));
	}

	/**
	 * Capture the context of the calling thread that is propagated with its messages.
	 */
	private SenderContext context() {
		return SenderContext.of(this.propagation.capture());
	}

	/**
	 * Send a message to all instances of a process.
	 */
	public void broadcast(String id, Object message) {
		byte[] payload = this.remoteSender.payloads().encode(id, "message", message);
		HubObservation sending = this.observer.message(HubActivity.SEND, id, message);
		SenderContext context = context();
		send(id, 0, null, payload, sending.trace(), context);
		this.registry.replicas(id)
			.forEach((replica) -> send(id, replica.replicaNumber(), null, payload, sending.trace(), context));
		sending.end(null);
	}

}
