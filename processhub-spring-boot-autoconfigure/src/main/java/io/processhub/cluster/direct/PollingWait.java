/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Waits for a condition by polling. A hub uses it at shutdown to wait until its outgoing
 * messages have been delivered.
 */
public final class PollingWait {

	private PollingWait() {
	}

	/**
	 * Wait until the condition is true, the timeout expires, or the thread is
	 * interrupted.
	 */
	public static void await(BooleanSupplier condition, Duration timeout) {
		long deadline = System.nanoTime() + timeout.toNanos();
		boolean interrupted = false;
		while (!interrupted && System.nanoTime() - deadline < 0 && !condition.getAsBoolean()) {
			try {
				Thread.sleep(1);
			}
			catch (InterruptedException ex) {
				interrupted = true;
			}
		}
		if (interrupted) {
			Thread.currentThread().interrupt();
		}
	}

}
