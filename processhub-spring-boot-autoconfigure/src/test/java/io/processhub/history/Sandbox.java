/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Assumptions;

/**
 * The environment of a {@link HistoryRun}: a network without a route to the outside, in
 * which the run may create namespaces and packet filters. Every process in the sandbox
 * ends with the run.
 */
final class Sandbox {

	/**
	 * Fails unless the tools are installed and the kernel has the features that the run
	 * uses.
	 */
	private static final String PROBE = "ls /usr/lib/postgresql/*/bin/postgres && env kill -0 $$"
			+ " && ip link add name probe type bridge && ip link add type veth && nsenter --version && unshare --net"
			+ " nft 'add table ip t; add chain ip t c { type filter hook input priority 0; };"
			+ " add rule ip t c meta l4proto tcp reject with tcp reset'";

	private static final String IMAGE = "processhub-history-test";

	private static final String DOCKERFILE = """
			FROM %s
			RUN apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \\
			    openjdk-25-jre-headless iproute2 nftables postgresql procps
			""".formatted(System.getProperty("history.base-image", "debian:trixie"));

	private Sandbox() {
	}

	/**
	 * Return the command that starts a JVM in new namespaces or, where that is not
	 * possible, in a container. The test is skipped if neither is possible.
	 * @param directory the directory that the JVM writes to
	 * @param readable the files and directories that it reads
	 * @return the command, to which the arguments of the JVM are added
	 */
	static List<String> java(Path directory, List<String> readable) {
		try {
			return inNamespaces();
		}
		catch (IllegalStateException noNamespaces) {
			try {
				return inContainer(directory, readable);
			}
			catch (IllegalStateException noContainer) {
				String reason = ("History test: skipped, because it needs either network namespaces with iproute2, "
						+ "nftables and PostgreSQL (%s) or Docker (%s)")
					.formatted(noNamespaces.getMessage(), noContainer.getMessage());
				System.out.println(reason);
				return Assumptions.abort(reason);
			}
		}
	}

	private static List<String> inNamespaces() {
		List<String> unshare = List.of("unshare", "--net", "--ipc", "--pid", "--fork", "--kill-child", "--mount-proc");
		if (!"root".equals(System.getProperty("user.name"))) {
			// Mapping the user to root would also grant the capabilities, but PostgreSQL
			// refuses to run as root
			unshare = Commands.concat(unshare, "--map-current-user", "--keep-caps");
		}
		Commands.run("", Commands.concat(unshare, "sh", "-c", PROBE));
		return Commands.concat(unshare, Path.of(System.getProperty("java.home"), "bin", "java").toString());
	}

	private static List<String> inContainer(Path directory, List<String> readable) {
		Commands.run("", List.of("docker", "version", "--format={{.Server.Version}}"));
		Commands.run(DOCKERFILE, List.of("docker", "build", "--quiet", "--tag", IMAGE, "-"));
		List<String> run = new ArrayList<>(List.of("docker", "run", "--rm", "--interactive", "--network=none",
				"--cap-add=NET_ADMIN", "--cap-add=SYS_ADMIN", "--volume=" + directory + ":" + directory));
		readable.stream().distinct().forEach((path) -> run.add("--volume=" + path + ":" + path + ":ro"));
		Commands.run("", Commands.concat(run, IMAGE, "sh", "-c", PROBE));
		return Commands.concat(run, IMAGE, "java");
	}

}
