/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.MessageSerializationException;
import io.processhub.ProcessCallException;
import io.processhub.annotation.ErrorPolicy;
import io.processhub.diagnostics.Histogram;
import io.processhub.diagnostics.MethodStatistics;
import io.processhub.logging.ErrorText;
import io.processhub.observation.HubObservation;
import io.processhub.observation.ObservationOutcome;
import io.processhub.propagation.Propagation;
import io.processhub.state.CallDeduplicationTable.RecordedReply;
import io.processhub.supervisor.handler.DeferredReply;
import io.processhub.supervisor.handler.MessageHandler;
import io.processhub.supervisor.handler.Publishers;
import io.processhub.supervisor.handler.RequestOutcome;
import io.processhub.supervisor.persistence.StatePersistence;
import io.processhub.supervisor.persistence.TransactionResult;
import io.processhub.work.WorkerFuture;

/**
 * Handles one message: finds and invokes the handler, applies the error policy, and
 * passes the reply and the sent messages to the {@link StatePersistence}, which may
 * buffer them. Used by the thread that has the turn.
 */
final class HandlerInvocation {

	/**
	 * The maximum nesting depth of handlers on one thread. Handlers nest when one calls
	 * an idle local process, whose handler then runs on the same thread.
	 */
	static final int MAX_NESTING = 8;

	private final Turn turn;

	private final Cell cell;

	private final SupervisorContext context;

	private final StatePersistence persistence;

	private final Instance instance;

	private final Envelope envelope;

	private HubObservation observation = HubObservation.NONE;

	private boolean readOnly;

	private boolean asynchronous;

	/**
	 * The current call, if it invokes a streaming method.
	 */
	private @Nullable StreamCall stream;

	private @Nullable String idempotencyKey;

	private @Nullable IdempotentCall idempotentCall;

	/**
	 * The stored outcome, if the idempotency key of the call has been used before.
	 */
	private @Nullable Outcome earlier;

	private @Nullable MethodStatistics statistics;

	/**
	 * The id of the merge that this invocation has recorded.
	 */
	private @Nullable Long mergeId;

	HandlerInvocation(Turn turn) {
		this.turn = turn;
		this.cell = turn.cell();
		this.context = this.cell.context;
		this.persistence = this.cell.persistence();
		this.instance = this.cell.requiredInstance();
		Envelope current = turn.current();
		Assert.state(current != null, "There is nothing to handle");
		this.envelope = current;
	}

	/**
	 * Handle the current message of the turn. On the sender's thread, only a handler that
	 * has recently been fast is invoked; otherwise the message is passed on to a worker.
	 * @return the outcome, or {@code null} if the message was put back into the mailbox
	 * or its handler completes asynchronously, in which case the caller must not use the
	 * turn any more
	 */
	@Nullable Outcome run() {
		if (this.envelope instanceof DurableDelivery delivery && !delivery.isDeliverableTo(this.instance)) {
			delivery.leaveInStore();
			return Outcome.dropped(this.envelope);
		}
		if (this.envelope instanceof StreamTask task) {
			return run(task);
		}
		Object message;
		MessageHandler handler;
		try {
			message = message();
			handler = handlerOf(message);
			if (this.idempotencyKey != null) {
				this.idempotentCall = IdempotentCall.of(this.instance, this.idempotencyKey, message, handler);
			}
		}
		catch (Throwable ex) {
			return finishMessage(Outcome.undeliverable(this.context, this.cell.id, this.envelope, ex));
		}
		if (this.turn.isOnCallersThread() && (!handler.isQuick() || isStoredAndInTransaction())) {
			this.turn.continueOnWorker();
			return null;
		}
		return handle(message, handler);
	}

	/**
	 * Return whether the process is stored and this thread is within a transaction. The
	 * checkpoints and durable messages of such a process join any transaction on the
	 * thread of the handler. They must not join the caller's, which commits only after
	 * the reply, and a transaction that the handler begins must not become part of it.
	 */
	private boolean isStoredAndInTransaction() {
		return this.persistence.storeCommits() != null && this.cell.stateWriter().isInTransaction();
	}

	private MessageHandler handlerOf(Object message) {
		if (message instanceof StateOffer.OtherState) {
			return StateOffer.OtherState.HANDLER;
		}
		if (message instanceof ReminderCommand) {
			return ReminderCommand.HANDLER;
		}
		return (message instanceof RequestOutcome outcome) ? outcome.handler()
				: this.cell.type().handlers().find(this.cell.id, message);
	}

