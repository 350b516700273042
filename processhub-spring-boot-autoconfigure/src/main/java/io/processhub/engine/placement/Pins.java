/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.placement;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.processhub.engine.support.HubContext;
import io.processhub.registry.Registry;

/**
 * Tracks the processes that were manually migrated to this node. They stay here until the
 * hub is rebalanced or this node stops accepting processes. Pins are local, so after a
 * failover such a process is placed like any other.
 */
public final class Pins {

	/**
	 * How long a pin is kept for a process that has not arrived on this node.
	 */
	private static final Duration ARRIVAL_TIMEOUT = Duration.ofMinutes(1);

	private final HubContext context;

	private final Registry registry;

	private final Map<String, Long> pinned = new ConcurrentHashMap<>();

	public Pins(HubContext context, Registry registry) {
		this.context = context;
		this.registry = registry;
	}

	public void pin(String process) {
		this.pinned.put(process, this.context.now());
	}

	public boolean contains(String process) {
		return !this.pinned.isEmpty() && this.pinned.containsKey(process);
	}

	/**
	 * Remove the pins of processes that are not assigned to this node, unless they may
	 * still arrive.
	 */
	public void removeStale() {
		long now = this.context.now();
		String local = this.context.node().id();
		this.pinned.entrySet()
			.removeIf((pin) -> this.registry.on(local, pin.getKey()) == null
					&& now - pin.getValue() > ARRIVAL_TIMEOUT.toNanos());
	}

	public void clear() {
		this.pinned.clear();
	}

}
