/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.processhub.ProcessReference;
import io.processhub.client.ProcessAddress;
import io.processhub.client.ProcessProxy;

/**
 * A {@link ProcessReference} that sends its messages through the {@link MessageSender} of
 * this node.
 *
 * @param sender the message sender of this node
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
		return ProcessProxy.create(type, new RoutedTarget(this.sender, address()), true);
	}

	@Override
	public String toString() {
		return "process '" + this.id + "' of hub '" + hub() + "'";
	}

	ProcessAddress address() {
		return new ProcessAddress(this.id, (this.replica != Parcel.ANY_REPLICA) ? this.replica : null, null, null);
	}

}
