/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

import org.jspecify.annotations.Nullable;

/**
 * The work of a handler that does not begin until it is started: a {@code Mono} or the
 * invocation of a suspending function.
 */
public interface DeferredReply {

	/**
	 * Start the work. Called once, on the thread of the handler.
	 * @return the future of the reply, which may complete on any thread
	 */
	CompletableFuture<@Nullable Object> start(HandlerScope scope);

	/**
	 * Cancel the work that has been started. The future of the reply completes when the
	 * work has ended.
	 */
	void cancel();

	/**
	 * Return the work that the return value of a handler stands for.
	 * @param call whether the sender expects a reply. Otherwise a stream is work too, and
	 * its items are discarded
	 * @return the work, or {@code null} if the value is the reply itself
	 */
	static @Nullable DeferredReply of(@Nullable Object returned, boolean call) {
		if (returned == null || returned instanceof DeferredReply) {
			return (DeferredReply) returned;
		}
		Class<?> type = returned.getClass();
		if (ReactiveTypes.isSingle(type) || (!call && ReactiveTypes.isReactive(type))) {
			return ReactorReply.of(returned);
		}
		if (call) {
			return null;
		}
		ReactiveDependencies.warnIfDiscarded(returned);
		return (returned instanceof Flow.Publisher<?> publisher) ? new PublisherReply(publisher) : null;
	}

}
