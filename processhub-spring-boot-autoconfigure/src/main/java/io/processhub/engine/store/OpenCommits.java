/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.store;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.processhub.store.StateSave;

/**
 * The commits with durable messages whose outcome this node has not heard. One may still
 * land after its instance has ended, so the next instance needs a higher epoch: under the
 * same one it could read the state before that commit, and write over it. Thread-safe.
 *
 * @since 0.1.0
 */
public final class OpenCommits {

	private final Map<String, Open> newest = new ConcurrentHashMap<>();

	public void begin(StateSave save) {
		this.newest.merge(save.id(), new Open(save.epoch(), save.revision()),
				(one, other) -> (one.revision() > other.revision()) ? one : other);
	}

	/**
	 * Note that a state is saved or fenced, so that no earlier one can land.
	 */
	public void end(StateSave save) {
		this.newest.computeIfPresent(save.id(), (id, open) -> (open.revision() > save.revision()) ? open : null);
	}

	/**
	 * Return whether a commit may still land if a process is taken under an epoch.
	 */
	boolean mayLand(String id, long epoch) {
		return this.newest.computeIfPresent(id, (key, open) -> (open.epoch() == epoch) ? open : null) != null;
	}

	private record Open(long epoch, long revision) {
	}

}
