/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.durable;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.routing.CallContext;
import io.processhub.engine.routing.CallFuture;
import io.processhub.time.HubScheduler;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * A future that completes when a durable message is committed. If the commit happens only
 * after the sending transaction or handler has ended, blocking on this future there would
 * deadlock, so the future fails instead.
 */
final class CommitFuture extends CallFuture<Void> {

	private static final String ADVICE = "A durable message is committed when the transaction or the handler that "
			+ "sends it has ended, so that transaction or handler cannot wait for it: ignore the result of 'send' there";

	private final BooleanSupplier waitsForCaller;

	private volatile @Nullable Cancellable nextLook;

	/**
	 * Create a future.
	 * @param waitsForCaller returns whether the commit happens only after the code on the
	 * calling thread has finished
	 */
	CommitFuture(CallContext calls, BooleanSupplier waitsForCaller) {
		super(calls);
		this.waitsForCaller = waitsForCaller;
	}

	boolean waitsForCaller() {
		return this.waitsForCaller.getAsBoolean();
	}

	@Override
	public void awaited() {
		if (!isAnswered() && waitsForCaller()) {
			end(new IllegalStateException(ADVICE));
		}
	}

	/**
	 * Fail this future if it has dependent stages while the sender stays blocked on the
	 * same object. This is the only way to detect a sender that waits through
	 * {@link CompletableFuture#allOf} or similar, because those call no method of this
	 * class.
	 * @param patience the interval between two checks
	 * @param obstacle returns the object that the sender is blocked on, or {@code null}
	 * if the sender is not blocked
	 */
	void watch(HubScheduler scheduler, Duration patience, Supplier<@Nullable Object> obstacle) {
		lookLater(scheduler, patience, obstacle, null);
	}

	private void lookLater(HubScheduler scheduler, Duration patience, Supplier<@Nullable Object> obstacle,
			@Nullable Object before) {
		if (isAnswered()) {
			return;
		}
		this.nextLook = scheduler.schedule(patience, () -> {
			Object now = (getNumberOfDependents() > 0) ? obstacle.get() : null;
			if (now != null && now == before) {
				end(new IllegalStateException(ADVICE + ". The message is still sent if the commit succeeds"));
			}
			else {
				lookLater(scheduler, patience, obstacle, now);
			}
		});
	}

	void unwatch() {
		Cancellable look = this.nextLook;
		if (look != null) {
			look.cancel();
		}
	}

}
