/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;

/**
 * The future for the reply to a request from user code. The reply may arrive on any
 * thread, including those of the cluster library, but dependent stages always run on the
 * workers, even if this future was combined with others.
 * <p>
 * A thread that is waiting for the reply is unparked directly and completes the future
 * itself, because a detour through a worker would take longer than most calls. If no
 * thread is waiting, a worker completes the future.
 *
 * @param <T> the type of the reply
 */
public class ReplyFuture<T extends @Nullable Object> extends WorkerFuture<T> {

	/**
	 * The longest time for which a thread parks before it checks again, because some ways
	 * of completing a future do not unpark it.
	 */
	private static final long MAX_PARK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private static final Object SPINNING = new Object();

	private final Executor workers;

	private final Worker.@Nullable Requests requests = Worker.request();

	private final AtomicReference<@Nullable Arrival<T>> arrival = new AtomicReference<>();

	/**
	 * The waiting thread if it is parked, or {@link #SPINNING} while it spins. Only one
	 * thread waits in this way; any others wait as they would for an ordinary future.
	 */
	private final AtomicReference<@Nullable Object> waiter = new AtomicReference<>();

	/**
	 * The thread that makes the request, or {@code null} once {@link #submitted()} has
	 * been called.
	 */
	private @Nullable Thread requestingThread = Thread.currentThread();

	/**
	 * Create a future. Must be called on the thread that makes the request.
	 * @param workers the executor for dependent stages
	 */
	protected ReplyFuture(Executor workers) {
		super(workers);
		this.workers = workers;
	}

	/**
	 * Mark the request as submitted. Must be called before this future is exposed to user
	 * code. Until then it has no dependent stages of the user, so a reply that arrives on
	 * the requesting thread completes it directly instead of through a worker.
	 * @return this future
	 */
	public final CompletableFuture<T> submitted() {
		this.requestingThread = null;
		return this;
	}

	/**
	 * Return whether the reply has arrived, which can be before this future completes.
	 */
	public final boolean hasReply() {
		return this.arrival.get() != null || isDone();
	}

	/**
	 * Deliver the reply.
	 */
	protected final void deliverReply(@Nullable T value) {
		arrive(new Arrival<>(value, null));
	}

	/**
	 * Deliver a failure instead of a reply.
	 */
	protected final void deliverFailure(Throwable error) {
		arrive(new Arrival<>(null, error));
	}

	private void arrive(Arrival<T> arrived) {
		if (isDone() || !this.arrival.compareAndSet(null, arrived)) {
			return;
		}
		Object waiting = this.waiter.get();
		if (waiting instanceof Thread thread) {
			LockSupport.unpark(thread);
		}
		else if (waiting == null) {
			if (this.requestingThread == Thread.currentThread()) {
				completeFromReply();
			}
			else {
				completeOnWorker();
			}
		}
	}

	private void completeOnWorker() {
		try {
			this.workers.execute(this::completeFromReply);
		}
		catch (RuntimeException | Error ex) {
			// The hub has stopped, or no thread can be created. Complete the future here,
			// because its dependents must still get the reply
			completeFromReply();
		}
	}

	private void completeFromReply() {
		Arrival<T> arrived = this.arrival.get();
		if (arrived == null) {
			return;
		}
		if (arrived.error() != null) {
			completeExceptionally(arrived.error());
		}
		else {
			complete(arrived.value());
		}
	}

	@Override
	public boolean complete(@Nullable T value) {
		return ended(super.complete(value));
	}

	@Override
	public boolean completeExceptionally(Throwable error) {
		return ended(super.completeExceptionally(error));
	}

	@Override
	public boolean cancel(boolean mayInterrupt) {
		boolean before = isDone();
		boolean cancelled = super.cancel(mayInterrupt);
		ended(cancelled && !before);
		return cancelled;
	}

	private boolean ended(boolean now) {
		if (now) {
			if (this.requests != null) {
				this.requests.completed();
			}
			if (this.waiter.get() instanceof Thread thread) {
				LockSupport.unpark(thread);
			}
		}
		return now;
	}

	@Override
	public T join() {
		await(Long.MAX_VALUE);
		return super.join();
	}

	@Override
	public T get() throws InterruptedException, ExecutionException {
		await(Long.MAX_VALUE);
		return super.get();
	}

	@Override
	public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
		long began = System.nanoTime();
		long nanos = unit.toNanos(timeout);
		await(nanos);
		return super.get(Math.max(0, nanos - (System.nanoTime() - began)), TimeUnit.NANOSECONDS);
	}

	/**
	 * Wait until the reply arrives or the timeout expires. Returns early if the thread is
	 * interrupted or another thread is already waiting.
	 */
	private void await(long nanos) {
		if (isDone() || !this.waiter.compareAndSet(null, SPINNING)) {
			return;
		}
		spinForReply();
		if (!hasReply()) {
			parkForReply(nanos);
		}
		this.waiter.set(null);
		if (this.arrival.get() != null && !isDone()) {
			if (getNumberOfDependents() == 0) {
				completeFromReply();
			}
			else {
				completeOnWorker();
			}
		}
	}

	/**
	 * A hook for subclasses to spin briefly for the reply before the thread parks.
	 */
	protected void spinForReply() {
	}

	private void parkForReply(long nanos) {
		onWaitBegin();
		this.waiter.set(Thread.currentThread());
		ReplyBlocker sleep = new ReplyBlocker(System.nanoTime(), nanos);
		try {
			// Use managedBlock, so that a ForkJoinPool can compensate for the blocked
			// thread
			ForkJoinPool.managedBlock(sleep);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			onWaitEnd();
		}
	}

	/**
	 * The reply to a request, or its failure.
	 */
	private record Arrival<T extends @Nullable Object>(@Nullable T value, @Nullable Throwable error) {

	}

	/**
	 * Parks the waiting thread until the reply arrives or the timeout expires.
	 */
	private final class ReplyBlocker implements ForkJoinPool.ManagedBlocker {

		private final long began;

		private final long nanos;

		ReplyBlocker(long began, long nanos) {
			this.began = began;
			this.nanos = nanos;
		}

		private long remainingNanos() {
			return this.nanos - (System.nanoTime() - this.began);
		}

		@Override
		public boolean block() {
			if (!isReleasable()) {
				LockSupport.parkNanos(ReplyFuture.this, Math.min(MAX_PARK_NANOS, remainingNanos()));
			}
			return isReleasable();
		}

		@Override
		public boolean isReleasable() {
			return hasReply() || remainingNanos() <= 0 || Thread.currentThread().isInterrupted();
		}

	}

}
