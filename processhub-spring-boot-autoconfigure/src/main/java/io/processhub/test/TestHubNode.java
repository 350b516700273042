/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import io.processhub.core.ProcessHubTemplate;

/**
 * A node that a test has added to a hub. The application's hook handlers are not called
 * for events on this node.
 *
 * @since 0.1.0
 * @see ProcessHubTester#startNode(String)
 */
public final class TestHubNode {

	private final ProcessHubTester tester;

	private final InMemoryHub hub;

	private final InMemoryNode node;

	TestHubNode(ProcessHubTester tester, InMemoryHub hub, InMemoryNode node) {
		this.tester = tester;
		this.hub = hub;
		this.node = node;
	}

	/**
	 * Return the name of the node.
	 * @return the name
	 */
	public String name() {
		return this.node.name();
	}

	/**
	 * Return the operations of the hub on this node.
	 * @return a template for this node; hook handlers that are registered through it
	 * receive the events of this node
	 */
	public ProcessHubTemplate operations() {
		return this.node.template();
	}

	/**
	 * Return the instance of a process that runs on this node.
	 * @param <T> the expected type
	 * @param id the process id
	 * @param type the class of the process, or one of its supertypes
	 * @return the target object, even if the process is proxied
	 * @throws IllegalStateException if the process does not exist or is not running on
	 * this node
	 * @throws IllegalArgumentException if the process is not of the given type
	 */
	public <T> T process(String id, Class<T> type) {
		return this.node.process(id, type);
	}

	/**
	 * Shut this node down gracefully, and wait until it has handed its processes over to
	 * the other nodes. Manual time advances by one second or slightly more.
	 */
	public void stop() {
		this.tester.stop(this.hub, this.node);
	}

	/**
	 * Simulate a crash of this node, and wait for the failover. The other nodes detect
	 * the loss immediately, and restart the processes from their last checkpoints. The
	 * instances on this node are stopped after it has been removed from the cluster.
	 * Manual time advances by one second or slightly more.
	 */
	public void kill() {
		this.tester.kill(this.hub, this.node);
	}

}
