/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * A description of a process, as recorded in the local registry.
 *
 * @since 0.1.0
 */
public interface ProcessInfo {

	/**
	 * Return the id of the process.
	 * @return the id
	 */
	String id();

	/**
	 * Return the type of the process.
	 * @return the type
	 */
	String type();

	/**
	 * Return the tag of the process.
	 * @return the tag, or {@code null} if there is none
	 */
	@Nullable String tag();

	/**
	 * Return the metadata of the process.
	 * @return the key-value pairs
	 */
	Map<String, String> metadata();

	/**
	 * Return the policy that decides whether the process is restarted after it ends.
	 * @return the restart policy
	 */
	RestartPolicy restart();

	/**
	 * Return how long the process may take to stop.
	 * @return the shutdown timeout
	 */
	Duration shutdownTimeout();

	/**
	 * Return a spec equal to the one with which the process was started. Settings that
	 * are inherited from the process type or the hub are {@code null} in the spec;
	 * {@link #restart()}, {@link #shutdownTimeout()} and {@link #tag()} return the
	 * effective values. Each invocation deserializes the argument again.
	 * @return the spec
	 */
	ProcessSpec spec();

	/**
	 * Return the instances of the process.
	 * @return the instances, the active one first
	 */
	List<ProcessInstance> instances();

	/**
	 * Return the active instance.
	 * @return the first of {@link #instances()}
	 */
	default ProcessInstance instance() {
		return instances().get(0);
	}

	/**
	 * Return the node of the active instance.
	 * @return the node
	 */
	default HubNode node() {
		return instance().node();
	}

}
