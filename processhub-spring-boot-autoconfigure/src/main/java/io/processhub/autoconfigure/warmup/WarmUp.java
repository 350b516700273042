/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.warmup;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.NativeDetector;

import io.processhub.time.HubScheduler;
import io.processhub.work.WorkerThreads;

/**
 * Runs a {@link Rehearsal} in the background once the application is ready and a hub has
 * a second node. Without it, a node would load and link the code for a failover while
 * processes are down.
 */
public final class WarmUp implements ApplicationListener<ApplicationReadyEvent>, AutoCloseable {

	private static final Log logger = LogFactory.getLog(WarmUp.class);

	private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

	/**
	 * Static because all application contexts of a JVM share the loaded and compiled
	 * code.
	 */
	private static final AtomicBoolean rehearsed = new AtomicBoolean();

	private final HubScheduler scheduler;

	private final BooleanSupplier clustered;

	private final Runnable task;

	private @Nullable Thread thread;

	private boolean closed;

	/**
	 * Create a warm-up.
	 * @param clustered whether any hub has more than one node
	 */
	public WarmUp(HubScheduler scheduler, BooleanSupplier clustered) {
		this(scheduler, clustered, WarmUp::rehearseOnce);
	}

	WarmUp(HubScheduler scheduler, BooleanSupplier clustered, Runnable task) {
		this.scheduler = scheduler;
		this.clustered = clustered;
		this.task = task;
	}

	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		startIfClustered();
	}

	private synchronized void startIfClustered() {
		if (this.closed || this.thread != null) {
			return;
		}
		if (this.clustered.getAsBoolean()) {
			this.thread = WorkerThreads.platform("processhub-warm-up-caller-").newThread(this.task);
			this.thread.start();
		}
		else {
			this.scheduler.housekeeping().schedule(POLL_INTERVAL, this::startIfClustered);
		}
	}

	private static void rehearseOnce() {
		if (NativeDetector.inNativeImage() || rehearsed.getAndSet(true)) {
			return;
		}
		try (Rehearsal rehearsal = new Rehearsal()) {
			rehearsal.run();
			logger.debug("The warm-up has finished");
		}
		catch (Exception ex) {
			logger.debug("The warm-up has ended early, which affects only the speed of this node", ex);
		}
	}

	@Override
	public synchronized void close() {
		this.closed = true;
		if (this.thread != null) {
			this.thread.interrupt();
		}
	}

}
