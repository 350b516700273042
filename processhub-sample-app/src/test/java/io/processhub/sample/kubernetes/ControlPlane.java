/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.kubernetes;

import java.net.URI;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The programs of Kubernetes: etcd, the API server with RBAC, the controllers of
 * workloads and services, the scheduler, and CoreDNS. The requests of service accounts
 * are written to an audit log.
 */
final class ControlPlane implements AutoCloseable {

	static final List<String> PROGRAMS = List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler",
			"kubectl", "coredns");

	static final String CERTIFICATE = "certs/apiserver.crt";

	private final Host host;

	private final List<Family> families;

	private final String options;

	private final String token = UUID.randomUUID().toString();

	private final Map<String, Process> processes = new HashMap<>();

	private final ApiClient admin;

	/**
	 * Start the programs.
	 * @param families the kinds of addresses that services may have, the default first
	 * @param options further options of the API server
	 */
	ControlPlane(Host host, List<Family> families, String options) {
		this.host = host;
		this.families = families;
		this.options = options;
		URI server = Family.uri("https", families.get(0).api(), 443);
		configure(server);
		start("etcd", "--data-dir=/run/etcd --unsafe-no-fsync");
		launchApi();
		KubernetesCluster.await().until(() -> Files.exists(host.file("certs/apiserver.key")));
		this.admin = ApiClient.of(server, host.read(CERTIFICATE), this.token);
		awaitApi();
		startClients();
	}

	private void startClients() {
		String client = "--kubeconfig=kubeconfig --leader-elect=false --secure-port=0 --kube-api-qps=500 ";
		start("kube-controller-manager", client
				+ "--controllers=deployment,replicaset,statefulset,disruption,endpoint,endpointslice,serviceaccount");
		start("kube-scheduler", client);
		start("coredns", "");
	}

	private void configure(URI server) {
		this.host.run("openssl genrsa -out accounts.key 2048");
		this.host.write("tokens.csv", this.token + ",admin,admin,system:masters");
		this.host.write("kubeconfig", """
				apiVersion: v1
				kind: Config
				current-context: test
				clusters: [{name: test, cluster: {server: "%s", certificate-authority: %s}}]
				users: [{name: admin, user: {token: %s}}]
				contexts: [{name: test, context: {cluster: test, user: admin, namespace: %s}}]
				""".formatted(server, CERTIFICATE, this.token, KubernetesCluster.NAMESPACE));
		this.host.write("audit.yaml", """
				apiVersion: audit.k8s.io/v1
				kind: Policy
				omitStages: [RequestReceived]
				rules: [{level: Metadata, userGroups: ["system:serviceaccounts"]}]
				""");
		this.host.write("Corefile", """
				.:53 {
					bind %s
					kubernetes cluster.local {
						kubeconfig kubeconfig test
					}
				}
				""".formatted(this.families.get(0).dns()));
	}

	private void start(String program, String options) {
		Optional.ofNullable(this.processes.get(program)).ifPresent(Host::kill);
		this.processes.put(program,
				this.host.start(program + ".log", new ProcessBuilder((program + " " + options).strip().split("\\s+"))));
	}

	private void launchApi() {
		// No controller would take the taint from a new machine
		start("kube-apiserver", """
				--etcd-servers=http://127.0.0.1:2379 --cert-dir=certs --secure-port=443
				--bind-address=%1$s --advertise-address=%1$s --service-cluster-ip-range=%2$s
				--service-account-key-file=accounts.key --service-account-signing-key-file=accounts.key
				--service-account-issuer=https://kubernetes.default.svc --token-auth-file=tokens.csv
				--authorization-mode=RBAC --audit-policy-file=audit.yaml --audit-log-path=audit.json
				--disable-admission-plugins=TaintNodesByCondition %3$s""".formatted(this.families.get(0).api(),
				this.families.stream().map(Family::serviceRange).collect(Collectors.joining(",")), this.options));
	}

	private void awaitApi() {
		KubernetesCluster.await().until(() -> this.admin.status("/readyz") == 200);
	}

	/**
	 * Kill the API server, do something, and start it again.
	 */
	void withoutApi(Runnable action) {
		Host.kill(Objects.requireNonNull(this.processes.get("kube-apiserver")));
		try {
			action.run();
		}
		finally {
			launchApi();
			awaitApi();
			// They would wait for up to a minute before they ask again
			startClients();
		}
	}

	ApiClient admin() {
		return this.admin;
	}

	@Override
	public void close() {
		this.processes.values().forEach(Host::kill);
		this.host.run("rm -r /run/etcd");
	}

}
