/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.threads;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * Clears well-known thread-local state, such as the MDC and the security context, from a
 * worker thread. This keeps values that user code failed to remove from leaking to the
 * next handler on the same thread.
 */
final class ThreadLocalCleaner implements Runnable {

	private static final Map<String, String> CLEARED_BY = Map.of("org.slf4j.MDC", "clear",
			"org.springframework.context.i18n.LocaleContextHolder", "resetLocaleContext",
			"org.springframework.security.core.context.SecurityContextHolder", "clearContext",
			"org.springframework.web.context.request.RequestContextHolder", "resetRequestAttributes");

	private final List<MethodHandle> methods = new ArrayList<>();

	ThreadLocalCleaner(@Nullable ClassLoader classLoader) {
		CLEARED_BY.forEach((holder, method) -> {
			try {
				this.methods.add(MethodHandles.publicLookup()
					.findStatic(ClassUtils.forName(holder, classLoader), method, MethodType.methodType(void.class)));
			}
			catch (ReflectiveOperationException | LinkageError ex) {
				// The library is not on the classpath, so there is nothing to clear for
				// it
			}
		});
	}

	/**
	 * Clear the thread-local state of the current thread.
	 */
	@Override
	public void run() {
		for (MethodHandle method : this.methods) {
			try {
				method.invokeExact();
			}
			catch (Throwable ex) {
				throw new IllegalStateException("A thread could not be cleared for the next handler", ex);
			}
		}
	}

}
