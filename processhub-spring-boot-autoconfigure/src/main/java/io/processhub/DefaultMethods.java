/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * Support for the default methods of the API interfaces. The library overrides these
 * methods, so they run only in an application's own implementations, such as fakes and
 * decorators.
 */
final class DefaultMethods {

	private DefaultMethods() {
	}

	static UnsupportedOperationException notImplemented(Object implementation, String method) {
		return new UnsupportedOperationException(
				"%s() is not implemented by %s".formatted(method, implementation.getClass().getName()));
	}

	/**
	 * Return a future that fails with a {@link ClassCastException} unless the reply has
	 * the given type.
	 */
	@SuppressWarnings("unchecked")
	static <R> CompletableFuture<R> expect(CompletableFuture<Object> reply, Class<R> type) {
		Assert.notNull(type, "'replyType' must not be null");
		return reply.thenApply(((Class<R>) ClassUtils.resolvePrimitiveIfNecessary(type))::cast);
	}

	/**
	 * Start a process unless it exists.
	 * @param messaging the object whose default method was called. It must also implement
	 * {@link LifecycleOperations}, as every {@link ProcessHubOperations} does
	 */
	static CompletionStage<StartResult> startIfAbsent(MessagingOperations messaging, ProcessSpec spec,
			StartOptions options) {
		if (messaging instanceof LifecycleOperations lifecycle) {
			return lifecycle.start(List.of(spec), options.withCheckExisting(false)).toCompletionStage();
		}
		throw new UnsupportedOperationException(("%s cannot start process '%s': implement LifecycleOperations, "
				+ "or override the methods that take a ProcessSpec")
			.formatted(messaging.getClass().getName(), spec.id()));
	}

}
