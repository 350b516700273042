/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessHubException;
import io.processhub.hook.StartCause;

/**
 * Told what a hub does on this node, so that it can be measured. Called on threads of the
 * hub and of its callers; must be quick, must not block, and must not throw.
 *
 * @since 0.1.0
 */
public interface HubMonitor {

	/**
	 * Measures nothing.
	 */
	HubMonitor NONE = new HubMonitor() {
	};

	/**
	 * Return who is told of the processes of a type. Called once for each type that the
	 * node knows, before the hub runs.
	 * @param type the name of the type
	 * @return the monitor of these processes
	 */
	default ProcessMonitor processes(String type) {
		return ProcessMonitor.NONE;
	}

	/**
	 * The hub runs here, or is about to.
	 * @param figures what can be read of it until it is gone
	 */
	default void running(HubFigures figures) {
	}

	/**
	 * The hub does not run here any more. It may run again.
	 */
	default void gone() {
	}

	/**
	 * A method has been handled, or a call of it has failed, for the first time since the
	 * hub began to run here.
	 * @param figures the figures of the method, which stay up to date
	 */
	default void method(MethodFigures figures) {
	}

	/**
	 * Instances were started here.
	 * @param cause why
	 * @param started how many run
	 * @param withState how many of these began with the state of the previous instance
	 * @param failed how many do not run
	 */
	default void started(StartCause cause, int started, int withState, int failed) {
	}

	/**
	 * Processes were to move from here to another node.
	 * @param moved how many did
	 * @param givenUp how many stay here
	 * @param duration how long it took, until the last of them ran
	 */
	default void moved(int moved, int givenUp, Duration duration) {
	}

	/**
	 * Processes of nodes that are gone run here.
	 * @param count how many
	 * @param duration how long the first of these nodes had been gone, as this one saw it
	 */
	default void takenOver(int count, Duration duration) {
	}

	/**
	 * A call that was made here, and had to wait for another thread or node, is over.
	 * @param remote whether another node had it at last
	 * @param failure why there is no answer, or {@code null} if there is one
	 * @param duration how long it took
	 */
	default void called(boolean remote, @Nullable ProcessHubException failure, Duration duration) {
	}

	/**
	 * The state of a process was saved before the answers that rest on it went out.
	 * @param duration how long that took
	 */
	default void saved(Duration duration) {
	}

	/**
	 * States could not be saved. It is tried again.
	 * @param states how many
	 * @param duration how long that took
	 */
	default void notSaved(int states, Duration duration) {
	}

	/**
	 * An instance was stopped here because it could not save its state: another one has
	 * its process.
	 */
	default void fenced() {
	}

	/**
	 * A message was refused because the mailbox of its process is full, or the memory
	 * budget of this node has no room for it.
	 */
	default void mailboxFull() {
	}

	/**
	 * Items of streams from this node did not fit into the buffers of their subscribers.
	 * @param items how many
	 */
	default void itemsDropped(long items) {
	}

	/**
	 * This node tells others of changes, or compares with them.
	 * @param bytes how much it sends
	 */
	default void synchronizing(long bytes) {
	}

	/**
	 * A process on this node has handled a durable message.
	 */
	default void durableMessageHandled() {
	}

	/**
	 * An attempt of a process on this node to handle a durable message has failed.
	 * @param last whether the message is kept as failed now
	 */
	default void durableMessageFailed(boolean last) {
	}

}
