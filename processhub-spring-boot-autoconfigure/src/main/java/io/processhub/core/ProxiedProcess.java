/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.core;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessSpec;
import io.processhub.client.ProcessAddress;
import io.processhub.client.ProcessProxy;
import io.processhub.engine.HubEngine;
import io.processhub.supervisor.ProcessType;
import io.processhub.supervisor.handler.MethodInvocation;

/**
 * A process that the application calls through an interface.
 *
 * @param engine the hub
 * @param id the process id
 * @param spec what to start if it is not there, or {@code null} for nothing
 * @param timeout how long to wait for an answer, or {@code null} for the hub's time
 */
record ProxiedProcess(HubEngine engine, String id, @Nullable ProcessSpec spec,
		@Nullable Duration timeout) implements ProcessProxy.Target {

	@Override
	public String hub() {
		return this.engine.hubId();
	}

	@Override
	public ProcessAddress address() {
		return new ProcessAddress(this.id, null, this.spec, this.timeout);
	}

	@Override
	public @Nullable ProcessType type() {
		return this.engine.type(this.id, this.spec);
	}

	@Override
	public CompletableFuture<@Nullable Object> call(MethodInvocation message, @Nullable Class<?> answerType) {
		return (this.spec != null) ? this.engine.call(this.spec, message, answerType, this.timeout)
				: this.engine.call(this.id, message, answerType, this.timeout);
	}

	@Override
	public Flow.Publisher<Object> stream(MethodInvocation message) {
		return this.engine.stream(this.id, this.spec, message, this.timeout);
	}

	@Override
	public void send(MethodInvocation message) {
		this.engine.send(this.id, message);
	}

}
