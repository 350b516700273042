/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.proxy.MapProxyImpl;

/**
 * Runs tasks after a fixed delay on the scheduler of a member, which discards them once
 * the member has shut down.
 */
record MemberTimer(IMap<?, ?> map, long millis) implements Executor {

	@Override
	public void execute(Runnable task) {
		((MapProxyImpl<?, ?>) this.map).getNodeEngine()
			.getExecutionService()
			.schedule(task, this.millis, TimeUnit.MILLISECONDS);
	}

}
