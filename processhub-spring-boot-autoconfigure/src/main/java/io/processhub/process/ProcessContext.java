/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.ProcessReference;
import io.processhub.ProcessRole;

/**
 * Gives an instance of a process access to its identity and to the services of its hub,
 * such as timers, reminders and checkpoints.
 * <p>
 * A context belongs to one instance, and may be used from any thread, except for the
 * methods that require a running handler. After the instance has stopped, new timers are
 * ignored and {@link #stop()} has no effect.
 *
 * @since 0.1.0
 */
public interface ProcessContext {

	/**
	 * Return the id of the process.
	 * @return the id
	 */
	String id();

	/**
	 * Return the type of the process.
	 * @return the type
	 */
	String type();

	/**
	 * Return the id of the hub.
	 * @return the hub id
	 */
	String hub();

	/**
	 * Return the node that the instance runs on.
	 * @return the local node
	 */
	HubNode node();

	/**
	 * Return the argument that the process was started with.
	 * @return the argument, or {@code null} if there is none
	 */
	@Nullable Object argument();

	/**
	 * Return the argument that the process was started with.
	 * @param <T> the type of the argument
	 * @param type the type of the argument
	 * @return the argument
	 * @throws IllegalStateException if there is no argument, or one of another type
	 */
	<T> T argument(Class<T> type);

	/**
	 * Return the tag of the process.
	 * @return the tag, or {@code null} if there is none
	 */
	@Nullable String tag();

	/**
	 * Return the metadata that the instance was started with.
	 * @return the key-value pairs
	 */
	Map<String, String> metadata();

	/**
	 * Return the epoch of the instance. The epoch is a fencing token that normally
	 * increases each time the process is activated on a node. A newer instance can still
	 * have a lower epoch after a full cluster restart, during a network partition, and
	 * while the sides of a healed partition merge, so compare epochs for equality.
	 * @return the epoch
	 */
	long epoch();

	/**
	 * Return the role of the instance among the replicas of the process.
	 * @return the role
	 */
	ProcessRole role();

	/**
	 * Return the reason why this instance was started.
	 * @return the cause
	 */
	ProcessStart startCause();

	/**
	 * Return the node that the process was assigned to before it
	 * {@linkplain ProcessStart#MOVED moved} or {@linkplain ProcessStart#TAKEN_OVER failed
	 * over} to this node. That node may have left the hub.
	 * @return the node; empty if this instance has another {@linkplain #startCause()
	 * cause} or is an additional replica, or if the node is unknown, as after a full
	 * cluster restart
	 */
	Optional<HubNode> previousNode();

	/**
	 * Return whether this instance received the state of a previous instance, for example
	 * through {@link HandoverAware#restoreState}. If the process was
	 * {@linkplain ProcessStart#TAKEN_OVER taken over} without state, data may have been
	 * lost.
	 * @return whether state was restored
	 */
	boolean isStateRestored();

	/**
	 * Return a reference to this process. The reference can be passed to other processes
	 * of the same hub in a message, also on other nodes.
	 * @return the reference
	 */
	ProcessReference self();

	/**
	 * Save the state now, instead of after the handler has returned or at the next
	 * periodic backup. A {@link HubRunnable} needs this method to save its state while
	 * its loop is running. The saved state is the result of
	 * {@link HandoverAware#handoverState()} during this call.
	 * <p>
	 * If the state is stored in a database on which the current thread has an active
	 * transaction, the state is saved when that transaction commits. After a rollback,
	 * the process restarts with the last saved state. If the handler itself is declared
	 * transactional, this method is not needed: the state is saved in that transaction
	 * automatically, and a rollback does not crash the process. A read-only transaction
	 * never includes the state, which is then saved independently of that transaction.
	 * @return a future that completes when the state would survive the loss of this node;
	 * fails if state cannot currently be saved, or if it is awaited inside the
	 * transaction that includes the checkpoint
	 * @throws IllegalStateException if the state of this process type is not
	 * {@linkplain io.processhub.annotation.HubProcess#durable() durable}, or cannot be
	 * serialized; or if an atomic handler without {@code STORE} has already sent or
	 * cancelled a durable message or a task; or if a {@code CLUSTER} or {@code STORE}
	 * process has crashed, as after the rollback of an earlier checkpoint
	 */
	CompletableFuture<Void> checkpoint();

	/**
	 * Schedule a {@linkplain #remind(String, When, Object) reminder} that fires after a
	 * delay.
	 * @param name the name of the reminder
	 * @param delay the delay from now
	 * @param message the message, which is dispatched to the handler for its type
	 */
	default void remind(String name, Duration delay, Object message) {
		remind(name, When.in(delay), message);
	}

	/**
	 * Schedule a {@linkplain #remind(String, When, Object) reminder} that fires at the
	 * given time.
	 * @param name the name of the reminder
	 * @param time the due time
	 * @param message the message, which is dispatched to the handler for its type
	 */
	default void remind(String name, Instant time, Object message) {
		remind(name, When.at(time), message);
	}

