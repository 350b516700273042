/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A handle to a process that remains valid when the process moves to another node.
 * References are immutable and thread-safe.
 * <p>
 * {@link #withTimeout}, {@link #withSpec}, {@link #withIdempotencyKey}, {@link #oneWay}
 * and {@link #durable()} each return a new reference with one more option. The options
 * apply to the messages sent through that reference and through its
 * {@linkplain #as(Class) clients}: <pre class="code">
 * Cart cart = hub.reference("cart-7")
 *     .withSpec(ProcessSpec.of("cart-7", "cart"))
 *     .withTimeout(Duration.ofMinutes(2))
 *     .as(Cart.class);
 * </pre>
 * <p>
 * The options can be combined in any order, except that a durable reference can have
 * neither a timeout nor a spec. An idempotency key applies only to calls.
 *
 * @since 0.1.0
 */
public interface ProcessReference {

	/**
	 * Return the id of the process.
	 * @return the id
	 */
	String id();

	/**
	 * Return the id of the hub.
	 * @return the hub id
	 */
	String hub();

	/**
	 * Call the process, using the timeout of this reference or else the call timeout of
	 * the hub.
	 * @param <R> the type of the reply
	 * @param message the message
	 * @return the reply, as described for
	 * {@link MessagingOperations#call(String, Object, Class, Duration)}
	 * @throws UnsupportedOperationException if this reference is durable
	 */
	<R> CompletableFuture<R> call(Object message);

	/**
	 * Call the process and expect a reply of the given type, using the timeout of this
	 * reference or else the call timeout of the hub.
	 * @param <R> the type of the reply
	 * @param message the message
	 * @param replyType the expected type of the reply
	 * @return the reply, as described for
	 * {@link MessagingOperations#call(String, Object, Class, Duration)}
	 * @throws UnsupportedOperationException if this reference is durable
	 */
	<R> CompletableFuture<R> call(Object message, Class<R> replyType);

	/**
	 * Call the process with the given timeout.
	 * @param <R> the type of the reply
	 * @param message the message
	 * @param replyType the expected type of the reply
	 * @param timeout the maximum time to wait for the reply, which overrides the timeout
	 * of this reference
	 * @return the reply, as described for
	 * {@link MessagingOperations#call(String, Object, Class, Duration)}
	 * @throws UnsupportedOperationException if this reference is durable
	 */
	<R> CompletableFuture<R> call(Object message, Class<R> replyType, Duration timeout);

	/**
	 * Send a one-way message to the process. The message is delivered at most once,
	 * unless this reference is {@linkplain #durable(SendOptions) durable}.
	 * @param message the message
	 */
	void send(Object message);

	/**
	 * Wait for the committed {@linkplain io.processhub.process.ProcessContext#complete
	 * result} of the process. Waiting occupies no thread, neither activates nor creates
	 * the process, and continues when the process moves or fails over. Cancelling the
	 * future ends only the wait.
	 * <p>
	 * The future fails with:
	 * <ul>
	 * <li>a {@link ProcessCallException} if the process has completed exceptionally</li>
	 * <li>a {@link CallTimeoutException} if the process has no result at the timeout</li>
	 * <li>a {@link ProcessNotFoundException} if the process is deleted or does not exist.
	 * A process that a message can create is awaited until the timeout</li>
	 * <li>a {@link MessageSerializationException} if the result is of another type</li>
	 * <li>a {@link MailboxFullException} if 100,000 callers are already waiting on this
	 * node</li>
	 * </ul>
	 * @param <R> the type of the result
	 * @param type the class of the result, or one of its supertypes
	 * @param timeout the maximum time to wait, or zero to look the result up once
	 * @return the result
	 * @throws IllegalStateException if the process does not have {@code durable = STORE}
	 */
	<R> CompletableFuture<R> result(Class<R> type, Duration timeout);

	/**
	 * Return a {@linkplain MessagingOperations#client(Class, String) client} that calls
	 * the process through the given interface. The client uses the options of this
	 * reference, such as its timeout.
	 * @param <T> the type of the interface
	 * @param type an interface that the process class implements
	 * @return the client
	 */
	<T> T as(Class<T> type);

	/**
	 * Return a reference whose calls use the given timeout instead of the call timeout of
	 * the hub. One-way messages are not affected.
	 * @param timeout the maximum time to wait for each reply, which must be positive
	 * @return the new reference
	 * @throws IllegalStateException if this reference is durable
	 */
	ProcessReference withTimeout(Duration timeout);

	/**
	 * Return a reference whose calls and one-way messages start the process if it does
	 * not exist, as
	 * {@link MessagingOperations#call(ProcessSpec, Object, Class, Duration)} does.
	 * @param spec the process to start
	 * @return the new reference
	 * @throws IllegalArgumentException if the spec has a different id than this reference
	 * @throws IllegalStateException if this reference is durable, or refers to a replica
	 * other than the active instance
	 */
	ProcessReference withSpec(ProcessSpec spec);

	/**
	 * Return a reference for one call that is safe to retry, from any node. The process
	 * must be {@code durable = STORE}. It commits the key and the reply with its state,
	 * and keeps them for {@code processhub.messages.keep-keys}. A repetition receives
	 * that reply without running the handler, and a different call with the same key
	 * fails with an {@link IdempotencyKeyMismatchException}.
	 * <p>
	 * A call that is rolled back, or that fails without changing the process, does not
	 * use up its key. If a failed call leaves changes behind, its exception is the reply.
	 * <p>
	 * The new reference supports neither one-way messages nor streams, and cannot itself
	 * be sent to another node.
	 * @param key identifies the operation among the calls to this process, in at most
	 * 4,096 characters
	 * @return the new reference
	 * @throws IllegalStateException if this reference is durable or one-way
	 */
	ProcessReference withIdempotencyKey(String key);

	/**
	 * Return a reference whose clients do not wait for {@code void} methods. Such a
	 * method is sent like a {@linkplain #send(Object) one-way message}, so the caller
	 * does not see its exceptions. By default, such an exception is rolled back, and then
	 * crashes the process unless it is stored. Methods that return a value remain calls.
	 * @return the new reference
	 */
	ProcessReference oneWay();

	/**
	 * Return a {@linkplain #durable(SendOptions) durable} reference whose messages are
	 * due immediately and have no idempotency key.
	 * @return the new reference
	 * @throws IllegalStateException if this reference has a timeout or a spec, or refers
	 * to a replica other than the active instance
	 */
	default ProcessReference durable() {
		return durable(SendOptions.durable());
	}

	/**
	 * Return a reference that sends
	 * {@linkplain MessagingOperations#send(String, Object, SendOptions) durable
	 * messages}, both from {@link #send(Object)} and from the {@code void} methods of its
	 * clients.
	 * <p>
	 * Sending normally blocks until the message is committed to the database. Inside a
	 * transaction, it does not wait, and the message is committed with that transaction.
	 * Likewise, in a handler of a process with {@code durable = STORE}, the message is
	 * committed later with the state of that process.
	 * <p>
	 * A durable message has no reply, so calls and client methods that return a value
	 * throw an {@link UnsupportedOperationException}. A durable reference cannot itself
	 * be sent to another node.
	 * @param options the options for every message. With an idempotency key, every
	 * message after the first is ignored as a duplicate
	 * @return the new reference
	 * @throws IllegalStateException if this reference has a timeout or a spec, or refers
	 * to a replica other than the active instance
	 */
	ProcessReference durable(SendOptions options);

}
