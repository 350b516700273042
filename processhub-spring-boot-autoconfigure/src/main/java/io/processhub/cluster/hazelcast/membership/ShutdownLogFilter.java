/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.membership;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.spi.exception.RetryableHazelcastException;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the warnings with which one Hazelcast member reports the loss of another
 * that has announced a graceful shutdown. A log level cannot replace this filter, because
 * the same loggers report a crash with the same messages.
 */
public final class ShutdownLogFilter {

	/**
	 * Match the warnings about a request or a response that was in flight when its sender
	 * or its receiver left. Hazelcast ignores such a message. Each pattern captures the
	 * address of the other member.
	 */
	private static final List<Pattern> LATE_MESSAGES = Stream
		.of("No Invocation found for .* sent from %s", "Cannot send response: .*? to %s", "Received .* => Sender: %s!",
				" from %s\\. Ignoring incoming state!", "Ignoring shutdown request from %s because it is not a member",
				"Received shutdown (?:request|response) from %s but .* master",
				" on completed future\\. .*MemberLeftException: Member %s",
				", caller: %s, partitionId: -1, operation: com\\.hazelcast\\.internal\\.partition\\.")
		.map((warning) -> Pattern.compile(warning.formatted("(\\[\\S+]:\\d+)")))
		.toList();

	private static final int MAX_SHUTDOWNS = 256;

	private final List<Shutdown> shutdowns = new CopyOnWriteArrayList<>();

	private volatile boolean shuttingDown;

	void expectLocalShutdown() {
		this.shuttingDown = true;
	}

	synchronized void expectShutdown(Cluster cluster, String uuid, Address address) {
		if (this.shutdowns.size() == MAX_SHUTDOWNS) {
			this.shutdowns.remove(0);
		}
		List<Member> members = List.copyOf(cluster.getMembers());
		boolean changesMaster = members.size() > 1 && members.get(0).getAddress().equals(address);
		this.shutdowns.add(new Shutdown(cluster, uuid, address, changesMaster ? members.get(1) : null));
	}

	public boolean isExpected(String warning, @Nullable Throwable cause) {
		if (cause instanceof RetryableHazelcastException && warning.contains(".LocalEventDispatcher@")) {
			// This member has shut down before it could dispatch an event to its own
			// listeners
			return String.valueOf(cause.getMessage()).endsWith(" is not active!");
		}
		if (warning.contains("Future.complete(Object) on completed future.")
				&& warning.contains("HazelcastInstanceNotActiveException")) {
			// The shutdown of this member has failed an invocation that had just received
			// its response
			return this.shuttingDown;
		}
		if (warning.endsWith(" is not migrating")) {
			// The shutdown of this member has reset the flag that its last migration was
			// about to clear
			return this.shuttingDown;
		}
		String peer = peerOfLateMessage(warning);
		if (this.shuttingDown && (peer != null || warning.contains(" closed. Reason: "))) {
			return true;
		}
		return this.shutdowns.stream().anyMatch((shutdown) -> isCausedBy(shutdown, warning, peer));
	}

	private boolean isCausedBy(Shutdown shutdown, String warning, @Nullable String peer) {
		if (warning.contains("Removing connection to endpoint " + shutdown.address() + " ")
				|| shutdown.address().toString().equals(peer)) {
			// These warnings have only the address, which a restarted node may have
			// reused
			return shutdown.cluster()
				.getMembers()
				.stream()
				.filter((member) -> member.getAddress().equals(shutdown.address()))
				.allMatch(shutdown::isOf);
		}
		if (warning.contains("Mastership of ") && warning.contains(" is accepted.")) {
			// The previous master is still the first in the member list
			return shutdown.cluster().getMembers().stream().limit(1).anyMatch(shutdown::isOf);
		}
		if (warning.endsWith(" not the master known by migration system.")) {
			// The first request of the new master has overtaken its member list, and the
			// new master retries that request
			Member nextMaster = shutdown.nextMaster();
			return nextMaster != null && warning.contains(nextMaster.getAddress() + " requested ")
					&& shutdown.cluster().getMembers().contains(nextMaster);
		}
		if (warning.contains("Received suspected members: [Member " + shutdown.address() + " - " + shutdown.uuid())) {
			// A heartbeat has reported the departure before the master noticed it. A
			// comma precedes any further suspect
			return !warning.contains(", Member ");
		}
		if (warning.endsWith(" is suspected to be dead for reason: No connection")) {
			return warning.contains(shutdown.uuid());
		}
		return warning.contains("remoteUuid=" + shutdown.uuid()) && warning.contains(" closed. Reason: ");
	}

	/**
	 * Return the address of the other member if a warning reports a late message.
	 */
	private static @Nullable String peerOfLateMessage(String warning) {
		return LATE_MESSAGES.stream()
			.map((pattern) -> pattern.matcher(warning))
			.filter(Matcher::find)
			.map((matcher) -> matcher.group(1))
			.findFirst()
			.orElse(null);
	}

	private record Shutdown(Cluster cluster, String uuid, Address address, @Nullable Member nextMaster) {

		boolean isOf(Member member) {
			return this.uuid.equals(member.getUuid().toString());
		}

	}

}
