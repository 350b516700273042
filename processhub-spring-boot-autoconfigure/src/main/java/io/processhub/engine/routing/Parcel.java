/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessHubException;
import io.processhub.ProcessSpec;
import io.processhub.directory.ReplicaId;
import io.processhub.supervisor.Envelope;

/**
 * A message on its way to a process, on this node or another.
 *
 * @since 0.1.0
 */
public interface Parcel extends Envelope {

	/**
	 * How often a message may be forwarded before it has to wait for a moment.
	 */
	int MAX_HOPS = 8;

	/**
	 * The number for a message that any instance of its process may get.
	 */
	int ANY_REPLICA = -1;

	public String processId();

	/**
	 * Return the number of the replica that the message is for.
	 * @return the number, or {@link #ANY_REPLICA}
	 */
	int replica();

	/**
	 * Return the record id of the instance that the message is for, under which it waits.
	 */
	default String recordId() {
		return ReplicaId.of(processId(), Math.max(0, replica()));
	}

	/**
	 * Return the deadline as a reading of the monotonic clock.
	 */
	@Override
	long deadline();

	/**
	 * Return whether no caller waits for the answer any more.
	 */
	default boolean isOver() {
		return isVoid();
	}

	/**
	 * Return whether this node is where the message comes from.
	 */
	default boolean isOwn() {
		return false;
	}

	/**
	 * Return what to start if there is no such process, or {@code null} if the message
	 * then fails.
	 */
	default @Nullable ProcessSpec creation() {
		return null;
	}

	/**
	 * Return whether the message starts a process that is on demand and missing.
	 */
	default boolean isDemand() {
		return true;
	}

	/**
	 * Return whether this is a flush, which ends where the process is.
	 */
	default boolean isFlush() {
		return false;
	}

	/**
	 * Return how often the message was forwarded between nodes.
	 */
	int hops();

	/**
	 * Prepare for a wait, after which another thread sends the message.
	 */
	default void beforeWaiting() {
	}

	/**
	 * Reset the number of hops.
	 */
	default void rest() {
	}

	/**
	 * Return the serialized {@linkplain #context() context}, for another node.
	 * @return the bytes, none if there is no context
	 */
	default byte[] sentContext() {
		return new byte[0];
	}

	/**
	 * Send the message to the member that the process runs on.
	 */
	void sendTo(String member);

	/**
	 * Return the message because this node stops routing. A sender on another node looks
	 * for the process again.
	 * @param why the reason
	 */
	void giveBack(ProcessHubException why);

	/**
	 * Fail the message because this side of the cluster has no quorum. A message from
	 * another node may be spared, because that node may be on a side with a quorum.
	 * @param why the reason
	 * @return whether it has failed
	 */
	boolean refuse(ProcessHubException why);

}
