/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.processhub.history.Fault.Block;
import io.processhub.history.Fault.NetworkFault;
import io.processhub.history.Fault.NodeFault;
import io.processhub.history.FaultSchedule.Step;

/**
 * The warning of a new node that it has replaced all members, and starts without their
 * {@code CLUSTER} state. The node cannot distinguish unresponsive members from a cluster
 * that was killed, so the replacement is correct if a fault has silenced every member.
 *
 * @param time when the members were replaced
 * @param members the node names of the replaced members
 */
record ClusterReplacement(Instant time, List<String> members) {

	/**
	 * The time in which a member must renew its heartbeat after a fault has ended.
	 */
	private static final Duration RECONNECT_TIME = Duration.ofSeconds(6);

	private static final Pattern WARNING = Pattern
		.compile("^(\\S+) +WARN .* has formed a new cluster .* the members \\[([^]]+)]");

	static Optional<ClusterReplacement> parse(String logLine) {
		Matcher matcher = WARNING.matcher(logLine);
		if (!matcher.find()) {
			return Optional.empty();
		}
		Instant time = OffsetDateTime.parse(matcher.group(1)).toInstant();
		return Optional.of(new ClusterReplacement(time, List.of(matcher.group(2).split(", "))));
	}

	/**
	 * Return whether each member had ended, was paused or was cut off from the database.
	 * @param start the start of the schedule
	 */
	boolean isExplainedBy(List<Step> schedule, Instant start) {
		List<Fault> faults = new ArrayList<>();
		for (Step step : schedule) {
			Instant due = start.plusSeconds(step.second());
			boolean permanent = step.fault().type() == FaultType.KILL || step.fault().type() == FaultType.RESTART;
			if (step.starts() && due.isBefore(this.time)) {
				faults.add(step.fault());
			}
			else if (!step.starts() && !permanent && due.plus(RECONNECT_TIME).isBefore(this.time)) {
				faults.remove(step.fault());
			}
		}
		return this.members.stream().allMatch((member) -> faults.stream().anyMatch((fault) -> silences(fault, member)));
	}

	private static boolean silences(Fault fault, String member) {
		if (fault instanceof NetworkFault network) {
			// An outage for all nodes at once is no reason to replace the members
			List<Block> toDatabase = network.blocks()
				.stream()
				.filter((block) -> block.to() == Fault.DATABASE_HOST)
				.toList();
			return toDatabase.size() == 1 && isOn(toDatabase.get(0).from(), member);
		}
		return fault instanceof NodeFault node && isOn(node.node(), member);
	}

	private static boolean isOn(int host, String member) {
		return member.startsWith(Fault.nameOf(host) + "-");
	}

}
