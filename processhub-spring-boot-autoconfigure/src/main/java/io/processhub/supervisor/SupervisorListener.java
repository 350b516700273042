/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.List;

import io.processhub.MessageSerializationException;
import io.processhub.observation.MethodFigures;
import io.processhub.supervisor.persistence.StateWriter;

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
	 * Return the writer for the snapshots of a process type.
	 */
	StateWriter stateWriter(ProcessType type);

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

	/**
	 * A method has occurred for the first time on this node.
	 */
	default void methodFound(MethodFigures method) {
	}

	/**
	 * Return whether the state is serialized and read back after each message, as a test
	 * can request.
	 */
	default boolean verifiesSerialization() {
		return false;
	}

	/**
	 * A state or a message could not be copied. Called only if serialization is
	 * {@linkplain #verifiesSerialization() verified}.
	 */
	default void serializationFailed(MessageSerializationException failure) {
	}

}
