/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import java.util.concurrent.ThreadFactory;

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
		return create(Thread.ofPlatform().daemon(), prefix);
	}

	/**
	 * Return a factory for virtual threads whose names have the given prefix.
	 */
	public static WorkerThreads virtual(String prefix) {
		return create(Thread.ofVirtual(), prefix);
	}

	private static WorkerThreads create(Thread.Builder builder, String prefix) {
		return new WorkerThreads(builder.name(prefix, 1).inheritInheritableThreadLocals(false).factory());
	}

	@Override
	public Thread newThread(Runnable task) {
		return this.threads.newThread(() -> {
			Thread.currentThread().setContextClassLoader(this.classLoader);
			task.run();
		});
	}

}
