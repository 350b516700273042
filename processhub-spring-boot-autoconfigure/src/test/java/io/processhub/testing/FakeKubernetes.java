/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

/**
 * What the API of Kubernetes says of the pods of one service, on a loopback port. Each
 * pod exposes a web port before all others.
 */
public final class FakeKubernetes implements AutoCloseable {

	private static final String NAMESPACE = "/namespaces/shop/";

	private final HttpServer server;

	private final String service;

	private final Map<String, Integer> refusals = new LinkedHashMap<>();

	private final AtomicInteger busy = new AtomicInteger();

	private volatile List<String> pods = List.of();

	/**
	 * Start an API.
	 * @param service the name of the service, in the namespace {@code shop}
	 */
	public FakeKubernetes(String service) {
		this.service = service;
		try {
			this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.server.createContext("/", this::answer);
		this.server.start();
	}

	/**
	 * Say which pods there are.
	 * @param pods their addresses
	 * @return this
	 */
	public FakeKubernetes withPods(String... pods) {
		this.pods = List.of(pods);
		return this;
	}

	/**
	 * Refuse to tell about a kind of things.
	 * @param kind the kind, such as {@code pods}
	 * @param status the HTTP status to answer with
	 * @return this
	 */
	public FakeKubernetes refusing(String kind, int status) {
		this.refusals.put(kind, status);
		return this;
	}

	/**
	 * Have too much to do for some requests, and ask for a pause of seven seconds.
	 * @param requests how many
	 * @return this
	 */
	public FakeKubernetes busyFor(int requests) {
		this.busy.set(requests);
		return this;
	}

	/**
	 * Return what Hazelcast has to know to ask here.
	 * @return the properties of its discovery
	 */
	public Map<String, String> discovery() {
		return Map.of("kubernetes-master", "http://127.0.0.1:" + this.server.getAddress().getPort(), "api-token",
				"secret", "ca-certificate", "", "kubernetes-api-retries", "0");
	}

	private void answer(HttpExchange exchange) throws IOException {
		if (this.busy.getAndUpdate((left) -> Math.max(0, left - 1)) > 0) {
			exchange.getResponseHeaders().add("Retry-After", "7");
			exchange.sendResponseHeaders(429, -1);
			exchange.close();
			return;
		}
		String path = exchange.getRequestURI().getPath();
		String kind = path.contains(NAMESPACE)
				? path.substring(path.indexOf(NAMESPACE) + NAMESPACE.length()).replaceAll("/.*", "") : path;
		int status = "Bearer secret".equals(exchange.getRequestHeaders().getFirst("Authorization"))
				? this.refusals.getOrDefault(kind, 200) : 401;
		String json = (status != 200)
				? """
						{"kind":"Status","status":"Failure","code":%d,"message":"%s is forbidden: User \\"system:serviceaccount:shop:web\\"
						 cannot list resource"}"""
					.formatted(status, kind)
				: json(kind, exchange.getRequestURI().toString());
		byte[] body = json.getBytes(StandardCharsets.UTF_8);
		exchange.sendResponseHeaders(json.isEmpty() ? 404 : status, body.length == 0 ? -1 : body.length);
		try (OutputStream out = exchange.getResponseBody()) {
			out.write(body);
		}
	}

	private String json(String kind, String uri) {
		return switch (kind) {
			case "endpointslices" -> (uri.contains("=") && !uri.endsWith("=" + this.service)) ? "{\"items\":[]}"
					: """
							{"items":[{"metadata":{"name":"%1$s-1","labels":{"kubernetes.io/service-name":"%1$s"}},
							 "ports":[{"name":"http","port":8080}],"endpoints":%2$s}]}""".formatted(this.service,
							this.pods.isEmpty() ? "null"
									: "[" + each("{\"addresses\":[\"%s\"],\"conditions\":{\"ready\":false}}") + "]");
			case "endpoints" -> uri.endsWith("/" + this.service) ? this.pods.isEmpty() ? "{}" : """
					{"subsets":[{"ports":[{"name":"http","port":8080}],"notReadyAddresses":[%s]}]}"""
				.formatted(each("{\"ip\":\"%s\"}")) : "";
			case "pods" -> """
					{"items":[%s]}""".formatted(each("""
					{"metadata":{"name":"pod"},"spec":{"containers":[{"name":"app","ports":[{"containerPort":8080}]}]},
					 "status":{"podIP":"%s","containerStatuses":[]}}"""));
			default -> "";
		};
	}

	private String each(String pod) {
		return this.pods.stream().map(pod::formatted).collect(Collectors.joining(","));
	}

	@Override
	public void close() {
		this.server.stop(0);
	}

}
