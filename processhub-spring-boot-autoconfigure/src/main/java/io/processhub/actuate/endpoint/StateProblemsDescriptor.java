/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.processhub.ProcessHubOperations;
import io.processhub.StateProblems;

/**
 * Description of the processes on this node whose state cannot be handed over to another
 * node.
 *
 * @param node the name of the node, or {@code null} if the hub is not running on it
 * @param unserializable the number of processes whose state cannot be serialized
 * @param unreadable the number of processes whose state a node has failed to restore
 * @param reasons the reasons for a sample of these processes, by process id
 * @since 0.1.0
 */
public record StateProblemsDescriptor(@Nullable String node, int unserializable, int unreadable,
		Map<String, String> reasons) implements OperationResponseBody {

	static StateProblemsDescriptor of(ProcessHubOperations hub) {
		StateProblems problems = hub.stateProblems();
		return new StateProblemsDescriptor(HubSummary.of(hub).node(), problems.unserializable(), problems.unreadable(),
				problems.reasons());
	}

}
