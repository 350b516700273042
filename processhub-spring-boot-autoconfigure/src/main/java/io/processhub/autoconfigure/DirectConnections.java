/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.concurrent.ThreadLocalRandom;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

import io.processhub.autoconfigure.bind.PropertyChecks;
import io.processhub.autoconfigure.threads.HubExecutors;
import io.processhub.cluster.direct.DirectSettings;
import io.processhub.cluster.netty.NettyLinks;
import io.processhub.cluster.tls.NodeTls;
import io.processhub.memory.MemoryBudget;
import io.processhub.time.HubScheduler;

/**
 * Creates the settings for direct connections between nodes, unless they are disabled or
 * Netty is not on the classpath.
 */
final class DirectConnections {

	private static final String PREFIX = "processhub.cluster.";

	private static final Log logger = LogFactory.getLog(DirectConnections.class);

	private DirectConnections() {
	}

	static @Nullable DirectSettings create(ClusterProperties properties, @Nullable NodeTls tls, HubExecutors executors,
			HubScheduler scheduler, MemoryBudget memory) {
		Integer port = properties.directPort();
		if (port != null) {
			PropertyChecks.between(PREFIX + "direct-port", port, 1, 65_535);
		}
		PropertyChecks.atLeast(PREFIX + "threads.control", properties.threads().control(), 1);
		if (!properties.directMessages() || !isPresent("io.netty.channel.nio.NioIoHandler")) {
			return null;
		}
		if (tls != null && !isPresent("io.netty.handler.ssl.SslHandler")) {
			logger.info("Messages go through Hazelcast: with TLS, the faster connections need io.netty:netty-handler");
			return null;
		}
		return new DirectSettings(new NettyLinks(tls), (port != null) ? port : 0, scheduler,
				executors.control(properties.threads().control()), () -> ThreadLocalRandom.current().nextLong(),
				memory);
	}

	private static boolean isPresent(String type) {
		return ClassUtils.isPresent(type, DirectConnections.class.getClassLoader());
	}

}
