/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Calls the processes of a hub and sends messages to them, on whichever node they run.
 * Part of {@link ProcessHubOperations}. Implementations are thread-safe.
 * <p>
 * Use {@code call} for request and reply, {@code send} for one-way messages, and
 * {@code client} to call a process through an interface. A {@linkplain #reference(String)
 * reference} offers all three for one process, and lets you combine options such as a
 * timeout and a spec.
 *
 * @since 0.1.0
 */
public interface MessagingOperations {

	/**
	 * Call a process, using the call timeout of the hub.
	 * @param <R> the type of the reply
	 * @param id the process id
	 * @param message the message
	 * @return the reply, as described for {@link #call(String, Object, Class, Duration)}
	 */
	<R> CompletableFuture<R> call(String id, Object message);

	/**
	 * Call a process that replies with the given type, using the call timeout of the hub.
	 * @param <R> the type of the reply
	 * @param id the process id
	 * @param message the message
	 * @param replyType the expected type of the reply
	 * @return the reply, as described for {@link #call(String, Object, Class, Duration)}
	 */
	<R> CompletableFuture<R> call(String id, Object message, Class<R> replyType);

	/**
	 * Call a process and return its reply asynchronously. While the process is moving or
	 * failing over, the call waits and is then delivered to the next instance. A call
	 * that was in flight to a node that died is also redelivered to the next instance.
	 * <p>
	 * If the caller and the process are on the same node, the message and the reply are
	 * passed by reference. The handler does not see state that is bound to the calling
	 * thread, such as a transaction.
	 * <p>
	 * Callbacks that are attached to the returned future run on the worker threads of the
	 * hub and may block.
	 * <p>
	 * A handler may wait for the reply of another process. It would deadlock if it waited
	 * for its own process, or for a process on this node that is in turn waiting for the
	 * handler. In both cases the call fails immediately with a
	 * {@link CallTimeoutException}.
	 * @param <R> the type of the reply
	 * @param id the process id
	 * @param message the message
	 * @param replyType the expected type of the reply
	 * @param timeout the maximum time to wait for the reply
	 * @return the reply. The future fails with {@link ProcessCallException} if the
	 * handler threw an exception, or with {@link ProcessNotFoundException},
	 * {@link CallTimeoutException}, {@link MailboxFullException},
	 * {@link MessageHandlerException}, {@link MessageSerializationException},
	 * {@link ProcessUnavailableException}, {@link HubPartitionedException} or
	 * {@link HubNotRunningException}
	 */
	<R> CompletableFuture<R> call(String id, Object message, Class<R> replyType, Duration timeout);

	/**
	 * Call a process, starting it first if it does not exist, and using the call timeout
	 * of the hub.
	 * @param <R> the type of the reply
	 * @param spec the process to call and, if necessary, to start
	 * @param message the message
	 * @return the reply, as described for
	 * {@link #call(ProcessSpec, Object, Class, Duration)}
	 */
	<R> CompletableFuture<R> call(ProcessSpec spec, Object message);

	/**
	 * Call a process that replies with the given type, starting it first if it does not
	 * exist, and using the call timeout of the hub.
	 * @param <R> the type of the reply
	 * @param spec the process to call and, if necessary, to start
	 * @param message the message
	 * @param replyType the expected type of the reply
	 * @return the reply, as described for
	 * {@link #call(ProcessSpec, Object, Class, Duration)}
	 */
	<R> CompletableFuture<R> call(ProcessSpec spec, Object message, Class<R> replyType);

	/**
	 * Call a process as {@link #call(String, Object, Class, Duration)} does, starting it
	 * first if it does not exist or has {@linkplain ProcessState#FAILED failed
	 * permanently}. The process is started only once in the cluster, however many calls
	 * arrive concurrently. An existing process is left unchanged, even if it was started
	 * with a different argument.
	 * @param <R> the type of the reply
	 * @param spec the process to call and, if necessary, to start
	 * @param message the message
	 * @param replyType the expected type of the reply
	 * @param timeout the maximum time to wait for the start and the reply together
	 * @return the reply. The future fails like that of any other call, or with the
	 * failure of the start, such as {@link ProcessStartException} or
	 * {@link UnknownProcessTypeException}
	 */
	<R> CompletableFuture<R> call(ProcessSpec spec, Object message, Class<R> replyType, Duration timeout);

