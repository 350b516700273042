/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.processhub.ProcessRole;
import io.processhub.ProcessState;
import io.processhub.StateProblems;

/**
 * Live statistics of a hub that is running on this node. All values are read from local
 * memory. Thread-safe.
 *
 * @since 0.1.0
 */
public interface HubFigures {

	/**
	 * Return the number of nodes in this node's view of the hub.
	 * @return the number of nodes, including this one
	 */
	int nodes();

	/**
	 * Return whether this node has a quorum.
	 * @return {@code true} if there is a quorum, or if the hub does not require one
	 */
	boolean hasQuorum();

	/**
	 * Return the number of messages that are queued in the mailboxes of this node.
	 * @return the number of messages
	 */
	int waitingMessages();

	/**
	 * Return how long the registry, which is this node's in-memory copy of the
	 * cluster-wide process directory, has been out of date.
	 * @return the time since a difference was detected, or zero if none is known
	 */
	Duration registryLag();

	/**
	 * Return the number of replies that are held back until the state that they depend on
	 * has been saved.
	 * @return the number of replies
	 */
	default int heldAnswers() {
		return 0;
	}

	/**
	 * Return the number of subscribers to the streams of the processes on this node.
	 * @return the number of subscribers
	 */
	default int subscribers() {
		return 0;
	}

	/**
	 * Return how long the process store has been unresponsive.
	 * @return the time since its last response or since a request began to wait,
	 * whichever is shorter; zero if no request is waiting
	 */
	default Duration storeLag() {
		return Duration.ZERO;
	}

	/**
	 * Return the processes on this node whose state cannot be transferred to another
	 * node, because it cannot be serialized or a node cannot read it.
	 * @return the counts of such processes, and some of the reasons
	 */
	default StateProblems stateProblems() {
		return StateProblems.NONE;
	}

	/**
	 * Return the heap memory that the queues of all hubs on this node are using.
	 * @return the number of bytes that count against the {@link #memoryLimit()}
	 */
	default long memoryUsed() {
		return 0;
	}

	/**
	 * Return the heap memory that the queues of all hubs on this node may use.
	 * @return the number of bytes
	 */
	default long memoryLimit() {
		return 0;
	}

	/**
	 * Return the estimated heap memory of the active processes of all hubs on this node.
	 * @return the number of bytes that count against the {@link #processMemoryLimit()}
	 */
	long processMemoryUsed();

	/**
	 * Return the heap memory that the active processes of all hubs on this node may use.
	 * @return the number of bytes, which is lower than configured while the heap is
	 * almost full
	 */
	long processMemoryLimit();

	/**
	 * Return how many processes this node has passivated early to make room for others.
	 * @return the count since the hub was started
	 */
	long evictedProcesses();

	/**
	 * Return how many processes this node has refused to start for lack of memory.
	 * @return the count since the hub was started
	 */
	long refusedProcesses();

	/**
	 * Return how many processes are waiting for the memory to start on this node.
	 * @return the number of processes
	 */
	int pendingProcesses();

	/**
	 * Return the number of nodes whose heartbeats are overdue.
	 * @return the number of nodes; always 0 if the hub does not require a quorum
	 */
	default int suspectedNodes() {
		return 0;
	}

	/**
	 * Return the last known counts of unhandled durable messages. If the counts are older
	 * than 30 seconds, they are refreshed from the store in the background.
	 * @return the counts under the keys {@code waiting}, {@code retrying}, {@code stuck}
	 * and {@code dead}; empty unless this is the oldest node of a hub with durable
	 * messages
	 */
	default Map<String, Long> durableBacklog() {
		return Map.of();
	}

	/**
	 * Return the live statistics of the {@code @HubTask} methods of this node.
	 * @return the statistics of each task
	 */
	default List<TaskFigures> tasks() {
		return List.of();
	}

	/**
	 * Return how often a hook handler has failed, timed out or been skipped.
	 * @return the count since the hub was created
	 */
	long hookErrors();

	/**
	 * Report every process of the hub that this node knows to the given callback.
	 * @param census the callback
	 */
	void count(Census census);

	/**
	 * Callback for counting processes.
	 */
	interface Census {

		/**
		 * Called for each process of the hub, regardless of which node runs it.
		 * @param state the state of the process
		 */
		void process(ProcessState state);

		/**
		 * Called for each instance that is assigned to this node.
		 * @param type the process type
		 * @param role the role of the instance
		 * @param state the state of the instance
		 */
		void instance(String type, ProcessRole role, ProcessState state);

		/**
		 * Called for each process type that has running handlers or queued messages on
		 * this node.
		 * @param type the process type
		 * @param busyThreads the number of threads that are busy with processes of this
		 * type
		 * @param deepestMailbox the size of the largest mailbox of these processes
		 * @param longestHandler how long the oldest handler has been running, or zero if
		 * less than 200 ms
		 */
		default void load(String type, int busyThreads, int deepestMailbox, Duration longestHandler) {
		}

	}

	/**
	 * Live statistics of one task. The backlog is counted like the
	 * {@link HubFigures#durableBacklog()}, but by the oldest node that has the task.
	 */
	interface TaskFigures {

		/**
		 * Return the name of the task.
		 * @return the current name, whose figures include those of former names
		 */
		String name();

		/**
		 * Return the number of attempts that are running on this node.
		 * @return the number of attempts, including the hung ones
		 */
		int running();

		/**
		 * Return the number of attempts on this node that have been abandoned, or have
		 * run for more than a minute and for longer than the timeouts of the task.
		 * @return the number of attempts
		 */
		int hung();

		/**
		 * Return the number of tasks that are due or running in the whole hub.
		 * @return the last count, or 0 if another node counts the tasks
		 */
		long waiting();

		/**
		 * Return how long the oldest of the {@link #waiting()} tasks has been due.
		 * @return the time at the last count, or zero if another node counts the tasks
		 */
		Duration longestWait();

	}

}
