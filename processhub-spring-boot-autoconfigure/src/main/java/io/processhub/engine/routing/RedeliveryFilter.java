/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Detects a call that reaches this node twice because a node on its route was lost.
 * <p>
 * A caller redelivers a call when the last node known to have it leaves the cluster. That
 * node may already have forwarded the call without the caller having been notified. In
 * that case, the original and the redelivered call both arrive at the node of the
 * process, in either order. The later one is dropped, because the reply to the earlier
 * one goes directly to the caller. Only forwarded and redelivered calls are recorded, so
 * there is no overhead for other calls.
 */
final class RedeliveryFilter {

	/**
	 * The number of recent calls that are remembered.
	 */
	static final int CAPACITY = 10_000;

	/**
	 * The accepted calls, each mapped to the member id that this node had when the call
	 * arrived. When this node gets a new member id, it discards the earlier calls without
	 * a reply. An entry with a former member id therefore does not count as a duplicate.
	 */
	private final Map<Call, String> accepted = new LinkedHashMap<>() {

		@Override
		protected boolean removeEldestEntry(Map.Entry<Call, String> eldest) {
			return size() > CAPACITY;
		}

	};

	/**
	 * Record the arrival of a call.
	 * @param origin the member id of the caller
	 * @param correlation the number of the call on that member
	 * @param local the current member id of this node
	 * @return {@code false} if this node already has the call, or has replied to it
	 */
	synchronized boolean accept(String origin, long correlation, String local) {
		String previous = this.accepted.put(new Call(origin, correlation), local);
		return !local.equals(previous);
	}

	/**
	 * Forget a call that this node has not handled, so that it is not dropped as a
	 * duplicate if it arrives again.
	 */
	synchronized void release(String origin, long correlation) {
		this.accepted.remove(new Call(origin, correlation));
	}

	private record Call(String origin, long correlation) {

	}

}
