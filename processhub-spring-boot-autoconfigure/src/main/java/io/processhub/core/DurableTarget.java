/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.core;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import org.jspecify.annotations.Nullable;

import io.processhub.SendOptions;
import io.processhub.client.ProcessProxy;
import io.processhub.engine.HubEngine;
import io.processhub.supervisor.ProcessType;
import io.processhub.supervisor.handler.MethodInvocation;

/**
 * A process that the application sends durable messages through an interface.
 */
record DurableTarget(HubEngine engine, Class<?> interfaceType, String id,
		SendOptions options) implements ProcessProxy.Target {

	@Override
	public String hub() {
		return this.engine.hubId();
	}

	@Override
	public @Nullable ProcessType type() {
		return this.engine.type(this.id, null);
	}

	@Override
	public CompletableFuture<@Nullable Object> call(MethodInvocation message, @Nullable Class<?> answerType) {
		throw new UnsupportedOperationException(
				"%s has a result, but a durable message has no answer: call it through a client".formatted(message));
	}

	@Override
	public void send(MethodInvocation message) {
		try {
			this.engine.send(this.id, this.interfaceType, message, this.options).join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : ex;
		}
	}

}
