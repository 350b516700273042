/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.membership;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import io.processhub.cluster.Registration;

/**
 * Postpones the first migration after a promotion of backups until the hubs have failed
 * over. The migrations also replace the lost backups, so the delay is limited to about a
 * second.
 */
final class RebalanceDelay {

	private static final int MAX_POLLS = 100;

	private static final long POLL_NANOS = Duration.ofMillis(10).toNanos();

	private final List<BooleanSupplier> hubs = new CopyOnWriteArrayList<>();

	private final AtomicBoolean promoted = new AtomicBoolean();

	Registration register(BooleanSupplier failingOver) {
		this.hubs.add(failingOver);
		return () -> this.hubs.remove(failingOver);
	}

	void onPromotion() {
		this.promoted.set(true);
	}

	/**
	 * Block the migration thread of the master, which holds no lock at this point. An
	 * interrupt ends the wait.
	 */
	void beforeMigration() {
		int polls = this.promoted.getAndSet(false) ? MAX_POLLS : 0;
		while (polls-- > 0 && this.hubs.stream().anyMatch(BooleanSupplier::getAsBoolean)) {
			LockSupport.parkNanos(POLL_NANOS);
		}
	}

}