	/**
	 * Send a one-way message to the active instance of a process. The message is
	 * delivered at most once, and is buffered while the process is moving or failing
	 * over.
	 * @param id the process id
	 * @param message the message
	 * @throws MessageSerializationException if the message cannot be serialized
	 * @throws HubPartitionedException if the hub has no quorum
	 * @throws HubNotRunningException if the hub is not running on this node
	 */
	void send(String id, Object message);

	/**
	 * Send a one-way message to a process, starting it first as
	 * {@link #call(ProcessSpec, Object, Class, Duration)} does. If the start fails, the
	 * message is dropped and a warning is logged.
	 * @param spec the receiving process, which is started if necessary
	 * @param message the message
	 * @throws MessageSerializationException if the message cannot be serialized
	 * @throws HubPartitionedException if the hub has no quorum
	 * @throws HubNotRunningException if the hub is not running on this node
	 */
	void send(ProcessSpec spec, Object message);

	/**
	 * Send a durable message, which is kept in the database of the process store until it
	 * has been handled. A process with {@code durable = STORE} handles it exactly once,
	 * any other process at least once.
	 * <p>
	 * If a transaction is active, the message is stored in that transaction. If the
	 * sender is a handler of a process with {@code durable = STORE}, the message is
	 * stored in the commit that saves the state of that process. In both cases the commit
	 * happens after the calling code has returned, so that code must not wait for the
	 * future.
	 * @param id the process id
	 * @param message the message, which is stored as JSON
	 * @param options {@link SendOptions#durable()}, optionally with a delay or an
	 * idempotency key
	 * @return a future that completes when the message is committed; fails with a
	 * {@link ProcessUnavailableException} if the commit failed or its outcome is unknown
	 * @throws MessageSerializationException if the message cannot be written as JSON and
	 * read back
	 * @throws IllegalStateException if the hub has no message store, or if the active
	 * transaction is read-only or belongs to another database
	 */
	CompletableFuture<Void> send(String id, Object message, SendOptions options);

	/**
	 * Submit a task that runs as soon as its limits allow.
	 * @param task the argument of a {@link io.processhub.annotation.HubTask} method
	 * @return a future that completes when the task has been stored
	 * @see #submit(Object, SendOptions)
	 */
	default CompletableFuture<Void> submit(Object task) {
		return submit(task, SendOptions.durable());
	}

	/**
	 * Submit a task. The task is committed in the same way as a
	 * {@linkplain #send(String, Object, SendOptions) durable message}, and its return
	 * value is discarded.
	 * @param task the argument of a {@link io.processhub.annotation.HubTask} method
	 * @param options the delay and the idempotency key
	 * @return a future that completes when the task has been stored
	 * @throws IllegalArgumentException if no task method accepts the argument
	 */
	CompletableFuture<Void> submit(Object task, SendOptions options);

	/**
	 * Cancel a durable message or a task that is delayed or waits for a retry. Its key
	 * can then be used again. The key of a message that has been handled is freed too.
	 * <p>
	 * Like a durable message, the cancellation is committed with the active transaction,
	 * or with the state of the calling {@code STORE} process. The cancellation of any
	 * other atomic handler is committed once that handler has succeeded. In these cases
	 * the returned future is already complete.
	 * @param key the {@linkplain SendOptions#key(String) key} of the message
	 * @return a future of whether such a message was found; {@code false} if the message
	 * is already due or has been handled
	 */
	CompletableFuture<Boolean> cancelMessage(String key);

	/**
	 * Return the operations that pause and resume a task.
	 * @param name the {@linkplain io.processhub.annotation.HubTask#name() name} of the
	 * task
	 * @return the operations
	 */
	TaskOperations tasks(String name);

	/**
	 * Send a one-way message to every instance of a replicated process.
	 * @param id the process id
	 * @param message the message
	 * @throws MessageSerializationException if the message cannot be serialized
	 * @throws HubPartitionedException if the hub has no quorum
	 * @throws HubNotRunningException if the hub is not running on this node
	 */
	void broadcast(String id, Object message);

	/**
	 * Return a reference to a process, whether or not the process exists. This method
	 * does not use the network, and can be called before the hub is running.
	 * @param id the process id
	 * @return the reference
	 */
	ProcessReference reference(String id);

