/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;

import io.processhub.context.ManagedProcessHubs;

/**
 * Lets the hubs accept processes once the application is ready, unless they accept them
 * already. Runs before the application's own listeners, because those may start
 * processes.
 *
 * @param hubs the hubs of the application
 */
record ReadyListener(ManagedProcessHubs hubs) implements ApplicationListener<ApplicationReadyEvent>, Ordered {

	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		this.hubs.takeProcesses();
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE + 100;
	}

}
