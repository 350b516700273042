/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.strategy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.hook.ChildDataAlterer;
import io.processhub.hook.HookHandler;
import io.processhub.hook.HookKey;
import io.processhub.hook.HookOperations;
import io.processhub.hook.HookPayload;

/**
 * {@link HookOperations} for a hub that has not been created yet. Registrations are
 * buffered until the hub is attached.
 */
final class DeferredHooks implements HookOperations {

	private final List<Deferred> deferred = new ArrayList<>();

	private @Nullable HookOperations hooks;

	/**
	 * Apply the buffered registrations to the newly created hub, and delegate all later
	 * calls to that hub.
	 */
	synchronized void attach(HookOperations hubHooks) {
		this.hooks = hubHooks;
		this.deferred.forEach((each) -> each.registration().accept(hubHooks));
		this.deferred.clear();
	}

	@Override
	public <P extends HookPayload> void registerHook(Class<P> payloadType, String handlerId, int priority,
			HookHandler<? super P> handler) {
		register(HookKey.of(payloadType), handlerId,
				(hubHooks) -> hubHooks.registerHook(payloadType, handlerId, priority, handler));
	}

	@Override
	public void registerHook(String handlerId, int priority, ChildDataAlterer alterer) {
		register(HookKey.CHILD_DATA_ALTER, handlerId,
				(hubHooks) -> hubHooks.registerHook(handlerId, priority, alterer));
	}

	private synchronized void register(HookKey key, String handlerId, Consumer<HookOperations> registration) {
		if (this.hooks != null) {
			registration.accept(this.hooks);
		}
		else {
			this.deferred.add(new Deferred(key, handlerId, registration));
		}
	}

	@Override
	public synchronized boolean cancelHook(HookKey key, String handlerId) {
		return (this.hooks != null) ? this.hooks.cancelHook(key, handlerId)
				: this.deferred.removeIf((each) -> each.key() == key && each.handlerId().equals(handlerId));
	}

	/**
	 * A buffered registration.
	 *
	 * @param key the hook key
	 * @param handlerId the id of the handler
	 * @param registration the callback that performs the registration on the hub
	 */
	private record Deferred(HookKey key, String handlerId, Consumer<HookOperations> registration) {

	}

}
