/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.threads;

import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.SmartInitializingSingleton;

import io.processhub.work.InterruptPolicy;
import io.processhub.work.UserThreads;

/**
 * {@link InterruptPolicy} that withholds interrupts if the application has an embedded H2
 * file. H2 reads and writes its file on the thread that runs a statement. If that thread
 * is interrupted, the JDK closes the file channel, and the database fails for the whole
 * application.
 */
public final class H2FileInterruptPolicy implements InterruptPolicy, SmartInitializingSingleton {

	private static final Log logger = LogFactory.getLog(H2FileInterruptPolicy.class);

	private final BooleanSupplier detector;

	private volatile boolean hasFile;

	/**
	 * Create a policy.
	 * @param detector returns whether the application has an H2 file. It is called once,
	 * before the hubs start
	 */
	public H2FileInterruptPolicy(BooleanSupplier detector) {
		this.detector = detector;
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.hasFile = this.detector.getAsBoolean();
		if (this.hasFile) {
			logger.info("Tasks and handlers are cancelled without an interrupt, because an interrupt would close the "
					+ "application's H2 file. Check TaskContext.isCancelled() in long tasks");
		}
	}

	@Override
	public boolean mayInterrupt() {
		return !this.hasFile;
	}

	@Override
	public UserThreads userThreads(ThreadFactory loopThreads) {
		ClassLoader classLoader = Thread.currentThread().getContextClassLoader();
		return new UserThreads() {

			@Override
			public @Nullable Thread newThread(Runnable loop) {
				return mayInterrupt() ? loopThreads.newThread(loop) : new H2SafeLoopThread(loop, classLoader);
			}

			@Override
			public void interrupt(Thread thread) {
				if (mayInterrupt()) {
					thread.interrupt();
				}
			}

		};
	}

}
