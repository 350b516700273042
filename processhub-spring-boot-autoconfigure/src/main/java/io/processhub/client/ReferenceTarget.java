/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.client;

import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.processhub.SendOptions;

/**
 * Delivers the messages of a {@link DefaultProcessReference}. In addition to the
 * operations of a proxy target, it can send durable messages and derive a target with
 * another address.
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
	 * @return a future that completes when the message is committed, or immediately if
	 * the commit can only happen after the caller has returned
	 */
	CompletableFuture<Void> sendDurable(@Nullable Class<?> type, Object message, SendOptions options);

}
