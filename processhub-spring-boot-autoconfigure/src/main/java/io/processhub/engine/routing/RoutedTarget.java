/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

import org.jspecify.annotations.Nullable;

import io.processhub.client.ProcessAddress;
import io.processhub.client.ProcessProxy;
import io.processhub.supervisor.ProcessType;
import io.processhub.supervisor.handler.MethodInvocation;

/**
 * The target of a process proxy, which routes invocations through the
 * {@link MessageSender} of this node.
 */
record RoutedTarget(MessageSender sender, ProcessAddress address) implements ProcessProxy.Target {

	@Override
	public String id() {
		return this.address.id();
	}

	@Override
	public String hub() {
		return this.sender.hub();
	}

	@Override
	public @Nullable ProcessType type() {
		return this.sender.type(id(), this.address.creation());
	}

	@Override
	public CompletableFuture<@Nullable Object> call(MethodInvocation message, @Nullable Class<?> answerType) {
		return this.sender.call(id(), replica(), this.address.creation(), message, answerType, timeout());
	}

	@Override
	public Flow.Publisher<Object> stream(MethodInvocation message) {
		return this.sender.stream(id(), replica(), this.address.creation(), message, timeout());
	}

	@Override
	public void send(MethodInvocation message) {
		this.sender.send(id(), replica(), message);
	}

	private int replica() {
		return Objects.requireNonNullElse(this.address.replica(), Parcel.ANY_REPLICA);
	}

	private Duration timeout() {
		return Objects.requireNonNullElse(this.address.timeout(), this.sender.callTimeout());
	}

}