	/**
	 * Schedule a reminder, which is a message to this process that outlives the instance.
	 * Unlike a timer, a reminder is part of the state: it is moved and saved with the
	 * state, and is delivered to whichever instance is running when it is due. A
	 * passivated process is activated for it. A reminder that became due while no
	 * instance was running fires once, immediately, unless it is
	 * {@linkplain When#skippedAfter skipped}.
	 * <p>
	 * If the state is saved before each reply ({@code CLUSTER} or {@code STORE}), a
	 * reminder is applied exactly once, because its delivery and the changes of its
	 * handler are saved atomically. Otherwise it may be redelivered if the node is lost
	 * at that moment.
	 * <p>
	 * A repeating reminder that {@link ProcessLifecycle#started} has set again while it
	 * existed ends at the first start that leaves it out. If {@code started} has set it
	 * only once, it ends only if a later start sets the same message under a new name, or
	 * if a release that added it to an existing process is replaced by one without its
	 * handler.
	 * @param name the name of the reminder, which replaces any existing reminder with the
	 * same name. It has at most 4,096 characters
	 * @param when the schedule. The clocks of the nodes must be synchronized
	 * @param message the message, which is dispatched to the handler for its type
	 * @throws IllegalStateException if the process is a {@link HubRunnable}, has several
	 * instances, or already has 1,000 reminders
	 * @throws io.processhub.MessageHandlerException if no handler accepts the message
	 */
	void remind(String name, When when, Object message);

	/**
	 * Cancel a reminder.
	 * @param name the name of the reminder
	 * @return whether a reminder with that name existed
	 */
	boolean cancelReminder(String name);

	/**
	 * Return the next due time of each reminder of this process.
	 * @return the due times by reminder name
	 */
	Map<String, Instant> reminders();

	/**
	 * End this process normally after the current handler has returned. A
	 * {@linkplain io.processhub.RestartPolicy#PERMANENT permanent} process is then
	 * restarted, and any other process is removed.
	 */
	void stop();

	/**
	 * Deliver a message to this instance once, after a delay.
	 * @param delay the delay
	 * @param message the message, which is dispatched to the handler for its type
	 * @return the timer
	 * @throws IllegalStateException if this instance already has 10,000 timers
	 */
	ProcessTimer scheduleOnce(Duration delay, Object message);

	/**
	 * Deliver a message to this instance at a fixed rate. A tick that is due while the
	 * previous one still waits in the mailbox is skipped.
	 * @param initialDelay the time to the first delivery
	 * @param period the time between two deliveries, at least one millisecond
	 * @param message the message, which is dispatched to the handler for its type
	 * @return the timer
	 * @throws IllegalStateException if this instance already has 10,000 timers
	 */
	ProcessTimer scheduleAtFixedRate(Duration initialDelay, Duration period, Object message);

	/**
	 * Deliver a message to this instance repeatedly, with a fixed delay between the end
	 * of one handler invocation and the next delivery.
	 * @param initialDelay the time to the first delivery
	 * @param delay the time between the end of one handler invocation and the next
	 * delivery, at least one millisecond
	 * @param message the message, which is dispatched to the handler for its type
	 * @return the timer
	 * @throws IllegalStateException if this instance already has 10,000 timers
	 */
	ProcessTimer scheduleWithFixedDelay(Duration initialDelay, Duration delay, Object message);

	/**
	 * Return an identifier of the durable message that is being handled. The identifier
	 * stays the same when the message is redelivered, so it can be passed to other
	 * systems as an idempotency key.
	 * @return the idempotency key of the message; a generated UUID for a request that has
	 * no key; {@code #} followed by the id and a random suffix for any other message that
	 * has no key; empty if no durable message is being handled
	 */
	Optional<String> messageKey();

	/**
	 * Return the number of the current attempt to handle a durable message.
	 * @return the number, starting at 1; also 1 if no durable message is being handled
	 */
	int attempt();

	/**
	 * Send a durable request to a process. The request is committed together with the
	 * state of this process. The return value of the recipient's handler is delivered to
	 * the matching {@link io.processhub.annotation.OnReply} method, and a permanent
	 * failure to the matching {@link io.processhub.annotation.OnFailure} method.
	 * @param id the id of the recipient
	 * @param message the request, for which the recipient has an {@code @OnMessage}
	 * method
	 * @throws IllegalStateException unless called on the thread of a handler that may
	 * change the state of a process with {@code durable = STORE}, or if the process
	 * already has 100,000 open requests. In the latter case, the current message fails
	 * and all its changes are discarded
	 * @throws io.processhub.MessageSerializationException if the request cannot be stored
	 * as JSON
	 */
	void request(String id, Object message);

