/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

/**
 * The permanent failure of a task or a message whose node has failed during each run. The
 * class name is part of the persistence format.
 */
@SuppressWarnings("serial")
public final class LostRunsException extends RuntimeException {

	public LostRunsException(int runs) {
		super("%d runs in a row were lost with their node. The task or handler may crash the JVM, for example by exhausting its memory"
			.formatted(runs), null, false, false);
	}

}
