/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.util.List;

import org.apache.commons.logging.Log;

/**
 * A warning that is logged when it is raised, and is reported until it is cleared. This
 * class is thread-safe.
 */
public final class ClusterWarning implements WarningSource {

	private final Log logger;

	private volatile List<String> current = List.of();

	public ClusterWarning(Log logger) {
		this.logger = logger;
	}

	/**
	 * Raise the warning. If the warning is already raised, only its text is replaced.
	 */
	public synchronized void raise(String text) {
		if (this.current.isEmpty()) {
			this.logger.warn(text);
		}
		this.current = List.of(text);
	}

	public synchronized void clear() {
		this.current = List.of();
	}

	@Override
	public List<String> warnings() {
		return this.current;
	}

}
