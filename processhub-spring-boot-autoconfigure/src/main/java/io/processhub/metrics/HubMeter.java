/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.metrics;

import io.micrometer.common.docs.KeyName;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.docs.MeterDocumentation;
import org.jspecify.annotations.Nullable;

/**
 * The meters of a hub, except for those of its tasks. Each node reports its own values.
 *
 * @since 0.1.0
 */
public enum HubMeter implements MeterDocumentation, DescribedMeter {

	/**
	 * The process instances on this node.
	 */
	PROCESSES("processhub.processes", Meter.Type.GAUGE, null, "Instances of processes on this node", HubTag.TYPE,
			HubTag.ROLE, HubTag.STATE),

	/**
	 * The number of processes in the registry, which is this node's in-memory copy of the
	 * cluster-wide process directory.
	 */
	REGISTRY_PROCESSES("processhub.registry.processes", Meter.Type.GAUGE, null,
			"Processes in the registry of this node, wherever they run. Normally the same on all nodes", HubTag.STATE),

	/**
	 * How long this node's in-memory copy of the process directory (the registry) has
	 * been out of date.
	 */
	REGISTRY_LAG("processhub.registry.lag", Meter.Type.GAUGE, "seconds",
			"How long the registry of this node has differed from the directory; 0 if it does not"),

	/**
	 * The nodes of the hub.
	 */
	NODES("processhub.nodes", Meter.Type.GAUGE, null, "Nodes of the hub that this node sees, including itself"),

	/**
	 * Nodes that are suspected to be down.
	 */
	SUSPECTED_NODES("processhub.nodes.suspected", Meter.Type.GAUGE, null,
			"Nodes whose heartbeats this node misses. Only a hub that requires a quorum sends heartbeats"),

	/**
	 * Whether the hub has a quorum.
	 */
	QUORUM("processhub.quorum", Meter.Type.GAUGE, null,
			"1 if this side of the cluster has a quorum, 0 if it has none and all its processes are stopped"),

	/**
	 * Starts of instances.
	 */
	STARTS("processhub.starts", Meter.Type.COUNTER, null,
			"Starts of instances on this node. The outcome is `started` or `failed`", HubTag.CAUSE, HubTag.OUTCOME),

	/**
	 * Instances that were started with a state from a handover or a backup.
	 */
	HANDOVERS("processhub.handovers", Meter.Type.COUNTER, null,
			"Instances that were started on this node with a state from a handover or a backup", HubTag.CAUSE),

	/**
	 * Stops of instances.
	 */
	STOPS("processhub.stops", Meter.Type.COUNTER, null, "Instances that stopped on this node, other than by a crash",
			HubTag.TYPE, HubTag.REASON),

	/**
	 * Crashes of instances.
	 */
	CRASHES("processhub.crashes", Meter.Type.COUNTER, null, "Crashes of instances on this node", HubTag.TYPE),

	/**
	 * Restarts of instances.
	 */
	RESTARTS("processhub.restarts", Meter.Type.COUNTER, null,
			"Restarts of instances on this node, for example after a crash, a rollback or a normal end", HubTag.TYPE),

	/**
	 * Processes that have permanently failed.
	 */
	FAILURES("processhub.failures", Meter.Type.COUNTER, null,
			"Processes or replicas that permanently failed on this node after too many restarts", HubTag.TYPE),

	/**
	 * Attempted migrations of processes.
	 */
	MIGRATIONS("processhub.migrations", Meter.Type.COUNTER, null,
			"Attempts to move a process from this node to another. The outcome is `moved`, or `given-up` if the "
					+ "move was aborted",
			HubTag.OUTCOME),

	/**
	 * The duration of process migrations.
	 */
	MIGRATION_DURATION("processhub.migration.duration", Meter.Type.TIMER, null,
			"How long the move of a batch of processes took, until they ran on the other node"),

	/**
	 * The duration of failovers.
	 */
	FAILOVER_DURATION("processhub.failover.duration", Meter.Type.TIMER, null,
			"Time from detecting the loss of another node until a batch of its processes was running on this node"),

	/**
	 * The duration of calls from this node. Only calls that had to wait for another
	 * thread or node are timed.
	 */
	CALLS("processhub.calls", Meter.Type.TIMER, null,
			"Calls from this node that waited for another thread or node. The outcome is `answered`, `failed` (for example, the handler threw or was missing, or serialization failed), `timeout` or `unavailable`. A handler that rethrows the timeout or unavailability of its own call counts as that outcome",
			HubTag.PLACE, HubTag.OUTCOME),

