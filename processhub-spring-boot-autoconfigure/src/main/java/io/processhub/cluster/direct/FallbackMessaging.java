/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import io.processhub.cluster.Lane;
import io.processhub.cluster.Messaging;

/**
 * Messaging through the cluster library, which is slower than a direct connection but
 * always available.
 */
public interface FallbackMessaging extends Messaging, AutoCloseable {

	/**
	 * Record that a member runs the hub, because it has completed a handshake on a direct
	 * connection.
	 */
	void recordActivity(String member);

	/**
	 * Return whether all messages to a member on the given lane have been delivered or
	 * lost.
	 */
	boolean isIdle(String member, Lane lane);

	/**
	 * Return the number of queued and in-flight messages to a member on the given lane,
	 * without those that are known to be lost. The default implementation only
	 * distinguishes none from some.
	 */
	default int backlog(String member, Lane lane) {
		return isIdle(member, lane) ? 0 : 1;
	}

	@Override
	void close();

}
