/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

/**
 * The subscription to a {@link Flow.Publisher} whose items are discarded. Takes the place
 * of {@link ReactorReply} if Reactor is not on the class path.
 */
public final class PublisherReply implements DeferredReply, Flow.Subscriber<Object> {

	private final Flow.Publisher<?> source;

	private final CompletableFuture<@Nullable Object> reply = new CompletableFuture<>();

	PublisherReply(Flow.Publisher<?> source) {
		this.source = source;
	}

	/**
	 * Subscribe to a publisher, and block until it has completed.
	 * @throws Exception the failure of the publisher, or an {@link InterruptedException}
	 */
	public static void await(Flow.Publisher<?> source) throws Exception {
		PublisherReply subscriber = new PublisherReply(source);
		try {
			source.subscribe(subscriber);
			subscriber.reply.get();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw ex;
		}
		catch (ExecutionException ex) {
			ReflectionUtils.rethrowException((ex.getCause() != null) ? ex.getCause() : ex);
		}
		finally {
			subscriber.cancel();
		}
	}

	@Override
	public CompletableFuture<@Nullable Object> start(HandlerScope scope) {
		this.source.subscribe(this);
		return this.reply;
	}

	@Override
	public void cancel() {
		this.reply.cancel(false);
	}

	@Override
	public void onSubscribe(Flow.Subscription subscription) {
		this.reply.whenComplete((value, error) -> {
			if (this.reply.isCancelled()) {
				subscription.cancel();
			}
		});
		subscription.request(Long.MAX_VALUE);
	}

	@Override
	public void onNext(Object item) {
	}

	@Override
	public void onError(Throwable error) {
		this.reply.completeExceptionally(error);
	}

	@Override
	public void onComplete() {
		this.reply.complete(null);
	}

}