	/**
	 * Messages that were handled.
	 */
	MESSAGES("processhub.messages", Meter.Type.TIMER, null,
			"Messages that processes of this node have handled, and how long their handlers took", HubTag.TYPE),

	/**
	 * Messages whose handler failed.
	 */
	MESSAGE_ERRORS("processhub.message.errors", Meter.Type.COUNTER, null,
			"Messages whose handling failed, for example because the handler threw an exception", HubTag.TYPE),

	/**
	 * Handled messages, counted by method.
	 */
	METHOD_MESSAGES("processhub.method.messages", Meter.Type.COUNTER, null,
			"Messages that processes of this node have handled, by method", HubTag.TYPE, HubTag.METHOD),

	/**
	 * Handler errors, timeouts and rejections, counted by method.
	 */
	METHOD_FAILURES("processhub.method.failures", Meter.Type.COUNTER, null,
			"Failures by method. The outcome is `error` for a handler on this node, and `timeout` or `rejected` for a call from this node. A `send` counted in `processhub.mailbox.rejections` is `rejected`, with the method `(send)`",
			HubTag.TYPE, HubTag.METHOD, HubTag.OUTCOME),

	/**
	 * Percentiles of the handler duration, by method.
	 */
	METHOD_DURATION("processhub.method.duration", Meter.Type.GAUGE, "seconds",
			"Percentiles of the time that the handlers on this node took in the last minute", HubTag.TYPE,
			HubTag.METHOD, HubTag.PERCENTILE),

	/**
	 * The time since the oldest active handler started.
	 */
	LONGEST_HANDLER("processhub.handler.longest", Meter.Type.GAUGE, "seconds",
			"How long the oldest handler on this node has been running; 0 below 200 ms", HubTag.TYPE),

	/**
	 * The number of threads that are running process code.
	 */
	BUSY_THREADS("processhub.threads.busy", Meter.Type.GAUGE, null,
			"Threads of this node that run handlers or callbacks of processes, excluding tasks and `HubRunnable.run`",
			HubTag.TYPE),

	/**
	 * Attempts to handle durable messages.
	 */
	DURABLE_MESSAGES("processhub.durable.messages", Meter.Type.COUNTER, null,
			"Attempts on this node to handle durable messages and tasks. The outcome is `handled`, `retried` if "
					+ "another attempt or the `@OnFailure` method of a requester follows, or else `failed`",
			HubTag.OUTCOME),

	/**
	 * Durable messages that have not been handled.
	 */
	DURABLE_BACKLOG("processhub.durable.backlog", Meter.Type.GAUGE, null,
			"Durable messages that are due or have failed. Only the oldest node counts them, and the others report 0",
			HubTag.STATUS),

	/**
	 * How long messages waited in mailboxes.
	 */
	MAILBOX_WAIT("processhub.mailbox.wait", Meter.Type.TIMER, null,
			"How long messages waited in mailboxes of this node. Those handled on the caller's thread are not counted",
			HubTag.TYPE),

	/**
	 * The messages that are queued in mailboxes.
	 */
	MAILBOX_DEPTH("processhub.mailbox.depth", Meter.Type.GAUGE, null,
			"Messages that wait in the mailboxes of this node"),

	/**
	 * The number of messages in the fullest mailbox.
	 */
	DEEPEST_MAILBOX("processhub.mailbox.deepest", Meter.Type.GAUGE, null,
			"Messages in the deepest mailbox of this node", HubTag.TYPE),

	/**
	 * Calls that were dropped from a mailbox because their reply would have been too
	 * late.
	 */
	EXPIRED_CALLS("processhub.mailbox.expired", Meter.Type.COUNTER, null,
			"Calls that were dropped without being handled, because the reply would have been too late", HubTag.TYPE),

	/**
	 * Messages that a mailbox rejected.
	 */
	MAILBOX_REJECTIONS("processhub.mailbox.rejections", Meter.Type.COUNTER, null,
			"Messages that were refused because a mailbox or a queue to another node was full, or this node had no memory for them"),

	/**
	 * The heap that queued messages, replies and state snapshots use.
	 */
	MEMORY_USED("processhub.memory.used", Meter.Type.GAUGE, "bytes",
			"Heap that queued messages, replies and state snapshots use on this node, for all hubs together, excluding the first 2 KB of each queue"),

	/**
	 * The maximum heap that queued messages, replies and state snapshots may use.
	 */
	MEMORY_LIMIT("processhub.memory.limit", Meter.Type.GAUGE, "bytes",
			"Soft limit of the heap that queued messages, replies and state snapshots use on this node"),

	/**
	 * The estimated heap that active processes use.
	 */
	PROCESS_MEMORY_USED("processhub.processes.memory.used", Meter.Type.GAUGE, "bytes",
			"Estimated heap of the active processes on this node, for all hubs together"),

