/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.kubernetes;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

/**
 * Asks the API server with a token.
 *
 * @param http trusts the API server
 * @param server where it is
 * @param token says who asks
 */
record ApiClient(HttpClient http, URI server, String token) {

	static final JsonMapper JSON = JsonMapper.builder().build();

	static ApiClient of(URI server, String certificate, String token) {
		SslBundle trust = SslBundle.of(new PemSslStoreBundle(null, PemSslStoreDetails.forCertificate(certificate)));
		return new ApiClient(HttpClient.newBuilder()
			.version(HttpClient.Version.HTTP_1_1)
			.sslContext(trust.createSslContext())
			.build(), server, token);
	}

	ApiClient as(String token) {
		return new ApiClient(this.http, this.server, token);
	}

	int status(String path) {
		return send("GET", path, BodyPublishers.noBody()).join().statusCode();
	}

	JsonNode get(String path) {
		return send("GET", path, Map.of());
	}

	JsonNode send(String method, String path, Object body) {
		HttpResponse<String> response = send(method, path,
				method.equals("GET") ? BodyPublishers.noBody() : BodyPublishers.ofString(JSON.writeValueAsString(body)))
			.join();
		if (response.statusCode() >= 300) {
			throw new IllegalStateException("%s %s: %s".formatted(method, path, response.body()));
		}
		return JSON.readTree(response.body());
	}

	CompletableFuture<HttpResponse<String>> send(String method, String path, BodyPublisher body) {
		String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
		return this.http.sendAsync(request(path).header("Content-Type", type).method(method, body).build(),
				BodyHandlers.ofString());
	}

	/**
	 * Tell all objects and then their changes, until the API server ends.
	 */
	void watch(String path, Consumer<JsonNode> events) {
		// A watch that follows one which has been cut off for being slow may get no
		// answer
		HttpRequest request = request(path + "?watch=true&resourceVersion=0").timeout(Duration.ofSeconds(3)).build();
		try (Stream<String> lines = this.http.sendAsync(request, BodyHandlers.ofLines()).join().body()) {
			lines.map(JSON::readTree).forEach(events);
		}
	}

	private HttpRequest.Builder request(String path) {
		return HttpRequest.newBuilder(this.server.resolve(path)).header("Authorization", "Bearer " + this.token);
	}

}
