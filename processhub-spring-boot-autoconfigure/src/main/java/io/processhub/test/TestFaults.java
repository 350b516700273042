/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

import io.processhub.supervisor.CommitFaults;

/**
 * The faults that a test has switched on through the {@link ProcessHubTester}.
 * Thread-safe.
 */
final class TestFaults implements CommitFaults {

	private final Set<Long> delivered = new HashSet<>();

	/**
	 * The pending kills. Each is selected by the process id and the message, and happens
	 * once.
	 */
	private final List<BiPredicate<String, Object>> kills = new ArrayList<>();

	private boolean twice;

	synchronized void deliverTwice() {
		this.twice = true;
	}

	synchronized void kill(BiPredicate<String, Object> selector) {
		this.kills.add(selector);
	}

	synchronized void reset() {
		this.twice = false;
		this.delivered.clear();
		this.kills.clear();
	}

	@Override
	public synchronized boolean isActive() {
		return this.twice || !this.kills.isEmpty();
	}

	@Override
	public synchronized boolean losesCommit(String processId, Object message, long messageId) {
		return this.kills.stream()
			.filter((kill) -> kill.test(processId, message))
			.findFirst()
			.map(this.kills::remove)
			.orElseGet(() -> this.twice && messageId != 0 && this.delivered.add(messageId));
	}

}
