/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.HubEvent;
import io.processhub.HubNode;

/**
 * Description of an event that affected processes or a node.
 *
 * @param time when the event began
 * @param kind the kind of event
 * @param reason a human-readable description of the event and its cause
 * @param node the node that the processes run on after the event, or the node that the
 * event is about
 * @param from the node that the processes ran on before, or {@code null} if they did not
 * move
 * @param count the number of affected processes, or {@code null} for a node event and in
 * the history of a single process
 * @param processes the ids of up to ten affected processes, or {@code null} if
 * {@code count} is {@code null}
 * @since 0.1.0
 */
public record EventDescriptor(Instant time, HubEvent.Kind kind, String reason, String node, @Nullable String from,
		@Nullable Integer count, @Nullable List<String> processes) {

	private static final int MAX_PROCESSES = 10;

	/**
	 * Describe an event for the history of a hub.
	 */
	static EventDescriptor ofHub(HubEvent event) {
		List<String> processes = event.processes();
		return processes.isEmpty() ? of(event, null, null)
				: of(event, processes.size(), processes.subList(0, Math.min(processes.size(), MAX_PROCESSES)));
	}

	/**
	 * Describe an event for the history of a single process.
	 */
	static EventDescriptor ofProcess(HubEvent event) {
		return of(event, null, null);
	}

	private static EventDescriptor of(HubEvent event, @Nullable Integer count, @Nullable List<String> processes) {
		HubNode from = event.from();
		return new EventDescriptor(event.time(), event.kind(), reason(event), event.node().name(),
				(from != null) ? from.name() : null, count, processes);
	}

	private static String reason(HubEvent event) {
		HubNode former = event.from();
		boolean sameName = former != null && former.name().equals(event.node().name());
		String node = sameName ? event.node().toString() : event.node().name();
		String from = (former != null) ? (sameName ? former.toString() : former.name()) : "another node";
		return switch (event.kind()) {
			case NODE_JOINED -> "Node %s joined, and takes processes from then on".formatted(node);
			case NODE_LEFT -> "Node %s handed over its processes and left".formatted(node);
			case NODE_LOST -> "Node %s was lost: it was killed, hangs, or is cut off".formatted(node);
			case REBALANCED ->
				"Moved from %s to %s, because a node had joined or a rebalance was requested".formatted(from, node);
			case HANDED_OVER -> "Moved from %1$s to %2$s, because %1$s was leaving".formatted(from, node);
			case TAKEN_OVER -> "Taken over by %2$s, because %1$s was lost%3$s".formatted(from, node, lost(event));
			case RESTARTED -> "Restarted on %s, after a crash or a normal end".formatted(node);
			case FAILED -> "Given up on %s, after more crashes than allowed".formatted(node);
		};
	}

	private static String lost(HubEvent event) {
		if (event.withoutState() == 0) {
			return "";
		}
		int count = event.processes().size();
		return (count == 1) ? " with its state" : (count == event.withoutState()) ? " with their states"
				: " with the states of %d of them".formatted(event.withoutState());
	}

}