	/**
	 * Send a {@linkplain #request(String, Object) request} with a timeout. When the
	 * timeout elapses before a reply has been stored, the {@code @OnFailure} method is
	 * called with an {@linkplain RequestFailure#isOutcomeUnknown() unknown outcome}. The
	 * request is not cancelled, and a late reply is still delivered.
	 * @param id the id of the recipient
	 * @param message the request
	 * @param timeout how long to wait for the reply
	 * @throws IllegalStateException if this process has no {@code @OnFailure} method for
	 * the request
	 */
	void request(String id, Object message, Duration timeout);

	/**
	 * Send a {@linkplain #request(String, Object) request} to a
	 * {@link io.processhub.annotation.HubTask} method.
	 * @param task the argument of the method
	 * @throws IllegalArgumentException if no task method accepts the argument
	 */
	void request(Object task);

	/**
	 * Send a {@linkplain #request(String, Object, Duration) request with a timeout} to a
	 * {@link io.processhub.annotation.HubTask} method.
	 * @param task the argument of the method
	 * @param timeout how long to wait for the reply
	 */
	void request(Object task, Duration timeout);

	/**
	 * Send a {@linkplain #request(String, Object) request} that can be
	 * {@linkplain #cancelRequest cancelled}.
	 * @param id the id of the recipient
	 * @param message the request
	 * @param options the name and further options
	 * @throws IllegalStateException if the store does not support cancellation
	 */
	void request(String id, Object message, RequestOptions options);

	/**
	 * Send a {@linkplain #request(String, Object, RequestOptions) request with options}
	 * to a {@link io.processhub.annotation.HubTask} method.
	 * @param task the argument of the method
	 * @param options the name and further options
	 */
	void request(Object task, RequestOptions options);

	/**
	 * Cancel the open requests that this process has made under a name, if there are any.
	 * The cancellation is committed together with the state, and no attempt begins
	 * afterwards. Each request still has an outcome: its reply or failure if that is
	 * stored first, and otherwise a {@linkplain RequestFailure#isCancelled()
	 * cancellation}.
	 * @param name the {@linkplain RequestOptions#named name} of the requests
	 * @throws IllegalStateException unless called where a request can be made
	 */
	void cancelRequest(String name);

	/**
	 * Return the number of requests for which this process has received neither a reply
	 * nor a failure, such as a timeout. In an {@code @OnReply} or {@code @OnFailure}
	 * method, the number excludes the request that is being handled.
	 * @return the number of requests, with or without options
	 */
	int openRequests();

	/**
	 * Return the number of {@linkplain #openRequests() open requests} with a name. Use
	 * this method to join a fan-out, so that unrelated requests do not hold up the join.
	 * @param name the {@linkplain RequestOptions#named name} of the requests
	 * @return the number of requests
	 */
	int openRequests(String name);

	/**
	 * Return the request whose outcome is being handled.
	 * @return the request in an {@code @OnReply} or {@code @OnFailure} method, and an
	 * empty result elsewhere
	 */
	Optional<RequestInfo> currentRequest();

	/**
	 * Return the current time of the hub, by which reminders fire and requests time out.
	 * In a {@code @ProcessHubTest}, this is the manual time.
	 * @return the time, with a precision of milliseconds
	 */
	Instant now();

	/**
	 * Set the result of this process, unless it already has one. The result is committed
	 * together with the state, and stays until the process is deleted or expires. Callers
	 * obtain it with {@link ProcessReference#result}, and it is the reply to all requests
	 * that wait until this process is complete. The process continues to handle messages.
	 * @param value a record or another value of a class that is not generic, or
	 * {@code null}
	 * @return whether this call has set the result
	 * @throws IllegalStateException unless called on the thread of a handler that may
	 * change the state of a process with {@code durable = STORE}
	 * @throws io.processhub.MessageSerializationException if the value cannot be stored
	 * as JSON of at most 1 MB
	 */
	boolean complete(@Nullable Object value);

	/**
	 * Set the {@linkplain #complete result} of this process to a failure, unless it
	 * already has a result. Only the class names and the message of the exception are
	 * stored. The current handler does not fail, and its changes are committed.
	 * @param exception the reason for the failure
	 * @return whether this call has set the result
	 * @throws IllegalStateException unless called on the thread of a handler that may
	 * change the state of a process with {@code durable = STORE}
	 */
	boolean completeExceptionally(Throwable exception);

	/**
	 * Return the last item that a subscriber received before its stream was interrupted.
	 * After a move, a crash or a failover, a streaming method is invoked again for each
	 * subscriber, and can resume after this item. The item is available only while that
	 * method is running.
	 * @param <T> the type of the items
	 * @param type the class of the items
	 * @return the last item that the subscriber received, or an empty optional if it has
	 * received none
	 */
	<T> Optional<T> lastItem(Class<T> type);

	/**
	 * Return a future that completes when the caller no longer waits for the reply to the
	 * current call, because it cancelled the call or the timeout elapsed. A handler can
	 * poll the future, or pass it to work that it has started. Dependent stages run on
	 * another thread, concurrently with the handler.
	 * @return the future, which never completes if the reply is sent first or if no call
	 * is being handled
	 */
	CompletableFuture<Void> callCancelled();

}
