/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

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

}
