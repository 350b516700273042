/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;

import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

import org.springframework.util.StreamUtils;

/**
 * Asks the API of Kubernetes as a pod does. Hazelcast's own client does not tell when the
 * API wants to be asked again.
 *
 * @param url where it is
 * @param token the token of the service account
 * @param certificate the certificates of the API, in PEM
 */
record KubernetesHttp(String url, String token, String certificate) {

	private static final int TIMEOUT_MILLIS = 10_000;

	/**
	 * The longest pause that the API may ask for.
	 */
	private static final long MAX_PAUSE_SECONDS = 30;

	/**
	 * Ask a question.
	 * @param path what comes after the URL
	 * @return what the API says, whatever its status
	 * @throws UncheckedIOException if it does not answer
	 */
	Answer get(String path) {
		try {
			// Unlike an HttpClient, this has no threads, and limits the wait for the body
			HttpURLConnection connection = (HttpURLConnection) URI.create(this.url + path).toURL().openConnection();
			try {
				return ask(connection);
			}
			finally {
				connection.disconnect();
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private Answer ask(HttpURLConnection connection) throws IOException {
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
		return new Answer(status, StreamUtils.copyToString(body, StandardCharsets.UTF_8),
				pause(String.valueOf(connection.getHeaderField("Retry-After"))));
	}

	private static Duration pause(String retryAfter) {
		return Duration
			.ofSeconds(retryAfter.matches("[0-9]{1,9}") ? Math.min(Long.parseLong(retryAfter), MAX_PAUSE_SECONDS) : 1);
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
	 * What the API says.
	 *
	 * @param status the HTTP status
	 * @param body the JSON, or what is wrong
	 * @param retryAfter when to ask again, if it has too much to do
	 */
	record Answer(int status, String body, Duration retryAfter) {

	}

}
