/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.processhub.annotation.HubProcess;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;
import io.processhub.process.ProcessStart;

/**
 * Logs the properties of its context.
 */
@HubProcess("probe")
class Probe implements ProcessLifecycle {

	private static final Logger logger = LoggerFactory.getLogger(Probe.class);

	@Override
	public void started(ProcessContext context) {
		logger.info("id={} type={} hub={}", context.id(), context.type(), context.hub());
		logger.info("argument={} tag={} metadata={}", context.argument(), context.tag(), context.metadata());
		logger.info("node={} role={} epoch={}", context.node().name(), context.role(), context.epoch());
		context.previousNode().ifPresent((node) -> logger.info("Came from {}", node.name()));
		if (context.startCause() == ProcessStart.TAKEN_OVER && !context.isStateRestored()) {
			logger.warn("Failed over without state");
		}
	}

}
