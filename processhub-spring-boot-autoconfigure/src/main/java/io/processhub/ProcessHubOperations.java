/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.util.Map;

/**
 * All operations of a hub. A hub runs processes (actors with an id, a mailbox and state)
 * on the nodes of a cluster. Implementations are thread-safe.
 * <p>
 * This interface combines five narrower interfaces. A class that needs only one of them
 * can inject that interface instead, with the same qualifier:
 * <ul>
 * <li>{@link MessagingOperations} calls processes and sends messages to them.</li>
 * <li>{@link LifecycleOperations} starts and stops processes.</li>
 * <li>{@link QueryOperations} finds processes in the registry.</li>
 * <li>{@link StoreOperations} inspects stored processes and durable messages.</li>
 * <li>{@link ClusterOperations} lists and drains nodes, and moves processes.</li>
 * </ul>
 *
 * @since 0.1.0
 */
public interface ProcessHubOperations
		extends MessagingOperations, LifecycleOperations, QueryOperations, StoreOperations, ClusterOperations {

	/**
	 * Return the id of the hub.
	 * @return the hub id
	 */
	String hubId();

	/**
	 * Return a proxy whose methods are messages to a process. A {@code void} method sends
	 * a one-way message, a method that returns a
	 * {@link java.util.concurrent.CompletionStage} or a
	 * {@link java.util.concurrent.CompletableFuture} makes an asynchronous call, and any
	 * other method blocks until the reply arrives.
	 * <p>
	 * If the process class implements the interface, the method is invoked on the
	 * process. Otherwise the method must have one parameter, which is sent as the
	 * message.
	 * @param <T> the type of the interface
	 * @param type the interface
	 * @param id the process id
	 * @return the proxy
	 * @deprecated in favor of {@code reference(id).oneWay().as(type)}, see
	 * {@link ProcessReference#oneWay()}. The replacement rethrows an exception from the
	 * process as it is, whereas this proxy wraps it in a {@link ProcessCallException}
	 */
	@Deprecated(since = "0.1.0")
	<T> T proxy(Class<T> type, String id);

	/**
	 * Return all processes in the local registry.
	 * @return a snapshot of the processes by id
	 * @deprecated in favor of {@link #processes()}, or {@link #lookup(String)} for a
	 * single process
	 */
	@Deprecated(since = "0.1.0")
	Map<String, ProcessInfo> dump();

}
