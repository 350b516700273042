/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import io.processhub.core.ProcessHubTemplate;

/**
 * A node that a test has added to a hub. Hooks of the application are not called for what
 * happens on it.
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
	 * Return the hub as this node sees it.
	 * @return its operations; hooks are told of what happens on this node
	 */
	public ProcessHubTemplate operations() {
		return this.node.template();
	}

	/**
	 * Return the instance of a process that is on this node.
	 * @param <T> the type
	 * @param id the process id
	 * @param type its class, or a type that it has
	 * @return the object itself, also if the process is proxied
	 * @throws IllegalStateException if there is no such process, or it is not up here
	 * @throws IllegalArgumentException if it is of another type
	 */
	public <T> T process(String id, Class<T> type) {
		return this.node.process(id, type);
	}

	/**
	 * Shut the node down: it hands its processes over to the other nodes. Returns when
	 * they are there. Manual time goes on by a second or a little more.
	 */
	public void stop() {
		this.tester.stop(this.hub, this.node);
	}

	/**
	 * Kill the node: the other nodes notice it at once, and take over its processes, with
	 * the last copies of their states. Returns when they have. Manual time goes on by a
	 * second or a little more. The instances on the node are told to stop after the
	 * others have noticed.
	 */
	public void kill() {
		this.tester.kill(this.hub, this.node);
	}

}
