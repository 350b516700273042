/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.CallTimeoutException;
import io.processhub.MailboxFullException;
import io.processhub.NonTransientProcessException;
import io.processhub.ProcessHubException;
import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.ProcessUnavailableException;
import io.processhub.cluster.ProtocolVersion;
import io.processhub.directory.Labels;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.placement.UnreadableStates;
import io.processhub.engine.replication.UnreachableStates;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.supervisor.CallOrigin;

/**
 * Creates the exceptions for messages that cannot be delivered.
 */
public final class DeliveryErrors {

	private final HubContext context;

	private final Registry registry;

	private final Nodes nodes;

	private final UnreadableStates unreadable;

	private final UnreachableStates unreachable;

	public DeliveryErrors(HubContext context, Registry registry, Nodes nodes, UnreadableStates unreadable,
			UnreachableStates unreachable) {
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.unreadable = unreadable;
		this.unreachable = unreachable;
	}

	public ProcessHubException timedOut(String id) {
		return timedOut(id, null);
	}

	/**
	 * Return the exception for a message that has timed out. If the process is known to
	 * be waiting for a node or for its state, the exception names that cause.
	 * @param creation the spec with which the message starts a missing process, or
	 * {@code null} if only an on-demand type can start it
	 */
	ProcessHubException timedOut(String id, @Nullable ProcessSpec creation) {
		ProcessRecord record = this.registry.get(id);
		Cluster cluster = this.nodes.cluster();
		ProcessSpec started = (creation != null) ? creation : this.context.onDemand(id);
		List<String> labels = (record != null) ? cluster.labels(record.spec())
				: (started != null) ? cluster.topology().labels(started.type(), started.labels()) : List.of();
		boolean waiting = record != null && cluster.isWaiting(record);
		if ((waiting || record == null) && cluster.lacks(labels)) {
			return new ProcessUnavailableException(this.context.hubId(), id,
					"Process '%s' in hub '%s' waits for %s. %s".formatted(id, this.context.hubId(),
							Labels.describe(labels),
							cluster.describeInactive(List.of(), labels).orElse("Start such a node")));
		}
		if (record != null && waiting) {
			return new ProcessUnavailableException(this.context.hubId(), id,
					"Process '%s' in hub '%s' waits for node %s%s".formatted(id, this.context.hubId(),
							cluster.describeRequiredNode(record.spec()),
							cluster.describeInactive(record.spec().nodes(), labels)
								.map(". "::concat)
								.orElse(", which is not in the cluster. Start that node")));
		}
		String unreachable = this.unreachable.whyWaiting(id);
		if (unreachable != null) {
			return new ProcessUnavailableException(this.context.hubId(), id,
					"Process '%s' in hub '%s' waits because %s".formatted(id, this.context.hubId(), unreachable));
		}
		return new CallTimeoutException(this.context.hubId(), id,
				"Process '%s' in hub '%s' did not answer in time".formatted(id, this.context.hubId()));
	}

	/**
	 * Add the likely cause to the timeout of a call that a handler has made. This covers
	 * the waits that deadlock detection cannot see, such as those for
	 * {@code CompletableFuture.allOf} or a latch.
	 * @return the given failure if there is no sign of a deadlock
	 */
	static ProcessHubException withDeadlockHint(ProcessHubException failure, CallOrigin origin) {
		String blocked = (failure instanceof CallTimeoutException) ? origin.blockedProcess() : null;
		if (blocked == null || String.valueOf(failure.getMessage()).contains("needs the process itself")) {
			return failure;
		}
		return new CallTimeoutException(failure.getHub(), failure.getProcessId(),
				("%s. This may be a deadlock: process '%s' made the call in a handler that is still running, and a "
						+ "call from a handler is queued behind that handler. If the reply needs the process itself, "
						+ "do not wait for it in the handler, or use 'send' instead")
					.formatted(failure.getMessage(), blocked),
				failure.getCause());
	}

	public ProcessHubException incompatibleProtocol(String id, String nodeId) {
		return new ProcessUnavailableException(this.context.hubId(), id,
				ProtocolVersion.describeMismatch("Node %s, which has the process '%s' of hub '%s',"
					.formatted(this.nodes.node(nodeId), id, this.context.hubId())));
	}

	ProcessHubException permanentlyFailed(ProcessRecord record) {
		return new NonTransientProcessException(this.context.hubId(), record.process(),
				"Process '%s' in hub '%s' permanently failed after %d restarts. Start it again"
					.formatted(record.process(), this.context.hubId(), record.restarts()),
				null);
	}

	/**
	 * Return the exception for a process that is assigned to this node but is not
	 * running.
	 * @return the exception, or {@code null} if the process is expected to run soon
	 */
	@Nullable ProcessHubException notRunningError(ProcessRecord record) {
		if (record.state() == ProcessState.FAILED) {
			return permanentlyFailed(record);
		}
		String reason = this.unreadable.whyWaiting(record.process());
		return (reason != null) ? new ProcessUnavailableException(this.context.hubId(), record.process(),
				"Process '%s' in hub '%s' waits for a node that can read its state: %s".formatted(record.process(),
						this.context.hubId(), reason))
				: null;
	}

	ProcessHubException mailboxFull(RoutedMessage message) {
		return rejection(message,
				"The mailbox of process '%s' in hub '%s' is full: it gets messages faster than it handles them"
					.formatted(message.processId(), this.context.hubId()));
	}

	ProcessHubException noMemory(RoutedMessage message) {
		return rejection(message,
				("Node %s has no memory left for messages to process '%s' in hub '%s'. Send fewer or smaller messages, "
						+ "or raise 'processhub.messages.memory-limit'")
					.formatted(this.context.node().name(), message.processId(), this.context.hubId()));
	}

	private ProcessHubException rejection(RoutedMessage message, String text) {
		// Do not use MailboxFullException for a redelivered call. That exception
		// guarantees that no instance has handled the call, but the first delivery may
		// have been handled
		return message.isRetried() ? new ProcessUnavailableException(this.context.hubId(), message.processId(), text)
				: new MailboxFullException(this.context.hubId(), message.processId(), text);
	}

}
