/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import org.awaitility.core.ConditionFactory;

import io.processhub.sample.kubernetes.KubernetesCluster;
import io.processhub.sample.kubernetes.Manual;
import io.processhub.sample.kubernetes.Pod;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The application {@code orders} of the manual in a cluster. Its image has the sample
 * application with the properties of the manual, and with {@link InnerLoad}.
 */
final class Orders {

	static final String IMAGE = "registry.example.org/orders";

	/**
	 * The service for web requests, which leaves out pods that are not ready.
	 */
	static final String SERVICE = """
			apiVersion: v1
			kind: Service
			metadata: {name: orders}
			spec:
			  ipFamilyPolicy: PreferDualStack
			  selector: {app: orders}
			  ports: [{name: http, port: 80, targetPort: http}]
			""";

	private static final Duration TIMEOUT = Duration.ofSeconds(90);

	private final KubernetesCluster cluster;

	private final Map<Pod, PodNode> nodes = new ConcurrentHashMap<>();

	Orders(KubernetesCluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Have the pods that start from now on find each other by DNS.
	 * @param args further arguments
	 */
	void useDns(String... args) {
		provide("memory", List.of(unprotected(), dnsProperties()), args);
	}

	/**
	 * Let the nodes find each other by DNS, with the TLS and the quorum of the manual.
	 */
	void useDnsWithTlsAndQuorum() {
		Path certificates = this.cluster.write("tls/empty", "").getParent();
		String properties = Manual.example("service-dns:") + Manual.tlsAndQuorum(certificates);
		provide("memory", List.of(this.cluster.write("production.yml", properties)));
	}

	/**
	 * Have the pods that start from now on ask the API, with the rights of the manual.
	 * @param args further arguments
	 */
	void useApi(String... args) {
		this.cluster.apply(Manual.example("kind: Role") + "---\n" + SERVICE);
		useApiWithoutRights(args);
	}

	void useApiWithoutRights(String... args) {
		String common = Manual.example("service-dns:").replaceFirst(" *service-dns:.*\n", "");
		provide("memory", List.of(unprotected(), this.cluster.write("common.yml", common),
				this.cluster.write("api.yml", Manual.example("service-name:"))), args);
	}

	/**
	 * Let the nodes find each other through a database, which needs no configuration.
	 */
	void useDatabase(String url) {
		provide("default", List.of(this.cluster.write("defaults.yml", "")), "--spring.datasource.url=" + url);
	}

	private Path unprotected() {
		return this.cluster.write("unprotected.properties", """
				processhub.cluster.ssl.mode=off
				processhub.hubs.default.partition-tolerance.strategy=divergence
				""");
	}

	private Path dnsProperties() {
		return this.cluster.write("dns.yml", Manual.example("service-dns:"));
	}

	private void provide(String profile, List<Path> properties, String... args) {
		List<String> sample = UnpackedSample.present().options();
		List<String> command = new ArrayList<>(List.of(Tool.ofJdk("java"), "-Xmx256m", "-XX:TieredStopAtLevel=1",
				"-XX:+UseSerialGC", "-XX:-UsePerfData", sample.get(0), "-cp",
				sample.get(sample.size() - 1) + File.pathSeparator + innerLoad(), SampleApplication.class.getName(),
				"--spring.profiles.active=" + profile, "--sample.replay.enabled=false", "--server.address=::",
				"--inner-load=true", "--spring.config.additional-location="
						+ properties.stream().map((file) -> "file:" + file).collect(Collectors.joining(","))));
		command.addAll(List.of(args));
		this.cluster.provide(IMAGE, command);
	}

	/**
	 * Return a class path with no other class of the tests, for the application would
	 * take some of them for its beans.
	 */
	private Path innerLoad() {
		Path root = this.cluster.write("classes/empty", "").getParent();
		try {
			for (Class<?> type : InnerLoad.class.getNestMembers()) {
				String file = type.getName().replace('.', '/') + ".class";
				if (!Files.exists(root.resolve(file))) {
					Files.createDirectories(root.resolve(file).getParent());
					Files.copy(Path.of("target", "test-classes", file), root.resolve(file));
				}
			}
			return root;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Return the nodes whose pods run.
	 * @return the nodes in the order of their start
	 */
	List<PodNode> nodes() {
		return this.cluster.pods().stream().map((pod) -> this.nodes.computeIfAbsent(pod, PodNode::new)).toList();
	}

	/**
	 * Wait until so many pods run, and are ready.
	 * @param count how many
	 * @return the nodes
	 */
	List<PodNode> awaitReady(int count) {
		await().untilAsserted(() -> assertThat(this.cluster.pods()).hasSize(count).allMatch(Pod::isReady));
		return nodes();
	}

	/**
	 * Scale the StatefulSet up by one, and wait until the pod is ready.
	 * @return its log
	 */
	String addNode() {
		int count = nodes().size() + 1;
		this.cluster.kubectl("scale statefulset orders --replicas=" + count);
		return awaitReady(count).get(count - 1).pod().log();
	}

	/**
	 * Wait until so many pods run, and each sees so many nodes.
	 * @param pods how many pods
	 * @param seen how many nodes
	 */
	void awaitSeeing(int pods, int seen) {
		await().untilAsserted(() -> assertThat(nodes()).hasSize(pods)
			.allSatisfy((node) -> assertThat(node.whereAmI().nodes()).as(node.name()).hasSize(seen)));
	}

	static ConditionFactory await() {
		return SampleCluster.await(TIMEOUT).pollInterval(Duration.ofMillis(250));
	}

}
