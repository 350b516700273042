/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.bootstrap;

import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;

import com.hazelcast.internal.util.ConcurrencyUtil;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Prevents Hazelcast from starting a new thread for each operation on machines with one
 * or two processors.
 * <p>
 * Since 5.7, Hazelcast uses its default executor for callbacks for each operation that
 * returns an object. That is normally the common pool. If the common pool has only one
 * thread, Hazelcast starts a new thread for each task instead. The partition thread has
 * to wait for that start, which is slow on a busy machine. This class installs a pool
 * that reuses its threads.
 */
final class CompletionThreads {

	private static final Log logger = LogFactory.getLog(CompletionThreads.class);

	/**
	 * The maximum size of the pool. It is large because the pool replaces an executor
	 * that starts one thread per task: tasks may block, and must not delay other tasks.
	 */
	private static final int MAX = 64;

	/**
	 * How long an idle thread is kept. The pool outlives the application, and each thread
	 * retains the class loader of the thread that started it, so a short time avoids a
	 * class loader leak. For the same reason, the pool must not refer to classes of this
	 * library.
	 */
	private static final long KEEP_ALIVE_SECONDS = 1;

	private CompletionThreads() {
	}

	/**
	 * Make Hazelcast reuse its completion threads. The setting is global to the JVM, so
	 * an executor that other code has installed is left in place.
	 */
	static void reuse() {
		reuse(ForkJoinPool.getCommonPoolParallelism());
	}

	static void reuse(int parallelism) {
		try {
			Executor current = ConcurrencyUtil.getDefaultAsyncExecutor();
			// Replace only the thread-per-task executor that Hazelcast itself has
			// installed
			if (parallelism == 1 && current.getClass().getName().startsWith(ConcurrencyUtil.class.getName())) {
				ConcurrencyUtil.setDefaultAsyncExecutor(pool());
			}
		}
		catch (LinkageError ex) {
			logger.debug("Cannot access the default async executor of Hazelcast", ex);
		}
	}

	private static ForkJoinPool pool() {
		return new ForkJoinPool(MAX, ForkJoinPool.defaultForkJoinWorkerThreadFactory, null, true, 0, MAX, 1, null,
				KEEP_ALIVE_SECONDS, TimeUnit.SECONDS);
	}

}
