/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.KubernetesConfig;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

import io.processhub.cluster.hazelcast.discovery.HazelcastClusterKubernetesException.Reason;
import io.processhub.logging.Spelling;

/**
 * Looks up the pods of the cluster through the Kubernetes API, using the settings of
 * Hazelcast's own Kubernetes discovery. The service account files are read for each
 * lookup, because Kubernetes rotates them.
 */
public final class KubernetesAccess {

	private static final Log logger = LogFactory.getLog(KubernetesAccess.class);

	private static final Path SERVICE_ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

	/**
	 * How many times a request at startup is retried after HTTP 429 (Too Many Requests).
	 */
	private static final int MAX_THROTTLE_RETRIES = 10;

	private final Map<String, String> properties;

	private final Path serviceAccount;

	private final Consumer<Duration> sleeper;

	/**
	 * Create a new {@code KubernetesAccess}.
	 * @param properties the properties of Hazelcast's discovery
	 * @param serviceAccount the directory with the service account files of the pod
	 * @param sleeper waits for the given time before a throttled request is retried
	 */
	KubernetesAccess(Map<String, String> properties, Path serviceAccount, Consumer<Duration> sleeper) {
		this.properties = properties;
		this.serviceAccount = serviceAccount;
		this.sleeper = sleeper;
	}

	/**
	 * Create an instance that uses the service account of this pod.
	 * @param discovery the settings, which may still be modified afterwards
	 */
	KubernetesAccess(KubernetesConfig discovery) {
		this(discovery.getProperties(), SERVICE_ACCOUNT, KubernetesAccess::sleep);
	}

	/**
	 * Check that the pods can be looked up, if the application has enabled Hazelcast's
	 * own Kubernetes discovery. That discovery treats a denied request as an empty
	 * result, so each node would form its own cluster and run all processes.
	 * @throws HazelcastClusterKubernetesException if the lookup fails
	 */
	public static void check(Config config) {
		AdvancedNetworkConfig network = config.getAdvancedNetworkConfig();
		KubernetesConfig discovery = network.getJoin().getKubernetesConfig();
		if (network.isEnabled() && discovery.isEnabled()) {
			new KubernetesAccess(discovery).check();
		}
	}

	private static void sleep(Duration duration) {
		try {
			Thread.sleep(duration.toMillis());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Look up the pods before a member starts, with retries if the API is unavailable or
	 * throttles the request.
	 * @throws HazelcastClusterKubernetesException if the lookup fails
	 */
	List<KubernetesApi.Pod> check() {
		String retries = value("kubernetes-api-retries");
		return lookUpPods((retries != null) ? Integer.parseInt(retries) : 3, MAX_THROTTLE_RETRIES, true);
	}

	/**
	 * Look up the pods without retries.
	 * @throws HazelcastClusterKubernetesException if the lookup fails
	 */
	List<KubernetesApi.Pod> lookUpPodsOnce() {
		return lookUpPods(0, 0, false);
	}

	private List<KubernetesApi.Pod> lookUpPods(int retries, int throttleRetries, boolean startup) {
		String name = value("service-dns");
		if (name != null) {
			return List.of(new KubernetesApi.Pod(name, null));
		}
		KubernetesHttp http = KubernetesHttp.create(value("kubernetes-master"), System.getenv(),
				valueOrFile("api-token", "token"), valueOrFile("ca-certificate", "ca.crt"));
		KubernetesApi api = new KubernetesApi(http, namespace(), retries, throttleRetries, this.sleeper);
		String service = value("service-name");
		if (service != null) {
			List<KubernetesApi.Pod> pods = api.ofService(service);
			if (startup && pods.isEmpty()) {
				warnOfEmptyService(service, api.services());
			}
			return pods;
		}
		String serviceLabels = selector("service-label");
		return serviceLabels.isEmpty() ? api.pods(selector("pod-label")) : api.ofServices(serviceLabels);
	}

	/**
	 * Warn that a service has no pods. The start is not rejected, because the service may
	 * be created after its pods.
	 * @param services the services of the namespace, or an empty list if they are unknown
	 */
	private void warnOfEmptyService(String service, List<String> services) {
		String hint = (services.isEmpty() || services.contains(service)) ? ""
				: ". There is no such service. " + Spelling.nearest(service, services)
					.map("Did you mean '%s'?"::formatted)
					.orElse("The namespace has " + services);
		logger.warn(("Kubernetes knows no pod of the service '%s' in the namespace '%s', not even this one. Nodes "
				+ "find each other only if the service exists and selects their pods%s")
			.formatted(service, namespace(), hint));
	}

	/**
	 * Build a label selector from two settings, which list the label names and the label
	 * values.
	 */
	private String selector(String prefix) {
		String[] names = StringUtils.commaDelimitedListToStringArray(value(prefix + "-name"));
		String[] values = StringUtils.commaDelimitedListToStringArray(value(prefix + "-value"));
		return IntStream.range(0, names.length)
			.mapToObj((i) -> (i < values.length) ? names[i] + "=" + values[i] : names[i])
			.collect(Collectors.joining(","));
	}

	private String namespace() {
		return Stream
			.of(value("namespace"), System.getenv("KUBERNETES_NAMESPACE"), System.getenv("OPENSHIFT_BUILD_NAMESPACE"))
			.filter(Objects::nonNull)
			.findFirst()
			.orElseGet(() -> read("namespace"));
	}

	private String valueOrFile(String property, String file) {
		String value = value(property);
		return (value != null) ? value : read(file);
	}

	private String read(String file) {
		Path path = this.serviceAccount.resolve(file);
		try {
			return Files.readString(path).strip();
		}
		catch (IOException ex) {
			throw new HazelcastClusterKubernetesException(Reason.NO_TOKEN,
					"Cannot ask the Kubernetes API for the pods of the cluster: the file '%s' cannot be read."
						.formatted(path),
					"", "", ex);
		}
	}

	/**
	 * Return a setting of Hazelcast's discovery, which a system property or an
	 * environment variable can override.
	 */
	private @Nullable String value(String property) {
		String name = "hazelcast.kubernetes." + property;
		String variable = name.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
		return Stream.of(System.getProperty(name), System.getenv(name), System.getenv(variable))
			.filter(StringUtils::hasLength)
			.findFirst()
			.orElseGet(() -> this.properties.get(property));
	}

}
