/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

import java.util.List;

import io.processhub.ProcessSpec;

/**
 * Describes a process that this node is about to start. A {@link ChildDataAlterer} can
 * still change its spec, including the metadata, and its nodes.
 *
 * @param hub the id of the hub
 * @param spec the spec of the process, whose id must not be changed
 * @param nodes the names of the nodes that the caller has requested for the process;
 * empty if the distribution strategy decides
 * @since 0.1.0
 */
public record ChildDataAlter(String hub, ProcessSpec spec, List<String> nodes) implements HookPayload {

	public ChildDataAlter {
		nodes = List.copyOf(nodes);
	}

	/**
	 * Return a copy with the given spec.
	 * @param spec the new spec, which must have the same process id
	 * @return the copy
	 */
	public ChildDataAlter withSpec(ProcessSpec spec) {
		return new ChildDataAlter(this.hub, spec, this.nodes);
	}

	/**
	 * Return a copy with the given nodes.
	 * @param nodes the names of the nodes that should run the process
	 * @return the copy
	 */
	public ChildDataAlter withNodes(List<String> nodes) {
		return new ChildDataAlter(this.hub, this.spec, nodes);
	}

}