	private @Nullable Outcome run(StreamTask task) {
		if (!this.context.pauseDetector.mayHandleMessages(this.context.scheduler.nanoTime())) {
			this.turn.putBackAndRelease();
			return null;
		}
		this.readOnly = task.readOnly();
		this.turn.collectSent(this.persistence.beforeMessage());
		task.task().run();
		return persist(Outcome.handled(task, null));
	}

	private Object message() {
		if (this.envelope instanceof DurableDelivery delivery && delivery.isObsolete(this.cell)) {
			return RequestOutcome.IGNORED;
		}
		Object message = this.envelope.message();
		if (message instanceof KeyedCall.Serialized serialized) {
			message = serialized.decode(this.context.codec);
		}
		if (message instanceof KeyedCall keyed) {
			this.idempotencyKey = keyed.key();
			message = keyed.message();
		}
		if (message instanceof StreamCall call) {
			this.stream = call;
			return call.call().decode(this.context.codec);
		}
		if (message instanceof StateOffer offer) {
			return offer.decode(this.cell.type(), this.context.codec);
		}
		return this.cell.type()
			.handlers()
			.unwrap((message instanceof MethodCall call) ? call.decode(this.context.codec) : message);
	}

	private @Nullable Outcome handle(Object message, MessageHandler handler) {
		long startedAt = this.context.scheduler.nanoTime();
		if (!this.context.pauseDetector.mayHandleMessages(startedAt)) {
			this.turn.putBackAndRelease();
			return null;
		}
		if (this.envelope.shouldDrop()) {
			return Outcome.dropped(this.envelope);
		}
		MethodStatistics method = this.cell.load.statisticsOf(message);
		// Drop a call whose reply would be too late. Never drop a request to merge the
		// state from the other side of a network partition, because that state exists
		// nowhere else
		if (!(message instanceof StateOffer.OtherState)
				&& this.cell.load.isTooLate(this.envelope, startedAt, method.recentNanos())) {
			return Outcome.undeliverable(this.context, this.cell.id, this.envelope,
					this.context.expired.drop(this.cell));
		}
		if (this.idempotentCall != null) {
			CompletableFuture<Optional<byte[]>> lookup = this.idempotentCall.lookUp(this.envelope);
			if (lookup == null) {
				this.turn.putBackAndRelease();
				return null;
			}
			Outcome stored = this.idempotentCall.replay(this.envelope, lookup);
			if (stored != null) {
				this.earlier = stored;
				this.cell.recordActivity(this.envelope, startedAt);
				return stored.isFromHandler() ? finishOrAwait(call(handler, message), startedAt) : stored;
			}
		}
		if (!handler.isReadOnly() && !(this.envelope instanceof Tick)
				&& this.context.stateMonitor.isRefused(this.cell.id, method)) {
			return finishMessage(Outcome.undeliverable(this.context, this.cell.id, this.envelope,
					this.context.stateMonitor.refuse(this.instance, this.envelope)));
		}
		RecordedReply recorded = findReply(handler);
		if (recorded != null) {
			return replyToDuplicate(replay(recorded));
		}
		this.readOnly = handler.isReadOnly();
		this.asynchronous = handler.isAsynchronous();
		this.observation = this.context.observe(this.cell, this.envelope, message);
		if (this.observation.enter()) {
			// Restart the clock, so that the overhead of the observation does not make
			// the handler count as slow
			startedAt = this.context.scheduler.nanoTime();
		}
		this.cell.recordActivity(this.envelope, startedAt);
		this.turn.collectSent(this.persistence.beforeMessage());
		if (this.envelope instanceof ReminderTick reminder) {
			reminder.begin();
		}
		this.statistics = method;
		this.turn.method(method, startedAt);
		Outcome outcome = call(handler, message);
		long now = this.context.scheduler.nanoTime();
		long nanos = now - startedAt;
		handler.recordDuration(nanos);
		this.cell.type().monitor().handled(nanos);
		this.observation.leave();
		return finishOrAwait(outcome, now);
	}

	private @Nullable Outcome finishOrAwait(Outcome returned, long now) {
		Outcome outcome = commitWrites(returned);
		if (outcome.kind() == Outcome.Kind.PENDING && outcome.value() instanceof CompletionStage<?> stage) {
			await(stage);
			return null;
		}
		if (outcome.value() instanceof HandlerContinuations continuations) {
			this.turn.observeAsync(this.observation);
			continuations.suspend(this.readOnly);
			return null;
		}
		this.observation.end(outcome.error());
		recordEnd(now);
		return finishMessage(outcome);
	}