	/**
	 * The maximum heap that active processes may use.
	 */
	PROCESS_MEMORY_LIMIT("processhub.processes.memory.limit", Meter.Type.GAUGE, "bytes",
			"Limit of the heap for active processes on this node, which is lowered while the heap is almost full"),

	/**
	 * The processes that were passivated to free memory.
	 */
	EVICTED_PROCESSES("processhub.processes.evicted", Meter.Type.COUNTER, null,
			"Processes that were passivated before their idle time, to free memory"),

	/**
	 * The processes that were not started for lack of memory.
	 */
	REFUSED_PROCESSES("processhub.processes.refused", Meter.Type.COUNTER, null,
			"Starts and activations that this node refused for lack of memory"),

	/**
	 * The processes that wait for memory.
	 */
	PENDING_PROCESSES("processhub.processes.pending", Meter.Type.GAUGE, null,
			"Processes that wait for the memory to start on this node"),

	/**
	 * The subscribers of streams.
	 */
	SUBSCRIBERS("processhub.stream.subscribers", Meter.Type.GAUGE, null,
			"Subscribers of streams from processes of this node"),

	/**
	 * Stream items that were dropped for slow subscribers.
	 */
	DROPPED_ITEMS("processhub.stream.dropped", Meter.Type.COUNTER, null,
			"Items from processes of this node that did not fit into the buffer of a subscriber"),

	/**
	 * The duration of state saves during which a process held back its replies.
	 */
	SAVES("processhub.saves", Meter.Type.TIMER, null,
			"How long it took to save state, except for periodic backups. The outcome is `saved`, or `failed` for an "
					+ "attempt to write to the store or the directory that is retried",
			HubTag.OUTCOME),

	/**
	 * Replies that are held until state has been saved.
	 */
	HELD_ANSWERS("processhub.answers.held", Meter.Type.GAUGE, null,
			"Replies and outgoing messages on this node that are held until the state they depend on has been saved"),

	/**
	 * Processes whose state cannot be serialized.
	 */
	UNSERIALIZABLE_STATES("processhub.states.unserializable", Meter.Type.GAUGE, null,
			"Processes on this node whose state cannot be serialized and read back. Their changes can be lost when the node stops"),

	/**
	 * Processes whose state a node cannot read.
	 */
	UNREADABLE_STATES("processhub.states.unreadable", Meter.Type.GAUGE, null,
			"Processes on this node whose state a node of the hub has failed to restore"),

	/**
	 * Instances that were stopped (fenced) because another instance owns their process.
	 */
	FENCED("processhub.fenced", Meter.Type.COUNTER, null,
			"Instances that were stopped on this node because they could not save their state: they no longer "
					+ "own the process"),

	/**
	 * Processes whose committed changes the database has lost.
	 */
	STORE_LOSSES("processhub.store.losses", Meter.Type.COUNTER, null,
			"Processes for which this node has found that the database has lost committed changes"),

	/**
	 * How long requests have been waiting for the store.
	 */
	STORE_LAG("processhub.store.lag", Meter.Type.GAUGE, "seconds",
			"How long reads or writes of this node have been waiting for the process store without progress; "
					+ "0 if none is waiting"),

	/**
	 * The number of bytes sent to keep the other nodes' copies of the process directory
	 * up to date.
	 */
	SYNCHRONIZATION("processhub.synchronization.sent", Meter.Type.COUNTER, "bytes",
			"Data that this node has sent to others to synchronize their registries"),

	/**
	 * Errors of hook handlers.
	 */
	HOOK_ERRORS("processhub.hook.errors", Meter.Type.COUNTER, null,
			"How often a hook handler failed, took too long, or was skipped");

	private final String name;

	private final Meter.Type type;

	private final @Nullable String baseUnit;

	private final String description;

	private final KeyName[] tags;

	HubMeter(String name, Meter.Type type, @Nullable String baseUnit, String description, HubTag... tags) {
		this.name = name;
		this.type = type;
		this.baseUnit = baseUnit;
		this.description = description;
		this.tags = KeyName.merge(new KeyName[] { HubTag.HUB }, tags);
	}

	@Override
	public String getName() {
		return this.name;
	}

	@Override
	public Meter.Type getType() {
		return this.type;
	}

	@Override
	public @Nullable String getBaseUnit() {
		return this.baseUnit;
	}

	@Override
	public KeyName[] getKeyNames() {
		return this.tags.clone();
	}

	/**
	 * Return the description of the meter.
	 */
	@Override
	public String description() {
		return this.description;
	}

}
