/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

import org.jspecify.annotations.Nullable;

import io.processhub.supervisor.KeyedCall;
import io.processhub.supervisor.handler.MethodInvocation;

/**
 * The {@link ProcessProxy.Target} of a reference with an idempotency key, which supports
 * only calls.
 *
 * @param delegate the target that delivers the calls
 * @param key the key of every call
 */
record KeyedTarget(ReferenceTarget delegate, String key) implements DelegatingTarget {

	static final String SEND_REMEDY = "Make a call, or send a durable message with SendOptions.durable().key(key)";

	@Override
	public CompletableFuture<@Nullable Object> call(Object message, @Nullable Class<?> replyType) {
		return this.delegate.call(new KeyedCall(this.key, message), replyType);
	}

	@Override
	public Flow.Publisher<Object> stream(MethodInvocation message) {
		throw new UnsupportedOperationException(
				message + " returns a stream, which cannot be stored as a reply: call it without an idempotency key");
	}

	@Override
	public void send(Object message) {
		throw new UnsupportedOperationException(
				"withIdempotencyKey() does not apply to a one-way message. " + SEND_REMEDY);
	}

}
