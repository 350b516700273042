/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessReference;
import io.processhub.client.ProcessProxy;
import io.processhub.supervisor.ProcessType;
import io.processhub.supervisor.handler.MethodInvocation;

/**
 * A reference to a process, valid on this node.
 *
 * @param sender sends messages to it
 * @param id the process id
 * @param replica the number of the replica, or {@link Parcel#ANY_REPLICA}
 */
record EngineReference(MessageSender sender, String id, int replica) implements ProcessReference {

	@Override
	public String hub() {
		return this.sender.hub();
	}

	@Override
	@SuppressWarnings("unchecked")
	public <R> CompletableFuture<R> call(Object message) {
		return (CompletableFuture<R>) (CompletableFuture<?>) this.sender.call(this.id, this.replica, message, null,
				this.sender.callTimeout());
	}

	@Override
	@SuppressWarnings("unchecked")
	public <R> CompletableFuture<R> call(Object message, Class<R> answerType, Duration timeout) {
		return (CompletableFuture<R>) (CompletableFuture<?>) this.sender.call(this.id, this.replica, message,
				answerType, timeout);
	}

	@Override
	public void send(Object message) {
		this.sender.send(this.id, this.replica, message);
	}

	@Override
	public <T> T as(Class<T> type) {
		return ProcessProxy.create(type, new Referenced(this), true);
	}

	@Override
	public String toString() {
		return "process '" + this.id + "' of hub '" + hub() + "'";
	}

	/**
	 * The process as a proxy calls it.
	 *
	 * @param reference the reference
	 */
	private record Referenced(EngineReference reference) implements ProcessProxy.Target {

		@Override
		public String id() {
			return this.reference.id;
		}

		@Override
		public String hub() {
			return this.reference.hub();
		}

		@Override
		public @Nullable ProcessType type() {
			return this.reference.sender.type(id());
		}

		@Override
		public CompletableFuture<@Nullable Object> call(MethodInvocation message, @Nullable Class<?> answerType) {
			MessageSender sender = this.reference.sender;
			return sender.call(id(), this.reference.replica, message, answerType, sender.callTimeout());
		}

		@Override
		public Flow.Publisher<Object> stream(MethodInvocation message) {
			return this.reference.sender.stream(id(), this.reference.replica, message);
		}

		@Override
		public void send(MethodInvocation message) {
			this.reference.send(message);
		}

	}

}
