/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.client;

import kotlin.ResultKt;
import kotlin.Unit;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.intrinsics.IntrinsicsKt;
import kotlinx.coroutines.reactor.MonoKt;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.core.KotlinDetector;

/**
 * Implements the suspending functions of a client. Requires
 * {@code kotlinx-coroutines-reactor}.
 */
final class SuspendingCalls {

	private SuspendingCalls() {
	}

	/**
	 * Make a call with the Reactor context of a coroutine, and suspend the coroutine
	 * until the reply arrives. Cancelling the coroutine cancels the call.
	 * @param unit whether the function returns {@code Unit}
	 * @param continuation the last argument of the function
	 * @return the value that the function returns on the JVM
	 */
	@SuppressWarnings("unchecked")
	static @Nullable Object await(ReactorCall call, boolean unit, Object continuation) {
		Continuation<Object> caller = (Continuation<Object>) continuation;
		Mono<Object> reply = unit ? call.toMono().then(Mono.just(Unit.INSTANCE)) : call.toMono();
		Object result;
		try {
			result = MonoKt.awaitSingleOrNull(reply, caller);
		}
		catch (RuntimeException | Error ex) {
			throw ex;
		}
		catch (Throwable ex) {
			// The proxy would wrap a checked exception in an UndeclaredThrowableException
			return resume(caller, ResultKt.createFailure(ex));
		}
		// The caller expects the instance of a value class boxed only when it is resumed
		return (result != null && KotlinDetector.isInlineClass(result.getClass())) ? resume(caller, result) : result;
	}

	private static Object resume(Continuation<Object> caller, Object result) {
		IntrinsicsKt.intercepted(caller).resumeWith(result);
		return IntrinsicsKt.getCOROUTINE_SUSPENDED();
	}

}
