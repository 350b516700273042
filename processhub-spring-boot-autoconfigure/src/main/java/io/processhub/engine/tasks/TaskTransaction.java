/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.engine.messages.ReceivedMessage;
import io.processhub.logging.EscapingLog;
import io.processhub.store.MessageTransaction;
import io.processhub.supervisor.TaskConnections;
import io.processhub.supervisor.TaskConnections.Permit;
import io.processhub.supervisor.TransactionListener;
import io.processhub.supervisor.TransactionOrigin;

/**
 * Takes part in the transaction of a task method during one attempt. If the transaction
 * is on the database of the store, it also removes the task and adds its reply. The
 * transaction is rolled back if the attempt has been cancelled, or if another attempt has
 * already removed the task.
 */
final class TaskTransaction implements TransactionListener {

	private static final Log logger = EscapingLog.of(TaskTransaction.class);

	private final TaskRunner runner;

	private final ReceivedMessage message;

	private final AttemptCancellation cancellation;

	private final Consumer<@Nullable Object> prepareReply;

	private @Nullable Permit permit;

	private boolean poolExhausted;

	private volatile @Nullable CompletableFuture<Boolean> commit;

	TaskTransaction(TaskRunner runner, ReceivedMessage message, @Nullable Permit permit,
			AttemptCancellation cancellation, Consumer<@Nullable Object> prepareReply) {
		this.runner = runner;
		this.message = message;
		this.permit = permit;
		this.cancellation = cancellation;
		this.prepareReply = prepareReply;
	}

	/**
	 * Return whether the transaction has removed the task, whatever its outcome.
	 */
	boolean hasRemovedTask() {
		return this.commit != null;
	}

	boolean isCommitted() {
		CompletableFuture<Boolean> outcome = this.commit;
		return outcome != null && outcome.getNow(false);
	}

	boolean isPoolExhausted() {
		return this.poolExhausted;
	}

	void releaseConnection() {
		if (this.permit != null) {
			this.permit.release();
			this.permit = null;
		}
	}

	@Override
	public boolean isWorkOfHandler(TransactionOrigin origin, Object value) {
		return isCurrentTask(origin);
	}

	@Override
	public boolean isCurrentTask(TransactionOrigin origin) {
		return origin.isAround(this.runner.type.method());
	}

	@Override
	public void beforeConnect(TransactionOrigin origin, TaskConnections share) {
		if (!isCurrentTask(origin)) {
			return;
		}
		this.cancellation.throwIfCancelled();
		this.cancellation.suspendTimeout();
		if (this.permit == null) {
			this.permit = this.runner.requestConnection(share, this.message);
		}
		try {
			this.permit.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("The task was interrupted while it was waiting for a connection", ex);
		}
	}

	@Override
	public void afterConnect(TransactionOrigin origin, boolean poolExhausted) {
		if (isCurrentTask(origin)) {
			this.poolExhausted = poolExhausted;
			this.cancellation.resumeTimeout();
		}
	}

	@Override
	public void beforeMethod(TransactionOrigin origin) {
		if (isCurrentTask(origin)) {
			// Opening a connection may take long, and may ignore an interrupt
			this.cancellation.throwIfCancelled();
		}
	}

	@Override
	public void afterBegin(TransactionOrigin origin) {
		try {
			MessageTransaction transaction = isCurrentTask(origin) ? findTransaction() : null;
			if (transaction != null) {
				transaction.beginTask();
			}
		}
		catch (RuntimeException ex) {
			logger.debug("The transaction of a task cannot be joined before the task has run", ex);
		}
	}

	@Override
	public void afterMethod(TransactionOrigin origin, @Nullable Object value, @Nullable Throwable error) {
		if (error != null || !isCurrentTask(origin)) {
			return;
		}
		this.prepareReply.accept(value);
		MessageTransaction transaction = findTransaction();
		if (transaction != null) {
			CompletionStage<Boolean> completed = transaction.complete(this.runner.environment.context().hubId(),
					this.message.toCompleted());
			Assert.state(completed != null, "The task has been deleted, or another attempt has completed it");
			this.commit = completed.exceptionally((unknown) -> false).toCompletableFuture();
		}
	}

	@Override
	public void beforeCommit(TransactionOrigin origin) {
		if (isCurrentTask(origin)) {
			this.cancellation.throwIfCancelled();
		}
	}

	private @Nullable MessageTransaction findTransaction() {
		try {
			return this.runner.environment.messages().table().transaction();
		}
		catch (IllegalStateException ex) {
			logger.debug("The transaction of a task is on another database, so the task is removed separately", ex);
			return null;
		}
	}

}
