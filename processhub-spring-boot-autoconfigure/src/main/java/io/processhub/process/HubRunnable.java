/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

/**
 * A background process that runs its own loop.
 * <p>
 * The loop runs on a dedicated thread, which is interrupted to stop the process.
 * Returning ends the process normally, and throwing an exception crashes it. If the
 * process also has message handlers, they run on other threads, concurrently with the
 * loop.
 * <p>
 * If the application has an embedded H2 file, which an interrupt would close, the
 * interrupt waits until the loop has left H2. A loop that writes to that file without
 * pausing must check {@link Thread#isInterrupted()} rather than
 * {@link Thread#interrupted()}.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface HubRunnable {

	/**
	 * Run until the work is done or the thread is interrupted.
	 * @param context the context of the instance
	 * @throws Exception if the process crashed
	 */
	void run(ProcessContext context) throws Exception;

}
