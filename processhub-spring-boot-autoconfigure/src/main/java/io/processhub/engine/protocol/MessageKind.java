/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.protocol;

import io.processhub.wire.WireException;

/**
 * The kinds of messages between the nodes of a hub.
 *
 * @since 0.1.0
 */
public enum MessageKind {

	/**
	 * Announces a node; the answer announces the receiver. It is the first kind in every
	 * version of the message format, and its beginning never changes.
	 */
	ANNOUNCE,

	/** Start processes; the answer says what came of each. */
	START,

	/** Stop instances; the answer comes when they have stopped. */
	STOP,

	/**
	 * Run processes that were assigned to the receiver; the answer comes when they run.
	 */
	RUN,

	/** Take over processes whose node is gone. */
	ADOPT,

	/** Move processes to where they belong; the answer comes when that is done. */
	REBALANCE,

	/** Changes of the directory. */
	CHANGES,

	/** Digests of slots of the directory. */
	DIGESTS,

	/** Changes or digests that the receiver passes on to other nodes. */
	RELAY,

	/** The answer to a request. */
	ANSWER,

	/** A message to a process. */
	DELIVER,

	/** A call has been passed on to another node. */
	PASSED_ON,

	/** The answer to a call. */
	REPLY,

	/** What the sender has to do, for the leader. */
	LOAD,

	/** What all nodes have to do, as the leader knows it. */
	LOADS,

	/**
	 * Create instances for processes that are about to move to the receiver; the answer
	 * says which could not be created.
	 */
	PREPARE,

	/**
	 * Run processes whose old instances the sender keeps for now; the answer comes when
	 * they run, and says which were given back.
	 */
	HANDOVER,

	/** The sender is there. */
	ALIVE,

	/** Goes the way of the messages to a process, behind them. */
	FLUSH,

	/** A flush has come to the node of the process. */
	FLUSHED,

	/** Asks what a process waits for, on behalf of another one that waits for it. */
	WAITS,

	/** Asks when the state of a process was saved. */
	SAVED,

	/**
	 * Restart processes of the receiver with other specs; the answer says which were not.
	 */
	REPLACE,

	/** Move a process of the receiver to another node; the answer says why it did not. */
	MOVE,

	/** A process is about to move to the receiver, and stays there. */
	PIN,

	/** Take no processes, or take them again; the answer says how far that is. */
	DRAIN,

	/** Durable messages wait for processes of the receiver. */
	NOTICE,

	/** The caller does not wait for the answer to a call any more. */
	CANCEL,

	/** Items of a stream, and perhaps its end. */
	ITEMS,

	/** How many items of a stream the sender can take. */
	DEMAND,

	/** The sender wants no more items of a stream. */
	UNSUBSCRIBE,

	/** Commands to registers of replicated state; the reply has the result of each. */
	REGISTER_COMMANDS,

	/** Digests of registers; the reply has the holder sets of the slots that differ. */
	REGISTER_SYNC,

	/** Query the store; the reply is whether that has succeeded. */
	PROBE_STORE,

	/** Look up processes in the registry; the reply has the ids that were found. */
	FIND,

	/** Ask for the load of the receiver, which is the reply. */
	REPORT,

	/** A part of an oversized state; the reply is empty, or the reason for a refusal. */
	STATE_PART;

	private static final MessageKind[] KINDS = values();

	/**
	 * Return whether the message makes the receiver start, move or stop processes.
	 */
	public boolean isOrder() {
		return switch (this) {
			case START, STOP, RUN, ADOPT, REBALANCE, PREPARE, HANDOVER, REPLACE, MOVE, DRAIN -> true;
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