	/**
	 * Return the recorded reply if the call has been handled before. The id is requested
	 * only where deduplication needs it, because assigning one slows down a local call.
	 */
	private @Nullable RecordedReply findReply(MessageHandler handler) {
		// An unused idempotency key proves that an evicted call has not been applied
		boolean retried = this.envelope.isRetried() && this.idempotentCall == null;
		return (this.persistence.gatesOutput() && (retried || !handler.isReadOnly()))
				? this.persistence.findReply(this.envelope.callId(), retried) : null;
	}

	private Outcome replyToDuplicate(Outcome outcome) {
		HandlerOutput output = new HandlerOutput(this.cell, outcome, List.of(), 0);
		return output.proceed(this.persistence.afterDuplicate(output));
	}

	private void recordEnd(long now) {
		if (this.statistics != null) {
			this.statistics.handled(now, now - this.turn.methodStartedAt());
		}
		this.turn.method(null, now);
		this.cell.load.handled(this.envelope, now);
	}

	/**
	 * Return the recorded outcome of a retried call that has already been handled.
	 */
	private Outcome replay(RecordedReply recorded) {
		if (recorded.exceptionType() != null) {
			return Outcome.failed(this.envelope, new ProcessCallException(this.context.hub, this.cell.id,
					recorded.exceptionType(), recorded.text(), null));
		}
		byte[] value = recorded.value();
		return (value != null) ? Outcome.handled(this.envelope, this.context.codec.decode(value)) : Outcome.failed(
				this.envelope,
				this.context.persistence.unavailable(this.cell.id, "a call was repeated: " + recorded.reason(), null));
	}

	private Outcome call(MessageHandler handler, Object message) {
		Map<String, Object> values;
		Propagation.Scope scope;
		try {
			values = this.envelope.context();
			scope = this.context.propagation.open(values);
		}
		catch (Throwable ex) {
			return Outcome.undeliverable(this.context, this.cell.id, this.envelope, ex);
		}
		try (scope) {
			Object result = invoke(handler, message);
			if (this.stream != null) {
				result = this.context.listener.stream(this.stream,
						new StreamSource(Publishers.from(result), handler.overflow(), this.readOnly,
								this.instance.streams(), this.context.propagation.bind(Runnable::run, values)));
			}
			DeferredReply deferred = DeferredReply.of(result, this.envelope.isCall());
			return (deferred != null) ? start(deferred, values) : Outcome.handled(this.envelope, result);
		}
		catch (Throwable ex) {
			InstanceCallbacks.restoreInterrupt(ex);
			return Outcome.failed(this.envelope, ex);
		}
	}

	private Outcome start(DeferredReply deferred, Map<String, Object> values) {
		HandlerContinuations continuations = new HandlerContinuations(this.turn, this.envelope, values,
				this.observation, deferred, this::complete);
		Outcome outcome = continuations.start();
		return (outcome != null) ? outcome : Outcome.suspended(this.envelope, continuations);
	}

	private @Nullable Object invoke(MessageHandler handler, Object message) throws Throwable {
		if (this.idempotentCall != null && this.earlier != null) {
			return this.idempotentCall.authorize(this.earlier, handler, message);
		}
		this.turn.commit(HandlerCommit.begin(this.instance, this.envelope, handler, message, this.idempotentCall,
				HandlerJournal.begin(this.instance, this.envelope, handler, message, this.observation)));
		if (message instanceof StateOffer.OtherState other) {
			// Record the merge first, because a checkpoint or an exception in the handler
			// can keep a part of its changes
			if (!this.persistence.addMerge(other.id())) {
				return null;
			}
			this.mergeId = other.id();
		}
		this.turn.handler(handler, this.instance.isRunnable());
		try {
			return handler.handle(this.instance.requiredTarget(), message, this.instance);
		}
		finally {
			this.turn.handler(null, false);
		}
	}

