/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

/**
 * Callback for events in a hub. Can be declared as a bean, which every hub of the
 * application then calls, or registered with one hub at run time.
 * <p>
 * A handler is called on a worker thread, and never concurrently for two events of the
 * same hub. If it takes longer than one second, the hub stops waiting for it and skips it
 * until that call has returned. An exception is logged and counted, and affects neither
 * the hub nor other handlers.
 *
 * @param <P> the payload type of the {@link HookKey} to handle
 * @since 0.1.0
 */
@FunctionalInterface
public interface HookHandler<P extends HookPayload> {

	/**
	 * The default priority of a handler.
	 */
	int DEFAULT_PRIORITY = 0;

	/**
	 * The priority of the library's built-in handlers.
	 */
	int BUILT_IN_PRIORITY = 100;

	/**
	 * Handle an event.
	 * @param payload the details of the event
	 * @throws Exception if the handler fails
	 */
	void handle(P payload) throws Exception;

	/**
	 * Return the priority of this handler if it is declared as a bean. Among the handlers
	 * of a key, those with lower values are called first.
	 * @return the priority
	 */
	default int priority() {
		return DEFAULT_PRIORITY;
	}

}
