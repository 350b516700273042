/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import tools.jackson.databind.JsonNode;

import org.springframework.util.FileSystemUtils;

/**
 * A cluster with three machines in three zones, and the namespace {@code shop}. To be
 * registered as a static extension. Workloads and services are deleted after each test;
 * the logs stay in {@code target/e2e}. Tests are skipped unless the programs are on the
 * path and the JVM has been started by {@code src/test/isolated/bin/java}.
 */
public final class KubernetesCluster
		implements ExecutionCondition, BeforeAllCallback, AfterEachCallback, AfterAllCallback {

	static final String NAMESPACE = "shop";

	static final String CORE = "/api/v1/namespaces/" + NAMESPACE;

	private static final int LOG_LINES = 40;

	private final String options;

	private final List<Family> families;

	private @Nullable Parts parts;

	private int earlierRequests;

	/**
	 * Create a cluster.
	 * @param options further options of the API server
	 * @param families the kinds of addresses that it has, the primary one first
	 */
	public KubernetesCluster(String options, Family... families) {
		this.options = options;
		this.families = List.of(families);
	}

	@Override
	public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
		if (!Boolean.getBoolean("test.isolated")) {
			return ConditionEvaluationResult.disabled("This JVM has no network and no mounts of its own");
		}
		if (this.families.contains(Family.IPV6) && !Files.exists(Path.of("/proc/net/if_inet6"))) {
			return ConditionEvaluationResult.disabled("This machine has no IPv6");
		}
		return Stream.concat(ControlPlane.PROGRAMS.stream(), Stream.of("openssl", "curl"))
			.filter((program) -> !Host.has(program))
			.findFirst()
			.map((program) -> ConditionEvaluationResult.disabled("'%s' is not on the path".formatted(program)))
			.orElse(ConditionEvaluationResult.enabled("Kubernetes is installed"));
	}

	@Override
	public void beforeAll(ExtensionContext context) throws IOException {
		Path directory = Path.of(System.getProperty("sample.jar"))
			.resolveSibling("e2e")
			.resolve(context.getRequiredTestClass().getSimpleName());
		FileSystemUtils.deleteRecursively(directory);
		Host host = new Host(Files.createDirectories(directory));
		PodNetwork network = new PodNetwork(host, this.families);
		ControlPlane control = new ControlPlane(host, this.families, this.options);
		this.parts = new Parts(host, network, control, new Kubelet(host, control.admin(), network));
		api().send("POST", "/api/v1/namespaces", Map.of("metadata", Map.of("name", NAMESPACE)));
		for (String zone : List.of("a", "b", "c")) {
			api().send("POST", "/api/v1/nodes", Map.of("metadata",
					Map.of("name", "machine-" + zone, "labels",
							Map.of("topology.kubernetes.io/zone", zone, "kubernetes.io/hostname", "machine-" + zone)),
					"status", Map.of("capacity", Map.of("pods", "110"))));
		}
		await().until(() -> api().status(CORE + "/serviceaccounts/default") == 200);
	}

	@Override
	public void afterEach(ExtensionContext context) {
		if (context.getExecutionException().isPresent()) {
			for (Pod pod : allPods()) {
				List<String> lines = pod.log().lines().toList();
				System.out.println("[e2e] The end of the log of " + pod);
				lines.stream().skip(Math.max(0, lines.size() - LOG_LINES)).forEach(System.out::println);
			}
		}
		kubectl("delete --all --wait=false deployments,statefulsets,replicasets,services,endpointslices,roles,rolebindings");
		// A controller that has not heard of that yet makes new pods
		await()
			.until(() -> api().send("DELETE", CORE + "/pods", Map.of("gracePeriodSeconds", 0)).path("items").isEmpty());
		parts().kubelet().clear();
		this.earlierRequests += requests().size();
	}

	@Override
	public void afterAll(ExtensionContext context) {
		if (this.parts != null) {
			this.parts.kubelet().close();
			this.parts.control().close();
			this.parts.network().close();
		}
	}

	private Parts parts() {
		return Objects.requireNonNull(this.parts);
	}

	private ApiClient api() {
		return parts().control().admin();
	}

	/**
	 * Say what the pods with an image run from now on.
	 * @param image the name of the image, without a tag
	 * @param command its entry point
	 */
	public void provide(String image, List<String> command) {
		parts().kubelet().provide(image, command);
	}

	/**
	 * Write a file that pods can read.
	 * @param name its name
	 * @param text its content
	 * @return where it is
	 */
	public Path write(String name, String text) {
		return parts().host().write(name, text);
	}

	public void apply(String manifests) {
		kubectl("apply -f '%s'".formatted(write("manifests.yaml", manifests)));
	}

	/**
	 * Run {@code kubectl} as an administrator.
	 * @param arguments its arguments, as in a shell
	 * @return what it has printed
	 */
	public String kubectl(String arguments) {
		return parts().host().run("kubectl --kubeconfig=kubeconfig --cache-dir=kubectl " + arguments);
	}

	/**
	 * Return an object of the namespace.
	 * @param group the API group with its version, such as {@code apps/v1}
	 * @param path what follows the namespace, such as {@code deployments/orders}
	 * @return the object
	 */
	public JsonNode get(String group, String path) {
		return api().get("/apis/%s/namespaces/%s/%s".formatted(group, NAMESPACE, path));
	}

	/**
	 * Return the endpoints in the slices of a service.
	 * @param service its name
	 * @return the endpoints
	 */
	public List<JsonNode> endpoints(String service) {
		return get("discovery.k8s.io/v1", "endpointslices?labelSelector=kubernetes.io/service-name=" + service)
			.path("items")
			.valueStream()
			.flatMap((slice) -> slice.path("endpoints").valueStream())
			.toList();
	}

	/**
	 * Return the pods that run.
	 * @return the pods in the order of their start
	 */
	public List<Pod> pods() {
		return allPods().stream().filter((pod) -> !pod.isGone()).toList();
	}

	/**
	 * Return the pods that run or have run in this test.
	 * @return the pods in the order of their start
	 */
	public List<Pod> allPods() {
		return parts().kubelet().pods();
	}

	/**
	 * Return what pods have asked the API in this test.
	 * @return the requests, the oldest first
	 */
	public List<Request> requests() {
		String log = parts().host().read("audit.json");
		return log.substring(0, log.lastIndexOf('\n') + 1)
			.lines()
			.skip(this.earlierRequests)
			.map(ApiClient.JSON::readTree)
			.map(Request::of)
			.toList();
	}

	/**
	 * Do something while the API server is down.
	 * @param action what to do
	 */
	public void withoutApi(Runnable action) {
		parts().control().withoutApi(action);
	}

	/**
	 * Do something while the API server answers service accounts with 429.
	 * @param action what to do
	 */
	public void withBusyApi(Runnable action) {
		apply(BusyApi.LIMIT);
		try {
			BusyApi.occupy(api().as(kubectl("create token default").strip()), action);
		}
		finally {
			kubectl("delete flowschema scarce");
		}
	}

	static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(100)).ignoreExceptions();
	}

	private record Parts(Host host, PodNetwork network, ControlPlane control, Kubelet kubelet) {

	}

}
