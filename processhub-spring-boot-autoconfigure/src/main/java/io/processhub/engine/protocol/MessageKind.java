/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.protocol;

import io.processhub.wire.WireException;

/**
 * The kinds of messages between the nodes of a hub.
 */
public enum MessageKind {

	/**
	 * Carries the sender's announcement, in which a node describes itself to the others.
	 * The reply carries the receiver's announcement. This kind and {@link #ANSWER} keep
	 * their ordinals in every version of the protocol, so that nodes of different
	 * versions recognize each other.
	 */
	ANNOUNCE,

	/** Requests the start of processes; the reply has the outcome of each. */
	START,

	/** Requests that instances stop; the reply is sent when they have stopped. */
	STOP,

	/**
	 * Requests that the receiver run processes that were assigned to it; the reply is
	 * sent when they are running.
	 */
	RUN,

	/** Requests the takeover of processes whose node is gone. */
	ADOPT,

	/**
	 * Requests that the receiver migrate its processes to the nodes where they belong;
	 * the reply is sent when it has finished.
	 */
	REBALANCE,

	/** Carries directory changes for the receiver's registry. */
	CHANGES,

	/**
	 * Carries digests of directory slots, with which the receiver checks whether its
	 * registry is up to date (anti-entropy).
	 */
	DIGESTS,

	/**
	 * Wraps a {@link #CHANGES} or {@link #DIGESTS} message that the receiver applies and
	 * then forwards to other nodes.
	 */
	RELAY,

	/**
	 * The reply to a request between nodes, such as {@link #START} or {@link #STOP}. The
	 * reply of a process is a {@link #REPLY} instead.
	 */
	ANSWER,

	/** A message to a process. */
	DELIVER,

	/** Notifies the caller that its call was forwarded to another node. */
	PASSED_ON,

	/** The reply of a process to a call. */
	REPLY,

	/**
	 * Reports a load sample of the sender to the leader, which is the node that collects
	 * the loads.
	 */
	LOAD,

	/** Carries the loads of all nodes from the leader to the other nodes. */
	LOADS,

	/**
	 * Requests instances for processes that are about to migrate to the receiver; the
	 * reply lists those that could not be created.
	 */
	PREPARE,

	/**
	 * Requests that the receiver run processes while the sender still keeps their old
	 * instances. The reply is sent when they are running, and lists the processes that
	 * were returned to the sender.
	 */
	HANDOVER,

	/** A heartbeat. */
	ALIVE,

	/**
	 * A marker that follows the earlier messages to a process on the same route, so that
	 * the sender learns when they have arrived.
	 */
	FLUSH,

	/** Confirms that a flush marker has reached the node of the process. */
	FLUSHED,

	/**
	 * A deadlock probe. It is sent on behalf of a waiting process, and asks whether the
	 * awaited process is itself waiting for another one.
	 */
	WAITS,

	/** Asks when the state of a process was saved. */
	SAVED,

	/**
	 * Requests that processes on the receiver be restarted with new specs; the reply
	 * lists those that were not restarted.
	 */
	REPLACE,

	/**
	 * Requests the migration of a process from the receiver to another node; the reply
	 * has the reason if the process did not migrate.
	 */
	MOVE,

	/** Pins a process to the receiver, to which it is about to migrate. */
	PIN,

	/** Drains or undrains the receiver; the reply reports the progress. */
	DRAIN,

	/** Notifies the receiver that durable messages are waiting for its processes. */
	NOTICE,

	/** Signals that the caller no longer waits for the reply to a call. */
	CANCEL,

	/** Carries items of a stream, optionally followed by the end of the stream. */
	ITEMS,

	/** Signals how many items of a stream the subscriber can accept. */
	DEMAND,

	/** Cancels the subscription to a stream. */
	UNSUBSCRIBE,

	/**
	 * Carries commands for registers, each of which holds the replicated state of one
	 * process; the reply has the result of each command.
	 */
	REGISTER_COMMANDS,

	/**
	 * Asks which nodes hold the replicated state of each process. The request has one
	 * digest per slot of what the sender already knows, and the reply covers only the
	 * slots whose digests differ on the receiver.
	 */
	REGISTER_SYNC,

	/**
	 * Requests that the receiver test its connection to the store; the reply is whether
	 * the test has succeeded.
	 */
	PROBE_STORE,

	/**
	 * Requests that the receiver look up processes in its registry; the reply has the ids
	 * that were found.
	 */
	FIND,

	/** Requests the load report of the receiver. */
	REPORT,

	/**
	 * Carries one part of an oversized state snapshot; the reply is empty, or has the
	 * reason why the part was rejected.
	 */
	STATE_PART,

	/** Requests a page of the failed reminders on the receiver. */
	FAILED_REMINDERS,

	/**
	 * Precedes the {@link #ANSWER} to a request for several processes, and reports those
	 * that have finished while others are slow.
	 */
	PARTIAL_ANSWER,

	/**
	 * Carries the digests that a joining or rejoining node has loaded. The receiver
	 * restores the lost records of the slots that differ, and replies with these slots.
	 */
	REPAIR,

	/**
	 * Carries the sender's knowledge of the member list, and the reply has that of the
	 * receiver. Sent only if all nodes have {@code store-quorum}.
	 */
	ROLL_CALL,

	/**
	 * Carries the ids of deleted durable messages; the reply confirms that the receiver
	 * will not begin to handle them.
	 */
	DELETED,

	/**
	 * Grants tasks of a queue to the receiver; the reply lists its attempts of that
	 * queue.
	 */
	GRANT,

	/** Notifies a queue that the sender's last reply to a {@link #GRANT} is outdated. */
	ATTEMPTS_CHANGED,

	/**
	 * Requests that the receiver read the paused tasks from the store before it starts
	 * another task.
	 */
	PAUSES_CHANGED,

	/**
	 * Names processes that have completed or been removed, so that the receiver reads the
	 * results that it waits for. An empty list stands for all processes.
	 */
	RESULTS,

	/**
	 * Requests that the receiver write updated metadata to the store; the reply has the
	 * errors.
	 */
	STORE_METADATA,

	/**
	 * Requests a reply once the receiver has recovered from a merge or a JVM pause. Sent
	 * only if all nodes have {@code store-quorum}.
	 */
	AWAIT_RECOVERY,

	/**
	 * Requests that the receiver remove stopped processes from the store; the reply has
	 * the errors.
	 */
	REMOVE_ROWS,

	/**
	 * Requests that the receiver keep the rows of processes that {@code ensure} has
	 * stopped; the reply has the errors.
	 */
	UNLIST_ROWS,

	/**
	 * Requests that a process on the receiver be restarted with its current spec; the
	 * reply has the outcome.
	 */
	RESTART,

	/**
	 * Notifies the receiver that the database has lost commits, so that the receiver
	 * compares its processes with their rows.
	 */
	COMMITS_LOST,

	/**
	 * Asks which of the given processes the receiver has removed from the store; the
	 * reply has their ids.
	 */
	FIND_REMOVED;

	private static final MessageKind[] KINDS = values();

	/**
	 * Return whether a receiver that is recovering defers this kind of message. That
	 * applies to all requests that start, migrate or stop processes.
	 */
	public boolean waitsForRecovery() {
		return switch (this) {
			case START, STOP, RUN, ADOPT, REBALANCE, PREPARE, HANDOVER, REPLACE, MOVE, DRAIN, AWAIT_RECOVERY, RESTART ->
				true;
			default -> false;
		};
	}

	public static MessageKind of(int code) {
		if (code >= KINDS.length) {
			throw new WireException("Unknown kind of message " + code);
		}
		return KINDS[code];
	}

}
