/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.IntStream;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.boot.web.server.ConfigurableWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/**
 * Takes the next free port, unless {@code server.port} says which, so that further nodes
 * start with the same command. Logs the addresses of the orders and the dashboard.
 */
@Component
class WebAddress implements WebServerFactoryCustomizer<ConfigurableWebServerFactory> {

	private static final Log logger = LogFactory.getLog(WebAddress.class);

	private static final int FIRST_PORT = 8080;

	private static final int LAST_PORT = 8099;

	private final Environment environment;

	WebAddress(Environment environment) {
		this.environment = environment;
	}

	@Override
	public void customize(ConfigurableWebServerFactory factory) {
		if (!this.environment.containsProperty("server.port")) {
			IntStream.rangeClosed(FIRST_PORT, LAST_PORT)
				.filter(WebAddress::isFree)
				.findFirst()
				.ifPresent(factory::setPort);
		}
	}

	private static boolean isFree(int port) {
		try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
			return socket.isBound();
		}
		catch (IOException ex) {
			return false;
		}
	}

	@EventListener
	void started(WebServerInitializedEvent event) {
		String address = "http://localhost:" + event.getWebServer().getPort();
		if (this.environment.matchesProfiles("!memory")) {
			logger.info("Place an order at " + address + "/orders.html");
		}
		logger.info("The dashboard is at " + address + "/processhub");
	}

}
