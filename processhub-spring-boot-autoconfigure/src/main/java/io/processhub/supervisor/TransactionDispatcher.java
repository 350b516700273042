/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.supervisor.handler.DeferredReply;
import io.processhub.supervisor.handler.ReactiveTypes;
import io.processhub.supervisor.persistence.StoreCommits;

/**
 * Passes the events of a transaction to the {@code STORE} process whose code the calling
 * thread is running, if any.
 */
final class TransactionDispatcher implements TransactionListener {

	private final SupervisorContext context;

	TransactionDispatcher(SupervisorContext context) {
		this.context = context;
	}

	@Override
	public @Nullable Runnable reserveConnection(TransactionOrigin origin, int poolSize) {
		Turn turn = this.context.waits.currentTurn();
		return (turn != null && turn.isAroundHandler(origin)) ? turn.cell().load.connections.acquire(turn, poolSize)
				: null;
	}

	@Override
	public void beforeBegin(TransactionOrigin origin) {
		dispatch((turn, commits) -> {
			if (turn.isAroundHandler(origin)) {
				turn.transaction(origin);
				beforeHandlerTransaction(turn, commits);
			}
			else {
				commits.beforeTransaction();
			}
		});
	}

	private void beforeHandlerTransaction(Turn turn, StoreCommits commits) {
		Instance instance = turn.cell().requiredInstance();
		boolean redelivered = HandlerInvocation.isRedelivered(turn.current());
		if (instance.incompleteReversal() == null) {
			// A read-only handler normally writes no snapshot in its transaction. It must
			// write one for a durable message or a reminder ('redelivered'), because the
			// commit has to record that message as handled, and likewise for a key
			HandlerCommit commit = turn.commit();
			if (turn.isHandlerReadOnly() && !redelivered && (commit == null || !commit.hasIdempotencyKey())) {
				commits.beforeReadOnlyHandlerTransaction(instance);
			}
			else {
				commits.beforeHandlerTransaction(instance);
			}
			return;
		}
		// An AOP advice is retrying the handler, but the object still has the changes of
		// the rolled-back attempt. Allow the retry, with a warning, only for a
		// HandoverAware state, and only if no durable message, reminder or checkpoint
		// relies on the transaction
		Assert.state(!redelivered && !commits.isAtomicityRequested() && turn.cell().type().states().access() == null,
				() -> this.context.describe(instance.id(), "a rollback cannot restore a HandoverAware state in place, "
						+ "so the handler cannot be retried; retry the call, or use @ProcessState fields"));
		this.context.unreverted.warn(() -> this.context.describe(instance.id(),
				"its handler is retried with the changes of the attempt that was rolled back, because a HandoverAware "
						+ "state cannot be restored in place; use @ProcessState fields, or retry the call"));
		// Keep this order. Until cancelReversal(), the instance reports its state from
		// before the failed attempt, and the new transaction must capture that state to
		// restore it on a second rollback
		commits.beforeHandlerTransaction(instance);
		instance.cancelReversal();
	}

	@Override
	public void afterBegin(TransactionOrigin origin) {
		dispatchAroundHandler(origin, StoreCommits::joinHandlerTransaction);
	}

	@Override
	public void afterMethod(TransactionOrigin origin, @Nullable Object value, @Nullable Throwable error) {
		dispatch((turn, commits) -> {
			HandlerCommit commit = turn.commit();
			if (commit != null && turn.isAroundHandler(origin)) {
				commit.setResult(value, error);
			}
		});
	}

	@Override
	public void afterReturn(TransactionOrigin origin, Object bean, @Nullable Object value) {
		dispatch((turn, commits) -> {
			if (turn.isAroundHandler(origin) && isRecordedReply(turn.current(), value)
					&& turn.cell().requiredInstance().requiredTarget() == bean) {
				commits.onHandlerReturn(value);
			}
		});
	}

	/**
	 * Return whether a return value must be recorded for deduplication, because it is the
	 * final reply to a call that can be retried.
	 */
	private static boolean isRecordedReply(@Nullable Envelope envelope, @Nullable Object value) {
		return envelope != null && envelope.callId() != 0 && !(envelope.message() instanceof StreamCall)
				&& !(value instanceof CompletionStage) && (value == null || !ReactiveTypes.isSingle(value.getClass()));
	}

	@Override
	public boolean isWorkOfHandler(TransactionOrigin origin, Object value) {
		Turn turn = this.context.waits.currentTurn();
		Envelope envelope = (turn != null && turn.isAroundAnyHandler(origin)) ? turn.current() : null;
		return envelope != null && !(envelope.message() instanceof StreamCall)
				&& DeferredReply.of(value, envelope.isCall()) != null;
	}

	@Override
	public boolean isAtomicHandler(TransactionOrigin origin) {
		Turn turn = this.context.waits.currentTurn();
		return turn != null && turn.isAroundHandler(origin) && turn.atomicHandler() != null;
	}

	@Override
	public void beforeCommit(TransactionOrigin origin) {
		dispatchAroundHandler(origin, StoreCommits::writeInHandlerTransaction);
	}

	@Override
	public void afterRollback(TransactionOrigin origin) {
		dispatch((turn, commits) -> {
			if (turn.isAroundHandler(origin)) {
				commits.afterHandlerRollback(HandlerInvocation.isRedelivered(turn.current()),
						turn.isHandlerAsynchronous());
			}
		});
	}

	private void dispatchAroundHandler(TransactionOrigin origin, Consumer<StoreCommits> event) {
		dispatch((turn, commits) -> {
			if (turn.isAroundHandler(origin)) {
				event.accept(commits);
			}
		});
	}

	private void dispatch(BiConsumer<Turn, StoreCommits> event) {
		Turn turn = this.context.waits.currentTurn();
		StoreCommits commits = (turn != null) ? turn.cell().persistence().storeCommits() : null;
		if (turn != null && commits != null) {
			event.accept(turn, commits);
		}
	}

}
