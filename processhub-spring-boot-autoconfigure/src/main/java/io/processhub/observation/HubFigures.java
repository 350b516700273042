/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import java.time.Duration;
import java.util.Map;

import io.processhub.ProcessRole;
import io.processhub.ProcessState;
import io.processhub.StateProblems;

/**
 * What can be read of a hub that runs on this node, from local memory. Thread-safe.
 *
 * @since 0.1.0
 */
public interface HubFigures {

	/**
	 * Return how many nodes of the hub this one sees.
	 * @return the number, this node counted
	 */
	int nodes();

	/**
	 * Return whether this side of the cluster may work.
	 * @return whether there is a quorum, or none is demanded
	 */
	boolean hasQuorum();

	/**
	 * Return how many messages wait in the mailboxes of this node.
	 * @return the number
	 */
	int waitingMessages();

	/**
	 * Return for how long the registry of this node has differed from the directory.
	 * @return the time since the difference was found; zero if none is known
	 */
	Duration registryLag();

	/**
	 * Return how many answers wait until the states that they rest on are saved.
	 * @return the number
	 */
	default int heldAnswers() {
		return 0;
	}

	/**
	 * Return how many subscribers the processes of this node have.
	 * @return the number
	 */
	default int subscribers() {
		return 0;
	}

	/**
	 * Return for how long the store of the processes has not answered.
	 * @return the time since its last answer or, if that is later, since something began
	 * to wait for one; zero if nothing does
	 */
	default Duration storeLag() {
		return Duration.ZERO;
	}

	/**
	 * Return the processes of this node whose state cannot be handed over.
	 * @return their numbers, and some of the reasons
	 */
	default StateProblems stateProblems() {
		return StateProblems.NONE;
	}

	/**
	 * Return the heap that the queues of all hubs of this node take.
	 * @return the number of bytes that count against the {@link #memoryLimit()}
	 */
	default long memoryUsed() {
		return 0;
	}

	/**
	 * Return the heap that the queues of all hubs of this node may take.
	 * @return the number of bytes
	 */
	default long memoryLimit() {
		return 0;
	}

	/**
	 * Return the number of nodes whose heartbeats are overdue.
	 * @return the number, which is 0 in a hub without a quorum
	 */
	default int suspectedNodes() {
		return 0;
	}

	/**
	 * Return the last known numbers of durable messages that have not been handled. If
	 * they are older than 30 seconds, the store is read again in the background.
	 * @return the numbers by {@code waiting}, {@code retrying}, {@code stuck} and
	 * {@code dead}; empty unless this is the oldest node of a hub with durable messages
	 */
	default Map<String, Long> durableBacklog() {
		return Map.of();
	}

	/**
	 * Return how often a hook handler has failed, took too long, or was skipped.
	 * @return the number since the hub was made
	 */
	long hookErrors();

	/**
	 * Walk through the registry.
	 * @param census told of each process
	 */
	void count(Census census);

	/**
	 * Counts processes.
	 */
	interface Census {

		/**
		 * There is a process, wherever it is.
		 * @param state its state
		 */
		void process(ProcessState state);

		/**
		 * An instance of a process is assigned to this node.
		 * @param type the type of the process
		 * @param role the role of the instance
		 * @param state its state
		 */
		void instance(String type, ProcessRole role, ProcessState state);

		/**
		 * Processes of a type on this node have running handlers or waiting messages.
		 * @param type the type
		 * @param busyThreads the number of threads that work for them
		 * @param deepestMailbox the largest number of messages in one of their mailboxes
		 * @param longestHandler the age of their oldest handler, or zero below 200 ms
		 */
		default void load(String type, int busyThreads, int deepestMailbox, Duration longestHandler) {
		}

	}

}
