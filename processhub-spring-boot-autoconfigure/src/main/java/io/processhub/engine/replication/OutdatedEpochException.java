/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import io.processhub.ProcessUnavailableException;

/**
 * Signals that an instance cannot start, because another one has acquired the register
 * under a higher epoch. The start can be retried under a new assignment.
 */
public final class OutdatedEpochException extends ProcessUnavailableException {

	private final long higherEpoch;

	OutdatedEpochException(String hub, String id, long higherEpoch) {
		super(hub, id,
				"Process '%s' in hub '%s' cannot start because an instance with a higher epoch has acquired its state"
					.formatted(id, hub));
		this.higherEpoch = higherEpoch;
	}

	long higherEpoch() {
		return this.higherEpoch;
	}

}
