/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.InstantSource;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.cluster.MemberListStore;
import io.processhub.engine.database.StoreTime;
import io.processhub.store.MessagePolicy;
import io.processhub.store.ProcessStore;
import io.processhub.supervisor.CommitFaults;
import io.processhub.time.HubScheduler;

/**
 * The store for processes that survive a full cluster restart, with its settings.
 *
 * @param store the process store
 * @param executor runs the calls to the store, which may block
 * @param messages the policy for durable messages, or {@code null} if they are not
 * available
 * @param tasks provides a thread for each running task
 * @param faults the faults that a test has switched on
 * @param memberLists the member lists, or {@code null} if no hub uses one
 */
public record HubEngineStore(ProcessStore store, Executor executor, @Nullable MessagePolicy messages, Executor tasks,
		CommitFaults faults, @Nullable MemberListStore memberLists) {

	/**
	 * Create a store without member lists.
	 */
	public HubEngineStore(ProcessStore store, Executor executor, @Nullable MessagePolicy messages, Executor tasks,
			CommitFaults faults) {
		this(store, executor, messages, tasks, faults, null);
	}

	/**
	 * Create a store whose executor also runs the tasks.
	 */
	public HubEngineStore(ProcessStore store, Executor executor, @Nullable MessagePolicy messages) {
		this(store, executor, messages, executor, CommitFaults.NONE);
	}

	/**
	 * Return the scheduler that follows the clock of the store, or {@code null} if the
	 * hub uses its local clock.
	 */
	static @Nullable StoreTime time(@Nullable HubEngineStore store, HubScheduler local, String hubId) {
		InstantSource clock = (store != null && !local.isManual()) ? store.store().clock() : null;
		return (store != null && clock != null) ? new StoreTime(local, hubId, clock, store.executor()) : null;
	}

	static MemberListStore requireMemberLists(@Nullable HubEngineStore store) {
		MemberListStore lists = (store != null) ? store.memberLists() : null;
		Assert.state(lists != null,
				"The strategy 'store-quorum' needs a database: add a DataSource, and leave 'processhub.store.type' unset");
		return lists;
	}

}
