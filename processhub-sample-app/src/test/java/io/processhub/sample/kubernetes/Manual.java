/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.kubernetes;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The examples of {@code docs/operate/deployment.md}, as they stand.
 */
public final class Manual {

	private static final Pattern EXAMPLE = Pattern.compile("(?s)```yaml\n(.*?)```");

	private Manual() {
	}

	/**
	 * Return an example in YAML.
	 * @param text what it has, and no other
	 * @return the example
	 */
	public static String example(String text) {
		List<String> examples = EXAMPLE.matcher(new Host(Path.of("..", "docs")).read("operate/deployment.md"))
			.results()
			.map((match) -> match.group(1))
			.filter((example) -> example.contains(text))
			.toList();
		assertThat(examples).as("examples with '%s'", text).hasSize(1);
		return examples.get(0);
	}

	/**
	 * Return the properties for TLS and a quorum. The pods of a test have no volumes, so
	 * a directory with new certificates takes the place of the mounted secret.
	 * @param directory the directory in which to create the certificates
	 * @return the properties as YAML
	 */
	public static String tlsAndQuorum(Path directory) {
		Path script = Path.of("..", "docs", "tls", "make-certificates.sh").toAbsolutePath();
		new Host(directory).run(new ProcessBuilder("sh", script.toString(), directory.toString()));
		String mountPath = statefulSet().replaceFirst("(?s).*mountPath: (\\S+).*", "$1");
		return example("ssl.bundle: nodes").replace(mountPath, directory.toString());
	}

	/**
	 * Return the manifests of the StatefulSet and of what goes with it.
	 * @return the manifests
	 */
	public static String statefulSet() {
		return example("kind: StatefulSet");
	}

	/**
	 * Return the same with another number of pods.
	 * @param replicas how many
	 * @return the manifests
	 */
	public static String statefulSet(int replicas) {
		return statefulSet().replace("replicas: 3", "replicas: " + replicas);
	}

	/**
	 * Return the same with a Deployment in place of the StatefulSet.
	 * @param strategy how it is updated, as YAML in one line
	 * @return the manifests
	 */
	public static String deployment(String strategy) {
		return statefulSet().replace("kind: StatefulSet", "kind: Deployment")
			.replaceFirst("serviceName: .*", "strategy: " + strategy)
			.replaceFirst(" *podManagementPolicy: .*\n", "");
	}

}
