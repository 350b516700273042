/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Map;

import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

import org.jspecify.annotations.Nullable;

import org.springframework.util.StreamUtils;
import org.springframework.util.StringUtils;

/**
 * Sends HTTP requests to the Kubernetes API with the credentials of a pod. Hazelcast's
 * own client is not used, because it does not expose the {@code Retry-After} header.
 *
 * @param url the base URL of the API
 * @param token the token of the service account
 * @param certificate the trusted certificates of the API, in PEM format
 * @param direct whether to bypass the HTTP proxy that is configured for the JVM
 */
record KubernetesHttp(String url, String token, String certificate, boolean direct) {

	private static final int TIMEOUT_MILLIS = 10_000;

	/**
	 * The upper limit for a {@code Retry-After} delay.
	 */
	private static final long MAX_RETRY_AFTER_SECONDS = 30;

	/**
	 * Create a client for the configured API, or else for the API of the cluster in which
	 * this pod runs. The latter is contacted directly, because a proxy for outbound
	 * traffic cannot reach the addresses of the cluster.
	 * @param configuredUrl the URL that the application has configured, if any
	 * @param environment the environment variables of the pod
	 */
	static KubernetesHttp create(@Nullable String configuredUrl, Map<String, String> environment, String token,
			String certificate) {
		return (configuredUrl != null) ? new KubernetesHttp(configuredUrl, token, certificate, false)
				: new KubernetesHttp(inClusterUrl(environment), token, certificate, true);
	}

	private static String inClusterUrl(Map<String, String> environment) {
		String host = environment.get("KUBERNETES_SERVICE_HOST");
		if (!StringUtils.hasText(host)) {
			return "https://kubernetes.default.svc";
		}
		String port = environment.get("KUBERNETES_SERVICE_PORT");
		return "https://" + ((host.contains(":") && !host.startsWith("[")) ? "[" + host + "]" : host)
				+ (StringUtils.hasText(port) ? ":" + port : "");
	}

	/**
	 * Send a GET request.
	 * @param path the path and query to append to the base URL
	 * @return the response, regardless of its status
	 * @throws UncheckedIOException if no response is received
	 */
	ApiResponse get(String path) {
		try {
			URL target = URI.create(this.url + path).toURL();
			// Use HttpURLConnection instead of HttpClient, because it starts no threads,
			// and its read timeout also covers the body
			HttpURLConnection connection = (HttpURLConnection) (this.direct ? target.openConnection(Proxy.NO_PROXY)
					: target.openConnection());
			try {
				return execute(connection);
			}
			finally {
				connection.disconnect();
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private ApiResponse execute(HttpURLConnection connection) throws IOException {
		if (connection instanceof HttpsURLConnection secure) {
			secure.setSSLSocketFactory(trust().getSocketFactory());
		}
		connection.setConnectTimeout(TIMEOUT_MILLIS);
		connection.setReadTimeout(TIMEOUT_MILLIS);
		connection.setInstanceFollowRedirects(false);
		connection.setRequestProperty("Accept", "application/json");
		connection.setRequestProperty("Authorization", "Bearer " + this.token);
		int status = connection.getResponseCode();
		InputStream body = (status < HttpURLConnection.HTTP_BAD_REQUEST) ? connection.getInputStream()
				: connection.getErrorStream();
		return new ApiResponse(status, StreamUtils.copyToString(body, StandardCharsets.UTF_8),
				parseRetryAfter(String.valueOf(connection.getHeaderField("Retry-After"))));
	}

	private static Duration parseRetryAfter(String retryAfter) {
		return Duration.ofSeconds(
				retryAfter.matches("[0-9]{1,9}") ? Math.min(Long.parseLong(retryAfter), MAX_RETRY_AFTER_SECONDS) : 1);
	}

	private SSLContext trust() throws IOException {
		try {
			KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
			store.load(null, null);
			for (Certificate each : CertificateFactory.getInstance("X.509")
				.generateCertificates(new ByteArrayInputStream(this.certificate.getBytes(StandardCharsets.UTF_8)))) {
				store.setCertificateEntry(String.valueOf(store.size()), each);
			}
			TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
			trust.init(store);
			SSLContext context = SSLContext.getInstance("TLS");
			context.init(null, trust.getTrustManagers(), null);
			return context;
		}
		catch (GeneralSecurityException ex) {
			throw new IOException("The certificate of the API cannot be used: " + ex.getMessage(), ex);
		}
	}

	/**
	 * A response of the API.
	 *
	 * @param status the HTTP status
	 * @param body the JSON result or the error description
	 * @param retryAfter the delay before a throttled request may be retried
	 */
	record ApiResponse(int status, String body, Duration retryAfter) {

	}

}
