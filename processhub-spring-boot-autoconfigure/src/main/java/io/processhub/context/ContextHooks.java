/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.ArrayList;
import java.util.List;

import org.springframework.context.ApplicationContext;

import io.processhub.hook.ChildDataAlterer;
import io.processhub.hook.HookHandler;
import io.processhub.hook.HookKey;
import io.processhub.hook.HookOperations;
import io.processhub.hook.HookPayload;

/**
 * Registers hook handlers on behalf of one application context. A child context that uses
 * the hubs of its parent needs two extra steps. Its context id is appended to the handler
 * ids, because the parent may define beans with the same names. Its handlers are also
 * cancelled when it closes, because the hubs outlive it.
 */
final class ContextHooks {

	private final ApplicationContext context;

	private final ManagedProcessHubs hubs;

	private final boolean inherited;

	private final List<Runnable> cancellations = new ArrayList<>();

	ContextHooks(ApplicationContext context, ManagedProcessHubs hubs) {
		this.context = context;
		this.hubs = hubs;
		this.inherited = context.getBeanNamesForType(ManagedProcessHubs.class, false, false).length == 0;
	}

	boolean areInherited() {
		return this.inherited;
	}

	HookOperations of(String hub) {
		HookOperations hooks = this.hubs.get(hub);
		return this.inherited ? new Inherited(hooks) : hooks;
	}

	/**
	 * Cancel the handlers that were registered with the hubs of a parent context, which
	 * outlive this context.
	 */
	void cancel() {
		this.cancellations.forEach(Runnable::run);
	}

	private final class Inherited implements HookOperations {

		private final HookOperations hooks;

		private Inherited(HookOperations hooks) {
			this.hooks = hooks;
		}

		@Override
		public <P extends HookPayload> void registerHook(Class<P> payloadType, String handlerId, int priority,
				HookHandler<? super P> handler) {
			this.hooks.registerHook(payloadType, unique(handlerId), priority, handler);
			registered(HookKey.of(payloadType), handlerId);
		}

		@Override
		public void registerHook(String handlerId, int priority, ChildDataAlterer alterer) {
			this.hooks.registerHook(unique(handlerId), priority, alterer);
			registered(HookKey.CHILD_DATA_ALTER, handlerId);
		}

		@Override
		public boolean cancelHook(HookKey key, String handlerId) {
			return this.hooks.cancelHook(key, unique(handlerId));
		}

		private void registered(HookKey key, String handlerId) {
			ContextHooks.this.cancellations.add(() -> cancelHook(key, handlerId));
		}

		private String unique(String handlerId) {
			return handlerId + "@" + ContextHooks.this.context.getId();
		}

	}

}
