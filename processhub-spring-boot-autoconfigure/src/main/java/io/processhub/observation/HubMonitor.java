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
 * Callbacks for collecting metrics about a hub on this node. The methods are called on
 * the threads of the hub and of its callers. They must be fast, and must neither block
 * nor throw.
 *
 * @since 0.1.0
 */
public interface HubMonitor {

	/**
	 * A monitor that does nothing.
	 */
	HubMonitor NONE = new HubMonitor() {
	};

	/**
	 * Return the monitor for the processes of a type. Called once for each type that this
	 * node knows, before the hub starts.
	 * @param type the name of the process type
	 * @return the monitor for these processes
	 */
	default ProcessMonitor processes(String type) {
		return ProcessMonitor.NONE;
	}

	/**
	 * Called when the hub starts on this node, before it joins the other nodes.
	 * @param figures the statistics of the hub, which can be read until {@link #gone()}
	 * is called
	 */
	default void running(HubFigures figures) {
	}

	/**
	 * Called when the hub has stopped on this node. The hub may be started again.
	 */
	default void gone() {
	}

	/**
	 * Called when statistics for a handler method first become available. That happens
	 * when this node handles the first message for the method, or when the first call
	 * from this node to the method fails. Called once for each method after each start of
	 * the hub.
	 * @param figures the live statistics of the method
	 */
	default void method(MethodFigures figures) {
	}

	/**
	 * Called when instances have been started on this node.
	 * @param cause the reason for the start
	 * @param started the number of instances that started successfully
	 * @param withState how many of these received the state of the previous instance
	 * @param failed the number of instances that failed to start
	 */
	default void started(StartCause cause, int started, int withState, int failed) {
	}

	/**
	 * Called when a migration of processes from this node to another one has ended.
	 * @param moved the number of processes that have moved
	 * @param givenUp the number of processes whose move was aborted, and that stay on
	 * this node
	 * @param duration the time until the last of the processes was running again
	 */
	default void moved(int moved, int givenUp, Duration duration) {
	}

	/**
	 * Called when this node has taken over processes from lost nodes.
	 * @param count the number of processes that are now running on this node
	 * @param duration the time since this node detected the loss of the first of those
	 * nodes
	 */
	default void takenOver(int count, Duration duration) {
	}

	/**
	 * Called when a call from this node has completed. Only calls that had to wait for
	 * another thread or node are reported.
	 * @param remote whether the call was last routed to another node
	 * @param failure the failure, or {@code null} if the call received a reply
	 * @param duration how long the call took
	 */
	default void called(boolean remote, @Nullable ProcessHubException failure, Duration duration) {
	}

	/**
	 * Called when the state of a process has been saved, before the replies that depend
	 * on it are released.
	 * @param duration how long the save took
	 */
	default void saved(Duration duration) {
	}

	/**
	 * Called when an attempt to save state has failed. The save will be retried.
	 * @param states the number of processes whose state was not saved
	 * @param duration how long the attempt took
	 */
	default void notSaved(int states, Duration duration) {
	}

	/**
	 * Called when an instance on this node is stopped because its save was rejected:
	 * another instance now owns the process.
	 */
	default void fenced() {
	}

	/**
	 * Called when this node finds that the database has lost committed changes of a
	 * process.
	 */
	default void rowBehind() {
	}

	/**
	 * Called when a message is rejected because the mailbox of its process is full, or
	 * the memory budget of this node is exhausted.
	 */
	default void mailboxFull() {
	}

	/**
	 * Called when items of streams from this node are dropped because the buffers of
	 * their subscribers are full.
	 * @param items the number of dropped items
	 */
	default void itemsDropped(long items) {
	}

	/**
	 * Called when this node sends changes or checksums to other nodes, to keep their
	 * in-memory copies of the process directory up to date.
	 * @param bytes the number of bytes sent
	 */
	default void synchronizing(long bytes) {
	}

	/**
	 * Called when a process on this node has handled a durable message.
	 */
	default void durableMessageHandled() {
	}

	/**
	 * Called when a process on this node has failed to handle a durable message.
	 * @param last whether this was the last attempt, so that the message is now kept as a
	 * dead letter
	 */
	default void durableMessageFailed(boolean last) {
	}

}
