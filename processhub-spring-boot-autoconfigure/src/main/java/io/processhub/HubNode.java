/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

/**
 * A node of a hub, that is, one running instance of the application. Nodes are equal if
 * their ids are equal.
 *
 * @param id the unique id of the node, which is generated at startup. It changes when the
 * node restarts, but not after a network partition
 * @param name the human-readable name of the node ({@code processhub.node-name}). The
 * placement of processes is based on this name, so it should be unique and stay the same
 * after a restart
 * @since 0.1.0
 */
public record HubNode(String id, String name) {

	@Override
	public boolean equals(Object other) {
		return this == other || (other instanceof HubNode that && this.id.equals(that.id));
	}

	@Override
	public int hashCode() {
		return this.id.hashCode();
	}

	@Override
	public String toString() {
		return this.name + "(" + this.id + ")";
	}

}
