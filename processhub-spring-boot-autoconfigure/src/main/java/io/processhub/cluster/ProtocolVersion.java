/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

/**
 * The version of the protocol between nodes. All nodes of a cluster have the same
 * version, and a node that finds another one refuses to start.
 */
public final class ProtocolVersion {

	/**
	 * The version of this node. Raise it with every change to what nodes exchange.
	 */
	public static final int CURRENT = 11;

	private ProtocolVersion() {
	}

	/**
	 * Explain to users that a node has another version, and name the remedy.
	 * @param node the subject of the sentence, such as {@code Node a at 10.0.0.1:5701}
	 */
	public static String describeMismatch(String node) {
		return ("%s runs a release of ProcessHub whose protocol differs from that of this node (version %d), so the two "
				+ "cannot work in one cluster. Stop all nodes, then start the new version")
			.formatted(node, CURRENT);
	}

}
