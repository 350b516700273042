/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.store;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.processhub.store.StateSave;

/**
 * Tracks the commits with durable messages whose outcome this node does not know. Such a
 * commit may still take effect after its instance has ended, so the next instance needs a
 * higher epoch. Under the same epoch, it could read the state from before that commit and
 * then overwrite the commit. Thread-safe.
 */
public final class InDoubtCommits {

	private final Map<String, Open> newest = new ConcurrentHashMap<>();

	public void begin(StateSave save) {
		this.newest.merge(save.id(), new Open(save.epoch(), save.revision()),
				(one, other) -> (one.revision() > other.revision()) ? one : other);
	}

	/**
	 * Record that a save has succeeded or was fenced, so that no earlier commit can take
	 * effect any more.
	 */
	public void end(StateSave save) {
		this.newest.computeIfPresent(save.id(), (id, open) -> (open.revision() > save.revision()) ? open : null);
	}

	/**
	 * Return whether an in-doubt commit could still take effect after the process is
	 * taken under the given epoch.
	 */
	boolean isInDoubt(String id, long epoch) {
		return this.newest.computeIfPresent(id, (key, open) -> (open.epoch() == epoch) ? open : null) != null;
	}

	private record Open(long epoch, long revision) {
	}

}
