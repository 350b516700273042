/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.operating;

import java.time.Duration;

import org.springframework.stereotype.Service;

import io.processhub.ProcessHubOperations;

@Service
class NodeMaintenance {

	private final ProcessHubOperations hub;

	NodeMaintenance(ProcessHubOperations hub) {
		this.hub = hub;
	}

	void begin(String node) {
		this.hub.drain(node, Duration.ofSeconds(30)).join();
	}

	void end(String node) {
		this.hub.undrain(node).join();
	}

	void relocate(String processId, String node) {
		this.hub.move(processId, node).join();
	}

}
