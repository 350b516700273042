/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.arena;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.stereotype.Component;

import io.processhub.annotation.ProcessHubHook;
import io.processhub.hook.HookKey;
import io.processhub.hook.PostClusterLeave;

/**
 * Logs the nodes that leave one hub.
 */
@Component
class NodeLog {

	private static final Log logger = LogFactory.getLog(NodeLog.class);

	@ProcessHubHook(value = HookKey.POST_CLUSTER_LEAVE, hub = "games", id = "node-log", priority = 10)
	void nodeLeft(PostClusterLeave event) {
		logger.warn("Node %s has left the hub %s".formatted(event.node().name(), event.hub()));
	}

}
