/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a cluster that changes from plain text to TLS, and then to another CA, under
 * calls.
 */
@Tag("application")
@Tag("slow")
@Tag("extended")
class TlsChangeE2eTests {

	private static final String RELOADED = "The SSL bundle 'nodes' has changed";

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("512m", "--sample.replay.enabled=false",
			RollingRestart.PATIENCE);

	@TempDir
	static Path directory;

	private final Map<SampleNode, Path> files = new HashMap<>();

	@Test
	void noCallFailsAndNoStateIsLost() {
		Certificates old = Certificates.makeIn(directory.resolve("old"));
		Certificates next = Certificates.makeIn(directory.resolve("next"));
		cluster.ensureNodes(3);
		// The first node of the last round only gets in if the others have taken their
		// new files
		RollingRestart.under("to TLS and another CA", cluster.nodes(), (node) -> replace(node, "allow", old),
				(node) -> replace(node, "prefer", old), (node) -> replace(node, "require", old),
				(node) -> reload(node, old, old, next), (node) -> reload(node, next, old, next),
				(node) -> reload(node, next, next), (node) -> replace(node, "require", next));
		assertThat(cluster.nodes()).allSatisfy((node) -> assertThat(node.get("/actuator/health/processHub").body())
			.contains("\"tls\":\"require\"", "\"plainConnections\":0"));
		assertThat(launch("require", old).whereAmI().nodes()).hasSize(1);
	}

	private SampleNode replace(SampleNode node, String mode, Certificates certificates) {
		node.terminate();
		assertThat(node.awaitExit(Duration.ofSeconds(60))).isIn(0, 143);
		return launch(mode, certificates);
	}

	private SampleNode launch(String mode, Certificates certificates) {
		Path own = directory.resolve("node-" + this.files.size());
		certificates.copyTo(own, certificates);
		SampleNode node = cluster.addNode(Certificates.arguments(own, mode));
		this.files.put(node, own);
		return node;
	}

	private SampleNode reload(SampleNode node, Certificates certificates, Certificates... trusted) {
		int logged = node.log().length();
		certificates.copyTo(this.files.get(node), trusted);
		SampleCluster.await(Duration.ofSeconds(30)).until(() -> node.log().indexOf(RELOADED, logged) >= 0);
		return node;
	}

}
