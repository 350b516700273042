/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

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
	private static final Duration RECONNECT_TIME = Duration.ofSeconds(5);

	/**
	 * The 12 seconds that a new node waits, less the time in which a healthy minority of
	 * the members sends no heartbeat.
	 */
	private static final int SILENT_SECONDS = 8;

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
	 * Return whether each member had ended, was paused or was cut off from the database
	 * for the whole time before the replacement.
	 * @param start the start of the schedule
	 * @param alive the names of the nodes that have not ended
	 */
	boolean isExplainedBy(List<Step> schedule, Instant start, Collection<String> alive) {
		return IntStream.rangeClosed(0, SILENT_SECONDS)
			.mapToObj((seconds) -> faultsAt(this.time.minusSeconds(seconds), schedule, start))
			.allMatch((faults) -> this.members.stream()
				.allMatch((member) -> faults.stream().anyMatch((fault) -> silences(fault, member, alive))));
	}

	/**
	 * Return whether this replacement explains a violation of a {@code CLUSTER} process.
	 * The state of the replaced members is lost, and they keep replying from that state
	 * until they reach the database again.
	 * @param start the start of the schedule
	 */
	boolean explains(Violation violation, List<Step> schedule, Instant start) {
		Operation read = violation.operation();
		if (violation.kind() != Violation.Kind.STALE || read == null) {
			return violation.kind() == Violation.Kind.LOST;
		}
		Instant sent = read.sentAt();
		List<Fault> faults = faultsAt(sent, schedule, start);
		return sent.isAfter(this.time) && this.members.stream()
			.filter((member) -> read.text().contains(" on " + member + " "))
			.anyMatch((member) -> faults.stream().anyMatch((fault) -> cutsOffFromDatabase(fault, member)));
	}

	private static List<Fault> faultsAt(Instant time, List<Step> schedule, Instant start) {
		List<Fault> faults = new ArrayList<>();
		for (Step step : schedule) {
			Instant due = start.plusSeconds(step.second());
			if (step.starts() && due.isBefore(time)) {
				faults.add(step.fault());
			}
			else if (!step.starts() && !endsNode(step.fault()) && due.plus(RECONNECT_TIME).isBefore(time)) {
				faults.remove(step.fault());
			}
		}
		return faults;
	}

	private static boolean cutsOffFromDatabase(Fault fault, String member) {
		if (fault instanceof NetworkFault network) {
			return network.blocks()
				.stream()
				.anyMatch((block) -> block.to() == Fault.DATABASE_HOST && isOn(block.from(), member));
		}
		return fault.type() == FaultType.DATABASE_CRASH || fault.type() == FaultType.SYNC_PROMOTION;
	}

	private static boolean silences(Fault fault, String member, Collection<String> alive) {
		if (endsNode(fault) && alive.contains(member)) {
			return false;
		}
		return cutsOffFromDatabase(fault, member) || (fault instanceof NodeFault node && isOn(node.node(), member));
	}

	private static boolean endsNode(Fault fault) {
		return fault.type() == FaultType.KILL || fault.type() == FaultType.RESTART;
	}

	private static boolean isOn(int host, String member) {
		return member.startsWith(Fault.nameOf(host) + "-");
	}

}
