/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.health;

import java.time.Duration;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

import io.processhub.ProcessHubOperations;

/**
 * Health indicator for the process store of a hub. The status is {@code DOWN} when a
 * request has been waiting for the store for more than ten seconds. The check does not
 * query the store, so an idle hub does not detect an outage.
 *
 * @since 0.1.0
 */
public class ProcessStoreHealthIndicator extends AbstractHealthIndicator {

	private static final Duration MAX_LAG = Duration.ofSeconds(10);

	private final ProcessHubOperations hub;

	/**
	 * Create a new {@code ProcessStoreHealthIndicator}.
	 * @param hub the hub
	 */
	public ProcessStoreHealthIndicator(ProcessHubOperations hub) {
		super("The health of the store of hub '" + hub.hubId() + "' could not be read");
		this.hub = hub;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		Duration lag = this.hub.storeLag();
		builder.withDetail("lag", lag);
		if (lag.compareTo(MAX_LAG) > 0) {
			builder.down();
		}
		else {
			builder.up();
		}
	}

}
