/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Distinguishes two nodes that share a name from a single node that was restarted. A
 * restarted node may join before its predecessor has been removed from the cluster, but
 * no more messages arrive from the predecessor, so their periods of activity do not
 * overlap. This class is thread-safe.
 */
final class DuplicateNameDetector {

	/**
	 * The time of the first message from each member.
	 */
	private final Map<String, Long> firstHeard = new ConcurrentHashMap<>();

	/**
	 * The time of the latest message from each member.
	 */
	private final Map<String, Long> lastHeard = new ConcurrentHashMap<>();

	void heard(String member, long now) {
		this.firstHeard.putIfAbsent(member, now);
		this.lastHeard.put(member, now);
	}

	/**
	 * Return whether the periods in which two members sent messages overlap.
	 */
	boolean wereActiveTogether(String one, String other) {
		return isHeardAfter(one, other) && isHeardAfter(other, one);
	}

	private boolean isHeardAfter(String one, String other) {
		Long last = this.lastHeard.get(one);
		Long first = this.firstHeard.get(other);
		return last != null && first != null && last - first > 0;
	}

	void retain(Collection<String> members) {
		this.firstHeard.keySet().retainAll(members);
		this.lastHeard.keySet().retainAll(members);
	}

}
