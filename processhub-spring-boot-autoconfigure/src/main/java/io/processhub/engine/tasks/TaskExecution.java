/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.diagnostics.Histogram;
import io.processhub.diagnostics.MethodStatistics;
import io.processhub.engine.messages.ReceivedMessage;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.SafeLog;
import io.processhub.observation.HandlerContext;
import io.processhub.observation.HubActivity;
import io.processhub.observation.HubObservation;
import io.processhub.process.TaskContext;
import io.processhub.propagation.Propagation;
import io.processhub.supervisor.CommitFaults;
import io.processhub.supervisor.DurableDelivery;
import io.processhub.supervisor.TaskConnections.Permit;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.DeferredReply;
import io.processhub.supervisor.handler.HandlerScope;
import io.processhub.supervisor.handler.KotlinValues;
import io.processhub.supervisor.handler.MessageNames;
import io.processhub.work.GroupedTask;

/**
 * Runs a single attempt of a task.
 */
final class TaskExecution {

	private static final Log logger = EscapingLog.of(TaskExecution.class);

	/**
	 * The delay before a task that has found no thread or connection returns to its
	 * queue.
	 */
	private static final Duration REQUEUE_DELAY = Duration.ofSeconds(1);

	private final CompletableFuture<DurableDelivery.Result> result = new CompletableFuture<>();

	private HubObservation observation = HubObservation.NONE;

	private boolean commitLost;

	private volatile @Nullable CompletableFuture<?> future;

	private volatile boolean interrupted;

	final AttemptCancellation cancellation;

	private final TaskTransaction transaction;

	private final TaskRunner runner;

	private final TaskEnvironment environment;

	private final TaskType type;

	private final ReceivedMessage message;

	TaskExecution(TaskRunner runner, ReceivedMessage message, @Nullable Permit connection) {
		this.runner = runner;
		this.environment = runner.environment;
		this.type = runner.type;
		this.message = message;
		this.cancellation = new AttemptCancellation(this.environment.context(), this.type,
				this.environment.supervisor()::interrupt, this::abandon);
		this.transaction = new TaskTransaction(runner, message, connection, this.cancellation, this::prepareReply);
	}

	/**
	 * Return the result, which completes exceptionally if the attempt fails.
	 */
	CompletionStage<DurableDelivery.Result> result() {
		return this.result;
	}

	private Executor executor() {
		return GroupedTask.executor(this.type.name(), this.environment.executor());
	}

	void start() {
		try {
			executor().execute(this::run);
		}
		catch (RuntimeException | Error ex) {
			requeueLater("thread", ex);
		}
	}

	/**
	 * Cancel this attempt without counting it, so that the task runs again.
	 */
	void interrupt() {
		this.interrupted = true;
		this.cancellation.cancel("The task was interrupted");
	}

	void onDeleted() {
		// The row also disappears when the transaction of this attempt commits
		if (!this.transaction.hasRemovedTask()) {
			this.cancellation.cancel("The task has been deleted, or another attempt has completed it");
		}
	}

	private void requeueLater(String resource, Throwable cause) {
		this.runner.warnings.warn(() -> "No %s is available for the task '%s', which stays in its queue"
			.formatted(resource, this.type.name()), cause);
		this.environment.context().later(REQUEUE_DELAY, this::skip);
	}

	private void skip() {
		this.cancellation.finish();
		this.transaction.releaseConnection();
		this.runner.release(this);
		this.result.complete(DurableDelivery.Result.UNHANDLED);
	}

	private void run() {
		if (this.cancellation.isCancelled() || !this.message.tryBegin()) {
			skip();
			return;
		}
		long began = this.environment.context().now();
		CompletionStage<?> ended;
		enter();
		try {
			this.cancellation.resumeTimeout();
			ended = invoke();
		}
		catch (Throwable ex) {
			ended = CompletableFuture.failedStage(ex);
		}
		leave();
		this.transaction.releaseConnection();
		ended.whenComplete((value, error) -> end(began, value,
				(error != null) ? FailureCode.unwrap(error) : KotlinValues.failureOf(value)));
	}

	/**
	 * Mark the calling thread as running code of this attempt.
	 */
	private void enter() {
		this.cancellation.enter();
		this.environment.currentMessageId().set(this.message.id());
	}

	private void leave() {
		this.environment.currentMessageId().remove();
		this.cancellation.leave();
	}

	private CompletionStage<?> invoke() throws Throwable {
		String hub = this.environment.context().hubId();
		Object task = this.message.payload();
		this.message.handledBy(this.type.method());
		this.commitLost = this.environment.faults().losesCommit(this.message.processId(), task, this.message.id());
		if (this.environment.observations().isActive()) {
			this.observation = this.environment.observations()
				.handler(new HandlerContext(hub, HubActivity.SEND, this.type.typeName(), this.message.processId(),
						MessageNames.of(task), this.message.trace()));
		}
		Map<String, Object> values = Map.copyOf(this.message.context());
		Propagation.Scope label = this.environment.propagation().label(hub, this.message.processId());
		this.observation.enter();
		try (label) {
			Propagation.Scope scope = this.environment.propagation().open(values);
			try (scope) {
				return toStage(invokeMethod(task), values);
			}
		}
		finally {
			this.observation.leave();
		}
	}

	private @Nullable Object invokeMethod(Object task) throws Throwable {
		this.cancellation.throwIfCancelled();
		this.environment.current().set(this.transaction);
		try {
			return this.type.invoker()
				.invoke(task, new Attempt(this.message.key(), this.message.attempt(), this.cancellation));
		}
		finally {
			this.environment.current().remove();
		}
	}

