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
 * Completes when a durable message is committed. If the commit comes after the code that
 * has sent the message, that code would wait for ever, and is told so.
 */
final class CommitFuture extends CallFuture<Void> {

	private static final String ADVICE = "A durable message is committed when the transaction or the handler that "
			+ "sends it has ended, so that cannot wait for it: ignore the result of 'send' there";

	private final BooleanSupplier waitsForCaller;

	private volatile @Nullable Cancellable nextLook;

	/**
	 * Create a future.
	 * @param waitsForCaller whether the commit comes after the code on the calling thread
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
	 * Fail if something depends on this while the sender stands still. That is the only
	 * sign of a sender that waits by way of {@link CompletableFuture#allOf} and the like,
	 * which call no method of this class.
	 * @param patience for how long the sender may stand still
	 * @param obstacle returns what the sender waits for, or {@code null} if it goes on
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
				end(new IllegalStateException(ADVICE + ". The message is still sent if that commits"));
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
