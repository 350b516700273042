/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

/**
 * The details of an event, as passed to hook handlers.
 *
 * @since 0.1.0
 */
public sealed interface HookPayload permits ChildDataAlter, ChildrenMigrated, CoordinatorShutdown, ForwardedMigration,
		LockStateUpdated, PostChildrenStart, PostClusterJoin, PostClusterLeave, PostNodesRedistribution,
		PreChildrenRedistribution, PreChildrenStart, PreClusterJoin, PreClusterLeave, PreNodesRedistribution,
		ProcessRestarted, ProcessStartups, RegistryInserted, RegistryRemoved {

	/**
	 * Return the id of the hub in which the event occurred.
	 * @return the hub id
	 */
	String hub();

	/**
	 * Return the key that identifies the kind of event.
	 * @return the hook key
	 */
	default HookKey key() {
		return HookKey.of(getClass());
	}

}