	private CompletionStage<?> toStage(@Nullable Object returned, Map<String, Object> values) {
		Executor executor = executor();
		DeferredReply deferred = DeferredReply.of(returned, false);
		if (deferred != null) {
			Map<Object, Object> entries = new HashMap<>(values);
			if (this.observation != HubObservation.NONE) {
				entries.put(HandlerScope.OBSERVATION_KEY, this.observation.observation());
			}
			CompletionStage<?> started = deferred
				.start(new Continuations(this.environment.propagation().bind(executor, values), entries, this));
			this.cancellation.onCancel(() -> executor.execute(deferred::cancel));
			return started;
		}
		if (returned instanceof CompletionStage<?> stage) {
			CompletableFuture<?> future = stage.toCompletableFuture();
			boolean opaque = isOpaque(future);
			this.future = future;
			this.cancellation.onCancel(() -> {
				if (!opaque || this.interrupted || this.result.isDone()) {
					cancelFuture();
				}
			});
			return future;
		}
		return CompletableFuture.completedStage(returned);
	}

	/**
	 * Return whether nothing reacts to the cancellation of a future, as with
	 * {@code supplyAsync}. Cancelling such a future would only hide the end of its code,
	 * so the attempt keeps its place until the future completes or the attempt is
	 * abandoned.
	 */
	private static boolean isOpaque(CompletableFuture<?> future) {
		return future.getClass() == CompletableFuture.class && future.getNumberOfDependents() == 0;
	}

	private void cancelFuture() {
		CompletableFuture<?> returned = this.future;
		if (returned != null) {
			executor().execute(() -> returned.cancel(true));
		}
	}

	private void prepareReply(@Nullable Object value) {
		Assert.state(!this.commitLost, CommitFaults.REASON);
		// The method may have caught the interrupt and returned before its work was done
		this.cancellation.throwIfCancelled();
		Throwable failure = KotlinValues.failureOf(value);
		if (failure != null) {
			throw new IllegalStateException("The task has returned a failed Result", failure);
		}
		if (this.message.isRequest()) {
			this.message.reply(value);
		}
	}

	private void end(long began, @Nullable Object value, @Nullable Throwable error) {
		this.cancellation.finish();
		Throwable timeout = this.cancellation.timeout();
		this.observation.end((timeout != null) ? timeout : error);
		if (error != null && this.transaction.isPoolExhausted()) {
			requeueLater("database connection", error);
			return;
		}
		long now = this.environment.context().now();
		statistics().handled(now, now - began);
		this.runner.release(this);
		complete(value, error);
	}

	private void abandon(Exception stack) {
		if (!this.result.isDone()) {
			logger.warn(("The task '%s' (message %d of hub '%s') is still running %d s after its cancellation. "
					+ "The attempt is abandoned, but keeps its thread and any connection until the method ends")
				.formatted(this.type.name(), this.message.id(), this.environment.context().hubId(),
						AttemptCancellation.GRACE_PERIOD.toSeconds()),
					stack);
			complete(null, stack);
			cancelFuture();
		}
	}

	private void complete(@Nullable Object value, @Nullable Throwable error) {
		if (this.result.isDone()) {
			return;
		}
		try {
			this.result.complete(resultOf(value, error));
		}
		catch (Throwable ex) {
			Throwable failure = this.cancellation.isCancelled() ? this.cancellation.timeout() : ex;
			if (failure == null || this.commitLost) {
				this.result.complete(DurableDelivery.Result.UNHANDLED);
				return;
			}
			// A refusal, such as a declined card, is a regular result of a task
			if (!this.type.method().redelivery().isTerminal(failure)) {
				statistics().failed(this.environment.context().now(), Histogram.Failure.ERROR);
			}
			this.result.completeExceptionally(failure);
		}
	}

	private MethodStatistics statistics() {
		return this.environment.supervisor().statistics().of(this.type.typeName(), this.type.name());
	}

	private DurableDelivery.Result resultOf(@Nullable Object value, @Nullable Throwable error) throws Throwable {
		if (this.transaction.isCommitted()) {
			if (error != null) {
				SafeLog.warn(logger,
						"The task '%s' counts as completed: its transaction was committed before the exception"
							.formatted(this.type.name()),
						error);
			}
			this.environment.messages().onCommitted(this.message.toCompleted().outcome());
			return DurableDelivery.Result.COMMITTED;
		}
		// If the outcome of the commit is unknown, recording a failure is safe: that has
		// no effect on a task that the commit has removed
		if (error != null) {
			throw error;
		}
		Assert.state(!this.transaction.hasRemovedTask(), "The transaction of the task was rolled back");
		prepareReply(value);
		return DurableDelivery.Result.HANDLED;
	}

	private record Attempt(String idempotencyKey, int attempt,
			AttemptCancellation cancellation) implements TaskContext {

		@Override
		public boolean isCancelled() {
			return this.cancellation.isCancelled();
		}
	}

	/**
	 * The scope of a reactive or suspending task.
	 */
	private record Continuations(Executor executor, Map<Object, Object> context,
			TaskExecution execution) implements HandlerScope {

		@Override
		public void execute(Runnable continuation) {
			this.executor.execute(() -> {
				this.execution.enter();
				try {
					continuation.run();
				}
				finally {
					this.execution.leave();
				}
			});
		}

		@Override
		public void awaits(CompletableFuture<?> reply) {
			// No process waits for a task, so a task cannot be part of a deadlock
		}
	}

}
