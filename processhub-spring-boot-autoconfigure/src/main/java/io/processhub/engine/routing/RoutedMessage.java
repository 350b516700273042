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
 * A message that is being routed to a process on this node or another.
 */
public interface RoutedMessage extends Envelope {

	/**
	 * How often a message may be forwarded between nodes. At this limit, the message is
	 * queued briefly, which gives the nodes time to agree on the location of its process.
	 */
	int MAX_HOPS = 8;

	/**
	 * The replica number of a message that any instance of the process may handle.
	 */
	int ANY_REPLICA = -1;

	public String processId();

	/**
	 * Return the number of the replica that the message is for.
	 * @return the number, or {@link #ANY_REPLICA}
	 */
	int replica();

	/**
	 * Return the record id of the addressed instance, which is also the key under which
	 * the message is queued.
	 */
	default String recordId() {
		return ReplicaId.of(processId(), Math.max(0, replica()));
	}

	/**
	 * Return the deadline on the monotonic clock.
	 */
	@Override
	long deadline();

	/**
	 * Return whether the message is obsolete because no caller is waiting for its reply
	 * any more.
	 */
	default boolean isObsolete() {
		return shouldDrop();
	}

	/**
	 * Return whether the message originates from this node.
	 */
	default boolean isFromThisNode() {
		return false;
	}

	/**
	 * Return the spec with which to start the process if it does not exist, or
	 * {@code null} if the message carries none.
	 */
	default @Nullable ProcessSpec creation() {
		return null;
	}

	/**
	 * Return whether the message starts a missing process because its id matches an
	 * on-demand pattern. A message with {@linkplain #creation() a spec from this node}
	 * starts its process explicitly instead.
	 */
	default boolean startsOnDemand() {
		return creation() == null && !isFlush();
	}

	/**
	 * Return the spec with which this message starts its process
	 * {@linkplain #startsOnDemand() on demand}.
	 */
	default ProcessSpec onDemandSpec(ProcessSpec defaultSpec) {
		return defaultSpec;
	}

	/**
	 * Return whether this is a flush marker, which is acknowledged by the node of the
	 * process instead of being handled.
	 */
	default boolean isFlush() {
		return false;
	}

	/**
	 * Return how often the message was forwarded between nodes.
	 */
	int hops();

	/**
	 * Called before the message is queued. A queued message is later sent by a different
	 * thread.
	 */
	default void beforeQueueing() {
	}

	default void resetHops() {
	}

	/**
	 * Return the serialized {@linkplain #context() context} to send to another node.
	 * @return the bytes, which are empty if there is no context
	 */
	default byte[] serializedContext() {
		return new byte[0];
	}

	/**
	 * Send the message to the member that the process runs on.
	 */
	void sendTo(String member);

	/**
	 * Return the message to its sender because this node stops routing. A caller on
	 * another node routes its call again; any other message fails.
	 */
	void returnToSender(ProcessHubException why);

	/**
	 * Reject the message because this node has no quorum. A message from this node fails.
	 * A call from another node is returned to its caller, which may have a quorum, and a
	 * one-way message from another node stays queued.
	 * @return {@code true} if the message was failed or returned to its sender,
	 * {@code false} if it must keep waiting
	 */
	boolean rejectWithoutQuorum(ProcessHubException why);

}
