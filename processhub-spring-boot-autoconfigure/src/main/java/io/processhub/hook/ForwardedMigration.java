/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

import java.util.List;

import io.processhub.HubNode;

/**
 * Published when this node was asked to start processes that, according to its view of
 * the hub, belong on another node, and has forwarded the request.
 *
 * @param hub the id of the hub
 * @param node the node that the request was forwarded to
 * @param processIds the process ids
 * @since 0.1.0
 */
public record ForwardedMigration(String hub, HubNode node, List<String> processIds) implements HookPayload {

	public ForwardedMigration {
		processIds = List.copyOf(processIds);
	}

}
