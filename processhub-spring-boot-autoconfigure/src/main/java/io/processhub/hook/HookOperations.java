/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

/**
 * Operations to register and remove the hook handlers of one hub at run time.
 * Thread-safe.
 *
 * @since 0.1.0
 */
public interface HookOperations {

	/**
	 * Register a handler for an event of the hub on this node.
	 * @param <P> the type of the payload
	 * @param payloadType the payload type of the {@link HookKey} to handle
	 * @param handlerId the id of the handler, unique among the handlers of that key
	 * @param priority the priority; handlers with lower values are called first
	 * @param handler the handler
	 * @throws IllegalArgumentException if the key already has a handler with this id, or
	 * if the payload type is {@link ChildDataAlter}, which requires a
	 * {@link ChildDataAlterer}
	 */
	<P extends HookPayload> void registerHook(Class<P> payloadType, String handlerId, int priority,
			HookHandler<? super P> handler);

	/**
	 * Register a handler with the default priority.
	 * @param <P> the type of the payload
	 * @param payloadType the payload type of the {@link HookKey} to handle
	 * @param handlerId the id of the handler, unique among the handlers of that key
	 * @param handler the handler
	 * @throws IllegalArgumentException if the key already has a handler with this id
	 */
	default <P extends HookPayload> void registerHook(Class<P> payloadType, String handlerId,
			HookHandler<? super P> handler) {
		registerHook(payloadType, handlerId, HookHandler.DEFAULT_PRIORITY, handler);
	}

	/**
	 * Register an alterer for the processes that are started on this node from now on.
	 * @param handlerId the id of the alterer, unique among the alterers
	 * @param priority the priority; alterers with lower values are called first
	 * @param alterer the alterer
	 * @throws IllegalArgumentException if an alterer with this id is already registered
	 */
	void registerHook(String handlerId, int priority, ChildDataAlterer alterer);

	/**
	 * Remove a handler. Does not wait for a call of the handler that is in progress.
	 * @param key the key that the handler is registered under
	 * @param handlerId the id of the handler
	 * @return whether the handler was registered
	 */
	boolean cancelHook(HookKey key, String handlerId);

}
