/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.lang.reflect.Constructor;
import java.util.concurrent.CompletableFuture;

import kotlin.Unit;
import kotlin.coroutines.CoroutineContext;
import kotlinx.coroutines.BuildersKt;
import kotlinx.coroutines.CoroutineStart;
import kotlinx.coroutines.Deferred;
import kotlinx.coroutines.ExecutorsKt;
import kotlinx.coroutines.GlobalScope;
import kotlinx.coroutines.future.FutureKt;
import kotlinx.coroutines.reactor.ReactorContext;
import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;

import org.springframework.core.KotlinDetector;
import org.springframework.util.ReflectionUtils;

/**
 * The coroutine in which a suspending handler runs. The coroutine is dispatched by the
 * {@link HandlerScope}, and ends when the handler and all its children have ended.
 * Requires {@code kotlinx-coroutines-reactor}.
 */
final class CoroutineReply implements DeferredReply {

	private final Body body;

	private final Class<?> replyType;

	private @Nullable Deferred<Object> coroutine;

	private CoroutineReply(Body body, Class<?> replyType) {
		this.body = body;
		this.replyType = replyType;
	}

	static DeferredReply of(Body body, Class<?> replyType) {
		return new CoroutineReply(body, replyType);
	}

	@Override
	public CompletableFuture<@Nullable Object> start(HandlerScope scope) {
		CoroutineContext context = ExecutorsKt.from(scope).plus(new ReactorContext(Context.of(scope.context())));
		Deferred<Object> started = BuildersKt.async(GlobalScope.INSTANCE, context, CoroutineStart.UNDISPATCHED,
				(coroutineScope, continuation) -> invoke(continuation));
		this.coroutine = started;
		return FutureKt.asCompletableFuture(started).thenApply(this::toReply);
	}

	/**
	 * Invoke the handler. Checked exceptions pass unchanged, because Kotlin has none.
	 */
	@SuppressWarnings("unchecked")
	private <E extends Throwable> @Nullable Object invoke(Object continuation) throws E {
		try {
			return this.body.invoke(continuation);
		}
		catch (Throwable ex) {
			throw (E) ex;
		}
	}

	private @Nullable Object toReply(@Nullable Object value) {
		if (value == null || (value == Unit.INSTANCE && this.replyType == Void.class)) {
			return null;
		}
		// A function returns the instance of a value class boxed if it has suspended, and
		// otherwise may return the underlying value
		return (KotlinDetector.isInlineClass(this.replyType) && !this.replyType.isInstance(value)) ? box(value) : value;
	}

	private Object box(Object value) {
		Constructor<?> constructor = this.replyType.getDeclaredConstructors()[0];
		ReflectionUtils.makeAccessible(constructor);
		try {
			return constructor.newInstance(value);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException("Cannot create a " + this.replyType.getName(), ex);
		}
	}

	@Override
	public void cancel() {
		if (this.coroutine != null) {
			this.coroutine.cancel(null);
		}
	}

	/**
	 * Invokes a suspending function with a continuation.
	 */
	@FunctionalInterface
	interface Body {

		@Nullable Object invoke(Object continuation) throws Throwable;

	}

}
