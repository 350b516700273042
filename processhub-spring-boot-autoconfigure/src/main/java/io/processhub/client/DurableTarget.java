/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import org.jspecify.annotations.Nullable;

import io.processhub.SendOptions;

/**
 * The {@link ProcessProxy.Target} of a durable reference. Sends every message as a
 * durable message, and rejects calls because a durable message has no reply.
 *
 * @param delegate the target that stores the messages
 * @param interfaceType the interface of the proxy, or {@code null} if the messages are
 * not method invocations
 * @param options the options for every message
 */
record DurableTarget(ReferenceTarget delegate, @Nullable Class<?> interfaceType,
		SendOptions options) implements DelegatingTarget {

	@Override
	public CompletableFuture<@Nullable Object> call(Object message, @Nullable Class<?> replyType) {
		throw new UnsupportedOperationException(
				"%s returns a value, but a durable message has no reply: call it through a client that is not durable"
					.formatted(message));
	}

	@Override
	public boolean isDurable() {
		return true;
	}

	@Override
	public CompletableFuture<?> sendAsync(Object message) {
		return this.delegate.sendDurable(this.interfaceType, message, this.options);
	}

	@Override
	public void send(Object message) {
		try {
			sendAsync(message).join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : ex;
		}
	}

}
