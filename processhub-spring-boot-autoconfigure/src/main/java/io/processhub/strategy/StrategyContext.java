/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy;

import java.util.Optional;

import io.processhub.hook.HookOperations;

/**
 * Gives a custom strategy access to its properties and to the hub that it is created for.
 * Thread-safe.
 *
 * @since 0.1.0
 */
public interface StrategyContext {

	/**
	 * Return the id of the hub.
	 * @return the hub id
	 */
	String hubId();

	/**
	 * Bind the properties under {@code processhub.hubs.<hub-id>.<kind>.properties} to the
	 * given type, in the same way as for {@code @ConfigurationProperties}. The
	 * application fails to start if a value cannot be converted or is invalid, or if the
	 * type does not have one of the properties. An unknown environment variable or system
	 * property only causes a warning.
	 * @param <P> the properties type
	 * @param type a record, or a class that properties can be bound to
	 * @return the bound object, which has its default values if no properties are set
	 */
	<P> P bind(Class<P> type);

	/**
	 * Return this node's current view of the hub. Never blocks.
	 * @return the view, or empty before the hub has started and after it has stopped
	 */
	Optional<HubView> view();

	/**
	 * Return whether this node currently has a quorum. Never blocks.
	 * @return whether the hub is running and has a quorum
	 */
	boolean hasQuorum();

	/**
	 * Return the hooks of the hub. Handlers that are registered while the strategy is
	 * being created receive all events from the start of the hub.
	 * @return the hook operations
	 */
	HookOperations hooks();

}
