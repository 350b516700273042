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
 * Lets the hubs accept processes on this node once the application is ready. This has no
 * effect on hubs that have accepted processes since they started. Runs before the
 * application's own {@code ApplicationReadyEvent} listeners, because those may start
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
