/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import io.processhub.cluster.ProtocolVersion;

/**
 * Exposes the version of the protocol between nodes to code outside the engine.
 */
public final class HubEngineVersion {

	public static final int PROTOCOL = ProtocolVersion.CURRENT;

	private HubEngineVersion() {
	}

}
