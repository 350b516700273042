/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

/**
 * Work for the streams of an instance that is done between two of its messages.
 *
 * @param streams the streams
 * @param task the work, which throws nothing
 * @param readOnly whether it leaves the state as it is
 */
record Errand(InstanceStreams streams, Runnable task, boolean readOnly) implements Tick {

	@Override
	public Object message() {
		return this.task;
	}

	@Override
	public boolean put() {
		return true;
	}

	@Override
	public boolean taken() {
		return !this.streams.hasEnded();
	}

	@Override
	public void handled(boolean failed) {
	}

}