	/**
	 * Return a reference to each instance of a process, according to the local registry.
	 * @param id the process id
	 * @return the references, starting with that of the active instance; empty if the
	 * process does not exist
	 */
	List<ProcessReference> references(String id);

	/**
	 * Return a client for a process whose class implements the given interface. Each
	 * method invocation on the client is a call to the process, on whichever node it
	 * runs. If the class does not implement the interface, a method with one parameter
	 * sends its argument to the {@link io.processhub.annotation.OnMessage} method for
	 * that argument.
	 * <p>
	 * A method that returns a {@link java.util.concurrent.CompletionStage} or a
	 * {@link CompletableFuture} is asynchronous. So is a Kotlin {@code suspend} function,
	 * and a method that returns a {@code Mono}, which sends a call for each subscription.
	 * Other methods, including {@code void} methods, block until the process has replied
	 * or the call timeout of the hub has elapsed. If the method of the process throws an
	 * exception, the client rethrows it. If the process runs on another node, the client
	 * throws a copy with the same class, message and fields. If that class is not allowed
	 * to be sent between nodes, the client throws a {@link ProcessCallException} with the
	 * text of the exception. Other failures are the same as for
	 * {@link #call(String, Object, Class, Duration)}.
	 * <p>
	 * A method that returns a {@code Flux} or a
	 * {@link java.util.concurrent.Flow.Publisher} streams its items. It is invoked once
	 * for each subscriber, and again whenever the process gets a new instance: see
	 * {@link io.processhub.annotation.OnOverflow} and
	 * {@link io.processhub.process.ProcessContext#lastItem}.
	 * <p>
	 * Creating a client uses neither the network nor memory on other nodes, so clients
	 * need not be cached.
	 * @param <T> the type of the interface
	 * @param type the interface
	 * @param id the process id
	 * @return the client
	 * @see ProcessReference#as(Class)
	 */
	<T> T client(Class<T> type, String id);

	/**
	 * Return a {@linkplain #client(Class, String) client} with its own call timeout.
	 * @param <T> the type of the interface
	 * @param type the interface
	 * @param id the process id
	 * @param timeout the maximum time that each call waits for its reply
	 * @return the client
	 * @see ProcessReference#withTimeout(Duration)
	 */
	<T> T client(Class<T> type, String id, Duration timeout);

	/**
	 * Return a {@linkplain #client(Class, String) client} whose calls start the process
	 * if it does not exist, as {@link #call(ProcessSpec, Object, Class, Duration)} does.
	 * @param <T> the type of the interface
	 * @param type the interface
	 * @param spec the process to call and, if necessary, to start
	 * @return the client
	 * @see ProcessReference#withSpec(ProcessSpec)
	 */
	<T> T client(Class<T> type, ProcessSpec spec);

	/**
	 * Return a {@linkplain #client(Class, String) client} if the process exists, even if
	 * it is passivated. Unlike a call, this method never starts a process. If the process
	 * is not in the local registry, the method blocks while it queries the cluster and,
	 * for a process that may be passivated, the database. A call through the client
	 * starts an on-demand process again if it has been stopped since.
	 * @param <T> the type of the interface
	 * @param type the interface
	 * @param id the process id
	 * @return the client, or an empty optional if the process does not exist
	 * @throws ProcessUnavailableException if one of the queries fails
	 */
	<T> Optional<T> clientIfPresent(Class<T> type, String id);

	/**
	 * Return a proxy whose {@code void} methods
	 * {@linkplain #send(String, Object, SendOptions) send durable messages}. Methods that
	 * return a value throw an {@link UnsupportedOperationException}.
	 * <p>
	 * A method normally blocks until its message is committed to the database. Inside a
	 * transaction, it does not wait, and the message is committed with that transaction.
	 * Likewise, in a handler of a process with {@code durable = STORE}, the message is
	 * committed later with the state of that process.
	 * @param <T> the type of the interface
	 * @param type an interface of the process
	 * @param id the process id
	 * @param options the options for every message
	 * @return the proxy
	 * @see ProcessReference#durable(SendOptions)
	 */
	<T> T sender(Class<T> type, String id, SendOptions options);

}
