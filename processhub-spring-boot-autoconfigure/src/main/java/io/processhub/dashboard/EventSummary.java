/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.HubEvent;
import io.processhub.HubNode;

/**
 * A compact form of a {@link HubEvent} that holds the number of affected processes
 * instead of all their ids.
 *
 * @param time when the event began
 * @param kind the kind of event
 * @param node the node that the processes run on after the event, or the node that the
 * event is about
 * @param from the node that the processes ran on before, or {@code null} if they did not
 * move
 * @param count the number of affected processes
 * @param process the process id if exactly one process is affected, otherwise
 * {@code null}
 * @param withoutState the number of processes that were started without their previous
 * state
 */
record EventSummary(Instant time, HubEvent.Kind kind, HubNode node, @Nullable HubNode from, int count,
		@Nullable String process, int withoutState) {

	static EventSummary of(HubEvent event) {
		List<String> processes = event.processes();
		return new EventSummary(event.time(), event.kind(), event.node(), event.from(), processes.size(),
				(processes.size() == 1) ? processes.get(0) : null, event.withoutState());
	}

}
