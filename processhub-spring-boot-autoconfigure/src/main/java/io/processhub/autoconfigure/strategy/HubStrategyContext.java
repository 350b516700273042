/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.strategy;

import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.processhub.context.ManagedHub;
import io.processhub.hook.HookOperations;
import io.processhub.strategy.HubView;
import io.processhub.strategy.StrategyContext;

/**
 * The {@link StrategyContext} that is passed to a custom strategy factory. A hub is
 * created after its strategies, so this context has no hub until
 * {@link #attach(ManagedHub)} is called.
 */
final class HubStrategyContext implements StrategyContext {

	private final String hubId;

	private final StrategyProperties properties;

	private final DeferredHooks hooks = new DeferredHooks();

	private boolean bound;

	private volatile @Nullable ManagedHub hub;

	HubStrategyContext(String hubId, StrategyProperties properties) {
		this.hubId = hubId;
		this.properties = properties;
	}

	void attach(ManagedHub hub) {
		this.hub = hub;
		this.hooks.attach(hub.template());
	}

	@Override
	public String hubId() {
		return this.hubId;
	}

	@Override
	public synchronized <P> P bind(Class<P> type) {
		this.bound = true;
		return this.properties.bind(type);
	}

	/**
	 * Return whether the strategy factory has read its properties with
	 * {@link #bind(Class)}. If it has not, any properties that are configured for the
	 * strategy are rejected.
	 */
	synchronized boolean isBound() {
		return this.bound;
	}

	@Override
	public Optional<HubView> view() {
		ManagedHub current = this.hub;
		return (current != null) ? current.view() : Optional.empty();
	}

	@Override
	public HookOperations hooks() {
		return this.hooks;
	}

	@Override
	public boolean hasQuorum() {
		ManagedHub current = this.hub;
		return current != null && current.view().isPresent() && !current.template().isPartitioned();
	}

}
