/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.kubernetes;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The container of a pod: a process in the network of the pod, with the host name, the
 * files and the variables that a kubelet gives it.
 */
final class Container {

	private static final Pattern LABEL = Pattern.compile("metadata\\.labels\\['(.*)']");

	private final Host host;

	private final JsonNode pod;

	private final PodNetwork.Link link;

	private final List<String> command;

	private final String files;

	private final String api;

	private volatile @Nullable Process process;

	Container(Host host, JsonNode pod, PodNetwork.Link link, Family primary, List<String> command) {
		this.host = host;
		this.pod = pod;
		this.link = link;
		this.command = command;
		this.api = primary.api();
		this.files = link.name() + "-" + name();
		String namespace = pod.at("/metadata/namespace").asString();
		String names = pod.at("/spec/subdomain")
			.asStringOpt()
			.map((service) -> "%1$s.%2$s.%3$s.svc.cluster.local\t%1$s".formatted(name(), service, namespace))
			.orElse(name());
		write("hosts", "127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n"
				+ link.addresses().stream().map((each) -> each + "\t" + names + "\n").collect(Collectors.joining()));
		write("resolv.conf", """
				search %s.svc.cluster.local svc.cluster.local cluster.local
				nameserver %s
				options ndots:5
				""".formatted(namespace, primary.dns()));
		write("serviceaccount/namespace", namespace);
		write("serviceaccount/ca.crt", host.read(ControlPlane.CERTIFICATE));
	}

	private void write(String file, String text) {
		this.host.write(this.files + "/" + file, text);
	}

	private String name() {
		return this.pod.at("/metadata/name").asString();
	}

	void useToken(String token) {
		write("serviceaccount/token", token);
	}

	void start() {
		this.process = run(this.command);
	}

	/**
	 * Run a command as the container is run, and into its log.
	 */
	Process run(List<String> command) {
		return this.host.start(this.files + ".log", inside(command));
	}

	String exec(String script) {
		return this.host.run(inside(List.of("sh", "-ec", script)));
	}

	private ProcessBuilder inside(List<String> command) {
		ProcessBuilder builder = new ProcessBuilder(this.link.enter().split(" "));
		builder.command().addAll(List.of("unshare", "--mount", "--uts", "sh", "-ec", """
				hostname "$HOSTNAME"
				mount --bind "$0/hosts" /etc/hosts
				mount --bind "$0/resolv.conf" /etc/resolv.conf
				mount -t tmpfs tmpfs /var/run
				mount --bind -o X-mount.mkdir "$0/serviceaccount" /var/run/secrets/kubernetes.io/serviceaccount
				exec "$@"
				""", this.files));
		builder.command().addAll(command);
		builder.environment().keySet().retainAll(Set.of("PATH"));
		builder.environment().put("HOSTNAME", name());
		builder.environment().put("KUBERNETES_SERVICE_HOST", this.api);
		builder.environment().put("KUBERNETES_SERVICE_PORT", "443");
		for (JsonNode variable : this.pod.at("/spec/containers/0/env")) {
			builder.environment()
				.put(variable.path("name").asString(),
						variable.has("valueFrom") ? field(variable.at("/valueFrom/fieldRef/fieldPath").asString())
								: variable.path("value").asString(""));
		}
		return builder;
	}

	private String field(String path) {
		Matcher label = LABEL.matcher(path);
		return label.matches() ? this.pod.at("/metadata/labels").path(label.group(1)).asString("")
				: this.pod.requiredAt("/" + path.replace('.', '/')).asString();
	}

	Process process() {
		return Objects.requireNonNull(this.process);
	}

	String log() {
		return this.host.read(this.files + ".log");
	}

}
