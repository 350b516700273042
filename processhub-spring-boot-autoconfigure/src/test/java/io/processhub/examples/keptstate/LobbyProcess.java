/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.keptstate;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;

/**
 * Counts the visitors that the current instance has seen, and is never passivated.
 */
@HubProcess(value = "lobby", onDemand = "lobby-*", idle = "never")
class LobbyProcess {

	private transient int visitors;

	@OnMessage
	int enter(String name) {
		return ++this.visitors;
	}

}
