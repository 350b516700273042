/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.hazelcast.internal.json.Json;
import com.hazelcast.internal.json.JsonValue;
import com.hazelcast.internal.json.ParseException;
import com.hazelcast.spi.utils.RetryUtils;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.hazelcast.HazelcastClusterKubernetesException.Reason;
import io.processhub.cluster.hazelcast.KubernetesHttp.Answer;

/**
 * The part of the API of Kubernetes that tells the pods of a namespace.
 *
 * @param http asks the API
 * @param namespace the namespace
 * @param retries how often to ask again when it does not answer
 * @param pauses how often to ask again when it has too much to do
 * @param pause waits before it is asked again because it had too much to do
 */
record KubernetesApi(KubernetesHttp http, String namespace, int retries, int pauses, Consumer<Duration> pause) {

	private static final Pattern ACCOUNT = Pattern.compile("system:serviceaccount:([a-z0-9-]+:[a-z0-9.-]+)");

	private static final int OK = 200;

	private static final int UNAUTHORIZED = 401;

	private static final int FORBIDDEN = 403;

	private static final int NOT_FOUND = 404;

	private static final int TOO_MANY_REQUESTS = 429;

	private static final int SERVER_ERROR = 500;

	/**
	 * Return the pods behind a service.
	 * @param service the name of the service
	 * @throws HazelcastClusterKubernetesException if the API does not tell, or says that
	 * there is no such service
	 */
	List<Pod> ofService(String service) {
		Answer slices = get(slices() + "?labelSelector=kubernetes.io/service-name=" + service);
		if (!isRefused(slices)) {
			return read(slices, KubernetesJson::ofSlices);
		}
		Answer endpoints = get(core("endpoints/" + service));
		if (endpoints.status() == NOT_FOUND) {
			throw new HazelcastClusterKubernetesException(Reason.NO_SERVICE,
					"There is no service '%s' in the namespace '%s'.".formatted(service, this.namespace),
					this.namespace, "", null);
		}
		return read(endpoints, KubernetesJson::ofEndpoints);
	}

	/**
	 * Return the pods behind the services that have some labels.
	 * @param labels a label selector
	 */
	List<Pod> ofServices(String labels) {
		Answer slices = get(slices() + query(labels));
		return isRefused(slices) ? read(get(core("endpoints") + query(labels)), KubernetesJson::ofEndpoints)
				: read(slices, KubernetesJson::ofSlices);
	}

	/**
	 * Return the pods that have some labels.
	 * @param labels a label selector, which is empty for all pods
	 */
	List<Pod> pods(String labels) {
		return read(get(core("pods") + query(labels)), KubernetesJson::ofPods);
	}

	/**
	 * Return whether to ask for endpoints: the API or the role may be older than slices.
	 */
	private static boolean isRefused(Answer slices) {
		return slices.status() == FORBIDDEN || slices.status() == NOT_FOUND;
	}

	private static String query(String labels) {
		return labels.isEmpty() ? "" : "?labelSelector=" + URLEncoder.encode(labels, StandardCharsets.UTF_8);
	}

	private String slices() {
		return "/apis/discovery.k8s.io/v1/namespaces/" + this.namespace + "/endpointslices";
	}

	private String core(String what) {
		return "/api/v1/namespaces/" + this.namespace + "/" + what;
	}

	private List<Pod> read(Answer answer, Function<JsonValue, List<Pod>> reader) {
		check(answer);
		try {
			return reader.apply(Json.parse(answer.body()));
		}
		catch (ParseException | UnsupportedOperationException ex) {
			throw new HazelcastClusterKubernetesException(Reason.UNREACHABLE,
					"The answer of the Kubernetes API at %s cannot be read: %s.".formatted(this.http.url(),
							ex.getMessage()),
					this.namespace, "", ex);
		}
	}

	private void check(Answer answer) {
		if (answer.status() == OK) {
			return;
		}
		boolean refused = answer.status() == UNAUTHORIZED || answer.status() == FORBIDDEN;
		Matcher account = ACCOUNT.matcher(answer.body());
		throw new HazelcastClusterKubernetesException(refused ? Reason.FORBIDDEN : Reason.UNREACHABLE,
				(refused ? "The Kubernetes API does not allow this pod to look up the other nodes (HTTP status %d)."
						: "The Kubernetes API did not return the other nodes (HTTP status %d).")
					.formatted(answer.status()),
				this.namespace, account.find() ? account.group(1) : this.namespace + ":default", null);
	}

	private Answer get(String path) {
		try {
			Answer answer = RetryUtils.retry(() -> ask(path), this.retries);
			for (int i = 0; i < this.pauses && answer.status() == TOO_MANY_REQUESTS; i++) {
				this.pause.accept(answer.retryAfter());
				answer = RetryUtils.retry(() -> ask(path), this.retries);
			}
			return answer;
		}
		catch (UncheckedIOException ex) {
			throw new HazelcastClusterKubernetesException(Reason.UNREACHABLE,
					"The Kubernetes API at %s does not answer: %s.".formatted(this.http.url(), ex.getMessage()),
					this.namespace, "", ex);
		}
	}

	private Answer ask(String path) {
		Answer answer = this.http.get(path);
		if (answer.status() >= SERVER_ERROR) {
			throw new UncheckedIOException(new IOException("HTTP status " + answer.status()));
		}
		return answer;
	}

	/**
	 * Where a pod is.
	 *
	 * @param host one of its addresses, or a name
	 * @param zone the zone of its machine, or {@code null} if that is not told
	 */
	record Pod(String host, @Nullable String zone) {

	}

}
