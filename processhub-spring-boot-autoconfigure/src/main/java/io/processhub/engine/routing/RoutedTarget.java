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

import io.processhub.SendOptions;
import io.processhub.client.ProcessAddress;
import io.processhub.client.ReferenceTarget;
import io.processhub.propagation.Propagation;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MethodInvocation;

/**
 * The target of a process proxy, which routes invocations through the
 * {@link MessageSender} of this node.
 */
record RoutedTarget(MessageSender sender, ProcessAddress address) implements ReferenceTarget {

	@Override
	public ReferenceTarget withAddress(ProcessAddress address) {
		return new RoutedTarget(this.sender, address);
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
	public CompletableFuture<@Nullable Object> call(Object message, @Nullable Class<?> replyType) {
		return this.sender.call(id(), replica(), this.address.creation(), message, replyType, timeout());
	}

	@Override
	public Flow.Publisher<Object> stream(MethodInvocation message) {
		return this.sender.stream(id(), replica(), this.address.creation(), message, timeout());
	}

	@Override
	public Propagation propagation() {
		return this.sender.propagation();
	}

	@Override
	public void send(Object message) {
		this.sender.send(id(), replica(), this.address.creation(), message);
	}

	@Override
	public CompletableFuture<Void> sendDurable(@Nullable Class<?> type, Object message, SendOptions options) {
		return this.sender.durable().send(id(), type, message, options);
	}

	@Override
	public CompletableFuture<@Nullable Object> result(Class<?> type, Duration timeout) {
		return this.sender.results().result(id(), this.address.creation(), type, timeout);
	}

	private int replica() {
		return Objects.requireNonNullElse(this.address.replica(), RoutedMessage.ANY_REPLICA);
	}

	private Duration timeout() {
		return Objects.requireNonNullElse(this.address.timeout(), this.sender.callTimeout());
	}

}
