/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.store.MessageChange;
import io.processhub.store.MessageTransaction;
import io.processhub.supervisor.persistence.StoreCommits;
import io.processhub.work.Worker;

/**
 * The instance of a stored process whose handler sends durable messages. They are
 * committed together with its state. For the thread of that handler.
 *
 * @since 0.1.0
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

	public String id() {
		return this.instance.cell().id;
	}

	/**
	 * Return whether a transaction on this thread is that of the handler, not of its
	 * caller.
	 * @return whether it is
	 */
	public boolean ownsTransactions() {
		return !this.instance.cell().isOnCallersThread() || this.commits.isInHandlerTransaction();
	}

	/**
	 * Return what tells any thread whether the handler at work waits for a future.
	 * @return supplies an object that is the same as long as one wait lasts, or
	 * {@code null} if the handler goes on or has ended
	 */
	public Supplier<@Nullable Object> obstacle() {
		Cell cell = this.instance.cell();
		Envelope handled = cell.current();
		return () -> {
			synchronized (cell) {
				Turn turn = cell.turn();
				if (turn == null || turn.current() != handled) {
					return null;
				}
				// Without a thread, it has returned a future that is not complete
				Thread thread = turn.thread();
				return (thread != null) ? Worker.waitForFuture(thread) : turn;
			}
		};
	}

	/**
	 * Let a change be committed with the next state.
	 * @param change the change
	 * @return completes with whether it is known to be committed
	 */
	public CompletionStage<Boolean> include(MessageChange change) {
		return this.commits.include(change).committed();
	}

	/**
	 * Note that a message is about to be sent in a transaction.
	 * @param transaction the transaction
	 */
	public void join(MessageTransaction transaction) {
		String name = transaction.name();
		Turn turn = this.instance.cell().turn();
		if (name != null && turn != null && turn.isAroundHandler(name)) {
			this.commits.beforeSendInHandlerTransaction();
		}
	}

}
