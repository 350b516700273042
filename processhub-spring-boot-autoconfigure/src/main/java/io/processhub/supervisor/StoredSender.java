/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.state.PendingMessage;
import io.processhub.store.MessageChange;
import io.processhub.store.MessageTransaction;
import io.processhub.store.NewMessage;
import io.processhub.store.RequestChange;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.supervisor.persistence.ProcessRequests;
import io.processhub.supervisor.persistence.StoreCommits;
import io.processhub.work.Worker;

/**
 * Represents the instance of a {@code STORE} process as a sender of durable messages,
 * which are committed together with its state. To be used on the thread of the handler
 * that sends them.
 */
public final class StoredSender {

	private final Instance instance;

	private final StoreCommits commits;

	private StoredSender(Instance instance, StoreCommits commits) {
		this.instance = instance;
		this.commits = commits;
	}

	static @Nullable StoredSender of(Cell cell) {
		synchronized (cell) {
			Instance instance = cell.instance();
			StoreCommits commits = cell.persistence().storeCommits();
			return (instance != null && commits != null && !instance.isRunnable()) ? new StoredSender(instance, commits)
					: null;
		}
	}

	/**
	 * Return the sender for a request of an instance.
	 * @throws IllegalStateException if the instance cannot make a request on this thread
	 */
	static StoredSender forRequest(Instance instance) {
		return inHandler(instance, "a request", "made");
	}

	/**
	 * Return the slot in which an instance can set its result.
	 * @throws IllegalStateException if the instance cannot do so on this thread
	 */
	static ResultSlot forResult(Instance instance) {
		return new ResultSlot(instance.cell(), inHandler(instance, "a result", "set").commits);
	}

	private static StoredSender inHandler(Instance instance, String subject, String participle) {
		Cell cell = instance.cell();
		Turn turn = cell.context.waits.currentTurn();
		StoredSender sender = of(cell);
		Assert.state(cell.persistence().storeCommits() != null && !instance.isRunnable(), () -> cell.context
			.describe(cell.id, subject
					+ " is committed with the state, so the process must be durable = STORE and must not be a HubRunnable"));
		if (sender == null || sender.instance != instance || turn == null || turn.cell() != cell
				|| turn.current() == null || turn.isHandlerReadOnly()) {
			throw new IllegalStateException(cell.context.describe(cell.id, subject + " must be " + participle
					+ " on the thread of a handler that is not readOnly; from other code, send the process a message first"));
		}
		return sender;
	}

	public String id() {
		return this.instance.cell().id;
	}

	/**
	 * Return a probe with which any thread can check whether the current handler is
	 * waiting for a future.
	 * @return a supplier of an object that stays the same for the duration of one wait,
	 * or of {@code null} if the handler is running or has ended
	 */
	public Supplier<@Nullable Object> blockedOn() {
		return blockedOn(this.instance.cell());
	}

	static Supplier<@Nullable Object> blockedOn(Cell cell) {
		Envelope handled = cell.current();
		return () -> {
			synchronized (cell) {
				Turn turn = cell.turn();
				if (turn == null || turn.current() != handled) {
					return null;
				}
				// A turn has no thread while it waits for the future that the handler
				// returned. Return the turn itself in that case, because it stays the
				// same object during that wait
				Thread thread = turn.thread();
				return (thread != null) ? Worker.waitForFuture(thread) : turn;
			}
		};
	}

	/**
	 * Commit a sent or handled durable message together with the next write of the state.
	 * @return a stage that completes with whether the change is known to be committed
	 */
	public CompletionStage<Boolean> include(MessageChange change) {
		return include(new PendingMessage(change));
	}

	public CompletionStage<Boolean> includeReplacement(NewMessage message) {
		return include(PendingMessage.replacement(message));
	}

	private CompletionStage<Boolean> include(PendingMessage message) {
		CompletionStage<Boolean> committed = this.commits.include(message).committed();
		// A callback on another thread may have outlived its handler
		this.instance.cell().scheduleIfNeeded();
		return committed;
	}

	/**
	 * Cancel a delayed message together with the next write of the state.
	 * @see StoreCommits#cancel
	 */
	public boolean cancel(String key, Supplier<Optional<Long>> delayed, Supplier<Optional<Long>> handled) {
		return this.commits.cancel(key, delayed, handled);
	}

	public @Nullable PendingMessage pendingCancellation(String key) {
		return this.commits.pendingCancellation(key);
	}

	public @Nullable HandlerJournal journal() {
		return HandlerJournal.of(this.instance.cell());
	}

	public MessageHandlers handlers() {
		return this.instance.cell().type().handlers();
	}

	/**
	 * Check that the process may make another request.
	 * @throws IllegalStateException if the process has too many open requests, in which
	 * case all changes of the current message are discarded
	 */
	public void checkRequestCapacity() {
		Cell cell = this.instance.cell();
		synchronized (cell) {
			if (cell.persistence().requests().size() < ProcessRequests.CAPACITY) {
				return;
			}
		}
		throw this.instance
			.refuseMessage("a process can have %d open requests at most; make further requests as replies arrive"
				.formatted(ProcessRequests.CAPACITY));
	}

	/**
	 * Cancel the open requests with a name together with the next write of the state.
	 * @return a stage that completes with whether the cancellation is known to be
	 * committed
	 */
	public CompletionStage<Boolean> cancelRequests(String name) {
		Cell cell = this.instance.cell();
		synchronized (cell) {
			cell.persistence()
				.requests()
				.idsOf(name)
				.forEach((id) -> this.commits.include(new RequestChange.Cancel(id)));
		}
		return include(DurableDelivery.OWNERSHIP_CHECK);
	}

	/**
	 * Prepare for a durable message that is about to be sent in a transaction. If that
	 * transaction is declared on the handler method, the state is committed in it too.
	 */
	public void join(MessageTransaction transaction) {
		String name = transaction.name();
		Turn turn = this.instance.cell().turn();
		if (name != null && turn != null && turn.isInHandlerTransaction(name)) {
			this.commits.beforeSendInHandlerTransaction();
		}
	}

}
