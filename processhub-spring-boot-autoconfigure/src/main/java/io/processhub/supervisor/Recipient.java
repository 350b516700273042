/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageHandlerException;
import io.processhub.logging.SafeLog;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Identifies the instance of a process for which durable messages have been read from the
 * store. They are never delivered to another instance, because its state may already
 * include some of them, or may lack the effects of earlier messages.
 */
public final class Recipient {

	private final Cell cell;

	private final Instance instance;

	private final long epoch;

	private final long storeEpoch;

	private Recipient(Cell cell, Instance instance, long epoch) {
		this.cell = cell;
		this.instance = instance;
		this.epoch = epoch;
		this.storeEpoch = (cell.persistence().storeCommits() != null) ? cell.initialEpoch() : 0;
	}

	static @Nullable Recipient of(Cell cell) {
		synchronized (cell) {
			Instance instance = cell.instance();
			boolean ready = cell.phase() == CellPhase.Phase.UP && !cell.isEnding() && cell.suspendBatch() == null
					&& cell.replica().number() == 0 && !cell.isFull();
			return (ready && instance != null && instance.crash() == null) ? new Recipient(cell, instance, cell.epoch())
					: null;
		}
	}

	public ProcessType type() {
		return this.cell.type();
	}

	/**
	 * Return the epoch under which the instance owns its row in the store, or 0 if the
	 * process is not stored.
	 */
	public long storeEpoch() {
		return this.storeEpoch;
	}

	/**
	 * Offer a message to the mailbox.
	 * @return whether the message was accepted
	 */
	public boolean offer(DurableDelivery delivery) {
		return this.cell.offer(0, delivery, false) == DeliveryResult.ACCEPTED;
	}

	/**
	 * Return whether the process has terminated on this node.
	 */
	public boolean isGone() {
		synchronized (this.cell) {
			return this.cell.phase() == CellPhase.Phase.GONE;
		}
	}

	boolean is(Instance other) {
		return other == this.instance && this.cell.epoch() == this.epoch;
	}

	void checkCanComplete() {
		if (this.cell.persistence().storeCommits() == null || this.instance.isRunnable()) {
			throw new MessageHandlerException(this.cell.context.hub, this.cell.id, this.cell.context.describe(
					this.cell.id,
					"a request with untilComplete() waits for its result, so the process must be durable = STORE and must not be a HubRunnable"));
		}
	}

	void warn(String what, Throwable cause) {
		SafeLog.warn(SupervisorContext.logger, this.cell.context.describe(this.cell.id, what), cause);
	}

}
