/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.supervisor.state.Checkpoint;

/**
 * Told what becomes of the processes of a supervisor without having been ordered. Called
 * on worker threads; must not block.
 *
 * @since 0.1.0
 */
public interface SupervisorListener {

	/**
	 * A process was restarted after a crash, or after a normal end if it is permanent.
	 * @param epoch the epoch of its assignment
	 * @param restarts how often it was restarted so far
	 */
	void restarted(String id, long epoch, int restarts);

	/**
	 * A process came to its end and is not restarted. It is not in the supervisor any
	 * more.
	 * @param epoch the epoch of its assignment
	 */
	void ended(String id, long epoch);

	/**
	 * A process was given up: it crashed more often than allowed. It is not in the
	 * supervisor any more.
	 * @param epoch the epoch of its assignment
	 * @param restarts how often it was restarted so far
	 */
	void failed(String id, long epoch, int restarts);

	/**
	 * Return whether another instance of a process can take the place of one that keeps
	 * crashing.
	 * @param epoch the epoch of the assignment of the one that crashes
	 * @return whether it is given up for that
	 */
	default boolean hasOtherInstance(String id, long epoch) {
		return false;
	}

	/**
	 * A process has crashed, and its state is lost but for the last copy. It is not in
	 * the supervisor any more, and the listener runs it again.
	 * @param epoch the epoch of its assignment
	 * @param pause how long to wait before
	 */
	default void stateLost(String id, long epoch, Duration pause) {
	}

	/**
	 * Return whether states can be saved before processes answer.
	 * @return whether all nodes take part in it
	 */
	default boolean savesStates(ProcessType type) {
		return false;
	}

	/**
	 * Save the state of a process for its next instance.
	 * @param assignment returns what the instance runs under now, or {@code null} once it
	 * has ended
	 * @return completes when it would survive the loss of this node, or exceptionally if
	 * it can never be saved; never if another instance takes the place of this one before
	 */
	default CompletionStage<Void> save(String id, ProcessType type, Supplier<@Nullable Assignment> assignment,
			Checkpoint state) {
		return new CompletableFuture<>();
	}

	/**
	 * Confirm that an instance still owns its process, without saving its state. Called
	 * instead of {@link #save} before a reply that depends on an unchanged state is sent.
	 * @param assignment returns the current assignment of the instance, or {@code null}
	 * once it has ended
	 * @return completes when the instance is known to have been the owner at some time
	 * after this method was called, or exceptionally if that can never be checked; never
	 * completes if another instance has replaced this one
	 */
	default CompletionStage<Void> confirm(String id, ProcessType type, Supplier<@Nullable Assignment> assignment) {
		return new CompletableFuture<>();
	}

	/**
	 * Return the transaction of the calling thread that a state can be saved in.
	 * @return the transaction, or {@code null} if there is none
	 */
	default @Nullable StateTransaction transaction(ProcessType type) {
		return null;
	}

	/**
	 * A method has returned a stream, which is to be subscribed to before the process
	 * handles another message.
	 * @return the answer to the call
	 */
	default Object stream(StreamCall call, StreamSource source) {
		throw new UnsupportedOperationException("This supervisor has no streams");
	}

	/**
	 * Messages were waiting for a process that was stopped because it runs elsewhere now,
	 * or will.
	 * @param messages the messages, in their order, which are the listener's from now on
	 */
	void displaced(String id, List<Envelope> messages);

	/**
	 * An instance was stopped that another has taken the place of, and its state can be
	 * united with that one's. It is among the states that are left.
	 * @see ProcessStates#leftStates()
	 */
	void leftState(String id);

	/**
	 * The node stood still for a while. No message is handled until
	 * {@link ProcessSupervisor#recover} is called.
	 */
	void stalled();

}
