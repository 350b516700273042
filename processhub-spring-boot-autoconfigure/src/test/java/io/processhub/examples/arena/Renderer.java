/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.arena;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;

/**
 * A process that requires a node with a GPU.
 */
@HubProcess(value = "renderer", labels = "gpu")
class Renderer {

	@OnMessage
	String render(String scene) {
		return scene + ".png";
	}

}
