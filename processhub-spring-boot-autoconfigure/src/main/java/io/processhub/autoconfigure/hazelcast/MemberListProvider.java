/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.hazelcast;

import io.processhub.cluster.MemberListStore;
import io.processhub.context.HubConfigurationException;

/**
 * Provides the member lists on demand, so that their table is needed only if the strategy
 * of a hub uses a member list.
 */
@FunctionalInterface
public interface MemberListProvider {

	/**
	 * Return the store for the member list of a hub. Called at startup.
	 * @throws HubConfigurationException if the store cannot be used
	 */
	MemberListStore memberLists(String hub);

}
