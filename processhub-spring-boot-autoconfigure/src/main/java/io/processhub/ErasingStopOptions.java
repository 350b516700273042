/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Duration;

/**
 * {@link StopSettings} that erase the processes.
 */
record ErasingStopOptions(StopOptions options) implements StopSettings {

	@Override
	public Duration timeout() {
		return this.options.timeout();
	}

	@Override
	public boolean disableLogging() {
		return this.options.disableLogging();
	}

	@Override
	public boolean erase() {
		return true;
	}

	@Override
	public StopSettings withTimeout(Duration timeout) {
		return new ErasingStopOptions(this.options.withTimeout(timeout));
	}

	@Override
	public StopSettings withDisableLogging(boolean disableLogging) {
		return new ErasingStopOptions(this.options.withDisableLogging(disableLogging));
	}
}
