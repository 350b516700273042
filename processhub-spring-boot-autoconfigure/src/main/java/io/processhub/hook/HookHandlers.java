/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongSupplier;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;

/**
 * The hook handlers of one hub on this node, in calling order. Thread-safe.
 *
 * @since 0.1.0
 */
public class HookHandlers implements HookOperations {

	private static final Log logger = EscapingLog.of(HookDispatcher.class);

	private static final Registered[] NONE = {};

	private final String hub;

	private final LongSupplier nanoTime;

	private final AtomicReferenceArray<Registered[]> handlers = new AtomicReferenceArray<>(HookKey.values().length);

	HookHandlers(String hub, LongSupplier nanoTime) {
		this.hub = hub;
		this.nanoTime = nanoTime;
		for (int i = 0; i < this.handlers.length(); i++) {
			this.handlers.set(i, NONE);
		}
	}

	final Registered[] registered(HookKey key) {
		return this.handlers.get(key.ordinal());
	}

	@Override
	public <P extends HookPayload> void registerHook(Class<P> payloadType, String handlerId, int priority,
			HookHandler<? super P> handler) {
		Assert.notNull(payloadType, "'payloadType' must not be null");
		Assert.notNull(handler, "'handler' must not be null");
		HookKey key = HookKey.of(payloadType);
		Assert.isTrue(key != HookKey.CHILD_DATA_ALTER, "A handler for ChildDataAlter must be a ChildDataAlterer");
		register(key, handlerId, priority, (payload) -> {
			handler.handle(payloadType.cast(payload));
			return payload;
		});
	}

	@Override
	public void registerHook(String handlerId, int priority, ChildDataAlterer alterer) {
		Assert.notNull(alterer, "'alterer' must not be null");
		register(HookKey.CHILD_DATA_ALTER, handlerId, priority, (payload) -> alter(alterer, (ChildDataAlter) payload));
	}

	private static ChildDataAlter alter(ChildDataAlterer alterer, ChildDataAlter data) throws Exception {
		ChildDataAlter altered = alterer.alter(data);
		if (altered == null || !altered.spec().id().equals(data.spec().id()) || !altered.hub().equals(data.hub())) {
			throw new IllegalStateException(
					"The alterer returned a process other than '%s'".formatted(data.spec().id()));
		}
		return altered;
	}

	private void register(HookKey key, String handlerId, int priority, Call call) {
		Assert.hasText(handlerId, "'handlerId' must not be empty");
		Registered handler = new Registered(key, handlerId, priority, call,
				new RateLimitedLog(logger, this.nanoTime, 1));
		this.handlers.updateAndGet(key.ordinal(), (current) -> {
			List<Registered> changed = new ArrayList<>(Arrays.asList(current));
			Assert.isTrue(changed.stream().noneMatch((other) -> other.id.equals(handler.id)),
					() -> "Hub '%s' already has a handler '%s' for %s".formatted(this.hub, handler.id, key));
			changed.add(handler);
			// The sort is stable, so handlers of equal priority stay in registration
			// order
			changed.sort(Comparator.comparingInt((each) -> each.priority));
			return changed.toArray(NONE);
		});
	}

	@Override
	public boolean cancelHook(HookKey key, String handlerId) {
		Assert.notNull(key, "'key' must not be null");
		Registered[] before = this.handlers.getAndUpdate(key.ordinal(),
				(current) -> Arrays.stream(current)
					.filter((handler) -> !handler.id.equals(handlerId))
					.toArray(Registered[]::new));
		return Arrays.stream(before).anyMatch((handler) -> handler.id.equals(handlerId));
	}

	/**
	 * Take a snapshot of the current registrations.
	 * @return an action that restores these registrations and drops any that were added
	 * since
	 */
	public Runnable remember() {
		List<Registered[]> remembered = new ArrayList<>();
		for (int i = 0; i < this.handlers.length(); i++) {
			remembered.add(this.handlers.get(i));
		}
		return () -> {
			for (int i = 0; i < this.handlers.length(); i++) {
				this.handlers.set(i, remembered.get(i));
			}
		};
	}

	/**
	 * Adapts both handlers and alterers to one signature. A call returns the payload to
	 * pass to the next handler or alterer.
	 */
	@FunctionalInterface
	interface Call {

		@Nullable HookPayload on(HookPayload payload) throws Exception;

	}

	/**
	 * A registered handler.
	 */
	static final class Registered {

		final HookKey key;

		final String id;

		final int priority;

		final Call call;

		/**
		 * Logs the failures and timeouts of this handler.
		 */
		final RateLimitedLog warnings;

		/**
		 * The number of calls that have timed out and are still running.
		 */
		final AtomicInteger overdueCalls = new AtomicInteger();

		private Registered(HookKey key, String id, int priority, Call call, RateLimitedLog warnings) {
			this.key = key;
			this.id = id;
			this.priority = priority;
			this.call = call;
			this.warnings = warnings;
		}

	}

}
