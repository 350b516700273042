/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.proxy.MapProxyImpl;

/**
 * Runs tasks after a fixed delay on the scheduler of a member, which discards them once
 * the member has shut down.
 */
record MemberTimer(IMap<?, ?> map, long millis) implements Executor {

	@Override
	public void execute(Runnable task) {
		try {
			((MapProxyImpl<?, ?>) this.map).getNodeEngine()
				.getExecutionService()
				.schedule(task, this.millis, TimeUnit.MILLISECONDS);
		}
		catch (HazelcastInstanceNotActiveException | RejectedExecutionException ex) {
			// The operations that the task would check fail by themselves
		}
	}

}
