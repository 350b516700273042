/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

/**
 * Forwards {@code GET} requests to one node, so that a browser keeps one address while
 * nodes are replaced. Like a load balancer, it responds with 502 if the node is down.
 */
final class ReverseProxy implements AutoCloseable {

	private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final ExecutorService executor = Executors.newCachedThreadPool();

	private final AtomicInteger badGateways = new AtomicInteger();

	private final HttpServer server;

	private volatile URI target;

	ReverseProxy(SampleClient node) throws IOException {
		this.target = node.address();
		this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		this.server.createContext("/", this::forward);
		this.server.setExecutor(this.executor);
		this.server.start();
	}

	String address() {
		return "http://127.0.0.1:" + this.server.getAddress().getPort();
	}

	/**
	 * Forward new requests to another node. Open responses are not affected.
	 */
	void routeTo(SampleClient node) {
		this.target = node.address();
	}

	int badGateways() {
		return this.badGateways.get();
	}

	private void forward(HttpExchange exchange) throws IOException {
		HttpRequest.Builder request = HttpRequest.newBuilder(this.target.resolve(exchange.getRequestURI()));
		for (String header : List.of("Accept", "Last-Event-ID")) {
			exchange.getRequestHeaders()
				.getOrDefault(header, List.of())
				.forEach((value) -> request.header(header, value));
		}
		try (exchange) {
			HttpResponse<InputStream> response;
			try {
				response = this.client.send(request.build(), BodyHandlers.ofInputStream());
			}
			catch (IOException ex) {
				exchange.sendResponseHeaders(502, -1);
				this.badGateways.incrementAndGet();
				return;
			}
			relay(response, exchange);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private static void relay(HttpResponse<InputStream> response, HttpExchange exchange) throws IOException {
		exchange.getResponseHeaders().put("Content-Type", response.headers().allValues("Content-Type"));
		exchange.sendResponseHeaders(response.statusCode(), 0);
		OutputStream out = exchange.getResponseBody();
		try (InputStream in = response.body()) {
			byte[] buffer = new byte[8192];
			for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
				out.write(buffer, 0, count);
				out.flush();
			}
		}
	}

	@Override
	public void close() {
		this.server.stop(0);
		this.executor.shutdownNow();
	}

}