	/**
	 * Release the thread, and finish the message when the stage that the handler has
	 * returned completes.
	 */
	private void await(CompletionStage<?> stage) {
		// Send the messages that the handler has buffered so far, because the stage might
		// not complete until they have been delivered
		this.turn.flushMessages();
		this.turn.observeAsync(this.observation);
		if (stage instanceof WorkerFuture<?> future) {
			// Clear the calling turn, so that deadlock detection sees only this process
			// as waiting. A process that invoked this handler inline is not blocked: it
			// continues when this method returns
			this.turn.callingTurn(null);
			future.onWaitBegin();
		}
		if (!this.turn.park()) {
			this.observation.end(ObservationOutcome.UNKNOWN, null);
			return;
		}
		// Guard against a stage that invokes the callback more than once, or invokes it
		// and throws
		AtomicBoolean done = new AtomicBoolean();
		BiConsumer<@Nullable Object, @Nullable Throwable> completion = (value, error) -> {
			if (done.compareAndSet(false, true)) {
				completeFromAnyThread(Outcome.completed(this.envelope, value, error));
			}
		};
		try {
			stage.whenComplete(completion);
		}
		catch (Throwable ex) {
			completion.accept(null, ex);
		}
	}

	private void completeFromAnyThread(Outcome outcome) {
		AtomicHandler atomic = this.turn.atomicHandler();
		if (this.persistence.projected() != null || (atomic != null && atomic.hasWrites())) {
			// The projection blocks, which the thread that completes a stage may not
			// allow. Held writes park the turn again
			this.context.execute(() -> this.turn.resume(() -> complete(outcome)));
		}
		else {
			complete(outcome);
		}
	}

	private Outcome commitWrites(Outcome outcome) {
		AtomicHandler atomic = this.turn.atomicHandler();
		return (atomic != null) ? atomic.commitWrites(outcome) : outcome;
	}

	private void complete(Outcome completed) {
		this.context.waits.end(this.cell);
		Outcome outcome = commitWrites(completed);
		if (outcome.kind() == Outcome.Kind.PENDING && outcome.value() instanceof CompletionStage<?> stage) {
			await(stage);
			return;
		}
		this.observation.end(outcome.error());
		this.turn.observeAsync(HubObservation.NONE);
		recordEnd(this.context.scheduler.nanoTime());
		this.turn.releaseAndReply(finishMessage(outcome));
	}

	private Outcome finishMessage(Outcome returned) {
		if (this.earlier != null) {
			return replyToDuplicate(returned.withPreparedReply());
		}
		Outcome handled = (this.instance.crash() instanceof MessageRefusedException refusal)
				? Outcome.failed(this.envelope, refusal) : returned;
		TransactionResult transaction = takeTransactionResult(handled, this.asynchronous && !this.readOnly);
		Outcome outcome = withResult(handled, transaction);
		HandlerCommit commit = this.turn.commit();
		if (commit != null && outcome.kind() == Outcome.Kind.HANDLED) {
			outcome = commit.afterHandler(outcome, transaction);
			if (transaction == TransactionResult.NONE) {
				// The projection may have run a transaction
				transaction = takeTransactionResult(outcome, false);
				outcome = withResult(outcome, transaction);
			}
			else if (outcome.error() != null) {
				// The transaction of the handler has ended before this failure, and has
				// not undone its changes
				transaction = TransactionResult.NONE;
			}
		}
		Throwable error = outcome.error();
		boolean rolledBack = (error != null && commit != null && commit.rollBack())
				|| transaction == TransactionResult.ROLLED_BACK || transaction == TransactionResult.DISCARDED;
		this.turn.commit(null);
		if (error != null && outcome.kind() == Outcome.Kind.FAILED) {
			this.cell.type().monitor().failed();
			if (this.statistics != null) {
				this.statistics.failed(this.context.scheduler.nanoTime(), Histogram.Failure.ERROR);
			}
			if (rolledBack) {
				rolledBack(error);
			}
			else if (commit == null || !commit.isLost()) {
				failed(error);
			}
			else if (this.persistence.storeCommits() != null) {
				this.instance.rollBack(error);
			}
		}
		if (this.envelope instanceof Tick tick) {
			tick.handled((transaction != TransactionResult.COMMITTED) ? error : null);
		}
		if (error == null) {
			this.instance.handledSuccessfully();
		}
		if (commit != null) {
			commit.end(this.turn, error, rolledBack);
		}
		return persist(outcome);
	}

	private TransactionResult takeTransactionResult(Outcome outcome, boolean asynchronous) {
		TransactionResult result = this.persistence.takeTransactionResult(isRedelivered(this.envelope),
				outcome.error() != null, asynchronous);
		this.instance.completeReversal();
		return result;
	}

	/**
	 * Return whether a message is delivered again if its handler fails.
	 */
	static boolean isRedelivered(@Nullable Envelope envelope) {
		return envelope instanceof DurableDelivery || envelope instanceof ReminderTick;
	}

