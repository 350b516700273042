/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import java.lang.reflect.Method;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Creates threads for user code. The thread that triggers their creation is an arbitrary
 * caller, so they inherit neither its inheritable thread-locals nor its context class
 * loader.
 */
public final class WorkerThreads implements ThreadFactory {

	private final ThreadFactory threads;

	private final ClassLoader classLoader = Thread.currentThread().getContextClassLoader();

	private WorkerThreads(ThreadFactory threads) {
		this.threads = threads;
	}

	/**
	 * Return a factory for daemon platform threads whose names have the given prefix.
	 */
	public static WorkerThreads platform(String prefix) {
		AtomicInteger number = new AtomicInteger();
		return new WorkerThreads((task) -> {
			Thread thread = new Thread(null, task, prefix + number.incrementAndGet(), 0, false);
			thread.setDaemon(true);
			return thread;
		});
	}

	/**
	 * Return a factory for virtual threads whose names have the given prefix.
	 * @throws IllegalStateException if this version of Java has no virtual threads
	 */
	public static WorkerThreads virtual(String prefix) {
		try {
			Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
			Class<?> type = Class.forName("java.lang.Thread$Builder$OfVirtual");
			type.getMethod("name", String.class, long.class).invoke(builder, prefix, 1L);
			type.getMethod("inheritInheritableThreadLocals", boolean.class).invoke(builder, false);
			Method factory = type.getMethod("factory");
			return new WorkerThreads((ThreadFactory) factory.invoke(builder));
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException("There are no virtual threads before Java 21", ex);
		}
	}

	@Override
	public Thread newThread(Runnable task) {
		return this.threads.newThread(() -> {
			Thread.currentThread().setContextClassLoader(this.classLoader);
			task.run();
		});
	}

}
