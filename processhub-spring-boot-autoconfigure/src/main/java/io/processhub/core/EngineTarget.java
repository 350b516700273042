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
import io.processhub.SendOptions;
import io.processhub.client.ProcessAddress;
import io.processhub.client.ReferenceTarget;
import io.processhub.engine.HubEngine;
import io.processhub.propagation.Propagation;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MethodInvocation;

/**
 * Delivers the messages of the clients and references that a {@link ProcessHubTemplate}
 * creates. Every message goes through the engine, so the target can be created before the
 * hub is running, and remains valid when the hub is restarted.
 *
 * @param engine the engine of the hub
 * @param address the process, without a replica number
 */
record EngineTarget(HubEngine engine, ProcessAddress address) implements ReferenceTarget {

	@Override
	public String hub() {
		return this.engine.hubId();
	}

	@Override
	public ReferenceTarget withAddress(ProcessAddress address) {
		return new EngineTarget(this.engine, address);
	}

	@Override
	public @Nullable ProcessType type() {
		return this.engine.type(id(), this.address.creation());
	}

	@Override
	public CompletableFuture<@Nullable Object> call(Object message, @Nullable Class<?> replyType) {
		ProcessSpec spec = this.address.creation();
		return (spec != null) ? this.engine.call(spec, message, replyType, this.address.timeout())
				: this.engine.call(id(), message, replyType, this.address.timeout());
	}

	@Override
	public Flow.Publisher<Object> stream(MethodInvocation message) {
		return this.engine.stream(id(), this.address.creation(), message, this.address.timeout());
	}

	@Override
	public Propagation propagation() {
		return this.engine.propagation();
	}

	@Override
	public void send(Object message) {
		ProcessSpec spec = this.address.creation();
		if (spec != null) {
			this.engine.send(spec, message);
		}
		else {
			this.engine.send(id(), message);
		}
	}

	@Override
	public CompletableFuture<Void> sendDurable(@Nullable Class<?> type, Object message, SendOptions options) {
		return this.engine.send(id(), type, message, options);
	}

	@Override
	public CompletableFuture<@Nullable Object> result(Class<?> type, Duration timeout) {
		return this.engine.result(id(), this.address.creation(), type, timeout);
	}

}