	private Outcome withResult(Outcome outcome, TransactionResult transaction) {
		if (transaction == TransactionResult.UNKNOWN) {
			Throwable cause = outcome.error();
			String reason = "the outcome of its transaction is unknown; state, tables and messages were either all "
					+ "committed or all rolled back" + ((cause != null) ? ": " + ErrorText.of(cause) : "");
			return Outcome.failed(this.envelope, this.context.persistence.unavailable(this.cell.id, reason, cause));
		}
		if (transaction == TransactionResult.DISCARDED && outcome.error() == null) {
			return Outcome.failed(this.envelope, new IllegalStateException(this.context.describe(this.cell.id,
					"the transaction of its handler was rolled back, and all changes of the message were discarded")));
		}
		return outcome;
	}

	/**
	 * Hold back the reply and the messages that the handler has sent until the state has
	 * been persisted, if the durability mode requires that.
	 * @return the outcome to reply with now, which is {@code DROPPED} if the reply is
	 * held back
	 */
	private Outcome persist(Outcome handled) {
		Outcome outcome = (this.context.listener.verifiesSerialization() ? verify(handled) : handled)
			.withPreparedReply();
		if (!this.readOnly) {
			this.persistence.onStateChanged();
			this.context.stateMonitor.afterChange(this.instance, this.statistics);
		}
		HandlerOutput output = new HandlerOutput(this.cell, outcome, this.turn.takeSent(), this.turn.sentBytes());
		return output.proceed(outcome.isFromHandler() && this.persistence.afterMessage(output, this.readOnly));
	}

	/**
	 * Serialize and read back the state after a message, and report values that cannot be
	 * serialized.
	 * @return the outcome for the caller
	 */
	private Outcome verify(Outcome outcome) {
		if (!outcome.isFromHandler()) {
			if (!this.envelope.isCall() && outcome.error() instanceof MessageSerializationException failure) {
				this.context.listener.serializationFailed(failure);
			}
			return outcome;
		}
		StateCapture copy = (this.readOnly || this.instance.isRunnable()) ? null : StateCapture.of(this.instance, true);
		if (copy == null || copy.failure() == null) {
			return outcome;
		}
		MessageSerializationException failure = StateCapture.toException(this.instance, copy.failure());
		this.context.listener.serializationFailed(failure);
		return this.envelope.isCall() ? Outcome.failed(this.envelope, failure) : outcome;
	}

	/**
	 * Apply the error policy to an exception from the handler, which either crashes the
	 * instance or lets it continue.
	 */
	private void failed(Throwable error) {
		if (this.envelope instanceof DurableDelivery delivery && delivery.isPartOfState()) {
			// Discard all changes of the handler, because the durable message will be
			// redelivered
			this.instance.rollBack(error);
		}
		else if (isFatal()) {
			recordCauseOfCrash();
			this.instance.crash(error);
		}
		else if (!this.envelope.isCall() || this.mergeId != null) {
			// The sender of a state may only get the reply to a repetition, which
			// succeeds
			this.context.handlerErrors.log(this.cell, error);
		}
	}

	/**
	 * Return whether the error policy lets an exception for this message crash the
	 * instance.
	 */
	private boolean isFatal() {
		ErrorPolicy policy = this.cell.type().onError();
		return policy == ErrorPolicy.RESTART || (policy == ErrorPolicy.REPLY && !this.envelope.isCall());
	}

	private void recordCauseOfCrash() {
		if (!(this.envelope instanceof InstanceTimer)) {
			this.instance.crashedOverMessage();
		}
	}

	/**
	 * Handle an exception from a handler whose changes have been rolled back. The error
	 * policy applies to a process in memory. For a stored process, the exception does not
	 * count as a crash, although {@code RESTART} still replaces the instance.
	 */
	private void rolledBack(Throwable error) {
		if (this.mergeId != null) {
			this.persistence.removeMerge(this.mergeId);
		}
		if (this.envelope instanceof DurableDelivery delivery) {
			delivery.rollBack();
		}
		if (this.persistence.storeCommits() == null && isFatal()) {
			recordCauseOfCrash();
			this.instance.crashAfterSave(error);
			return;
		}
		if (!this.envelope.isCall() && !(this.envelope instanceof DurableDelivery)) {
			this.context.handlerErrors.log(this.cell, error);
		}
		if (this.cell.type().onError() == ErrorPolicy.RESTART) {
			this.instance.replace();
		}
	}

}
