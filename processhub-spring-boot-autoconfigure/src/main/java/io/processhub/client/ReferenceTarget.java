/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.processhub.SendOptions;

/**
 * Delivers the messages of a {@link DefaultProcessReference} to its process. Extends
 * {@link ProcessProxy.Target} with methods to send durable messages and to create a copy
 * for another {@link ProcessAddress}.
 */
public interface ReferenceTarget extends ProcessProxy.Target {

	@Override
	ProcessAddress address();

	@Override
	default String id() {
		return address().id();
	}

	/**
	 * Return a target that reaches the given address through the same hub.
	 */
	ReferenceTarget withAddress(ProcessAddress address);

	/**
	 * Send a durable message to the process.
	 * @param type the interface if the message is a method invocation, otherwise
	 * {@code null}
	 * @return a future that completes when the message is committed. Inside a transaction
	 * or a handler of a {@code durable = STORE} process, the commit happens only after
	 * the caller has returned, so the future completes immediately
	 */
	CompletableFuture<Void> sendDurable(@Nullable Class<?> type, Object message, SendOptions options);

	CompletableFuture<@Nullable Object> result(Class<?> type, Duration timeout);

}
