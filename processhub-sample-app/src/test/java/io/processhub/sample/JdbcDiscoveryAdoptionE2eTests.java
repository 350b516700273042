/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.sql.SQLException;
import java.time.Duration;

import org.h2.tools.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a cluster that switches to discovery through the database under load, by the
 * steps of the manual.
 */
@Tag("application")
@Tag("slow")
@Tag("extended")
class JdbcDiscoveryAdoptionE2eTests {

	private static final String TCP_IP = "--processhub.cluster.discovery=tcp-ip";

	private static final String JDBC = "--processhub.cluster.discovery=jdbc";

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("512m", "--sample.replay.enabled=false",
			"--processhub.cluster.interface=127.0.0.1", RollingRestart.PATIENCE)
		.withDatabase();

	@Test
	void noCallFailsAndNoStateIsLostInTwoDeployments() throws SQLException {
		Server database = Server.createTcpServer("-tcpPort", String.valueOf(FreePorts.next()), "-ifNotExists").start();
		try {
			cluster.startAnew(
					"--spring.datasource.url=jdbc:h2:tcp://127.0.0.1:%d/mem:adoption".formatted(database.getPort()));
			cluster.addNode(TCP_IP);
			cluster.addNode(TCP_IP);
			cluster.ensureNodes(2);
			RollingRestart.under(
					"to JDBC discovery", cluster.nodes(), (node) -> replace(node, JDBC,
							"--processhub.cluster.members=127.0.0.1", "--processhub.cluster.ssl.mode=prefer"),
					(node) -> replace(node, JDBC));
			assertThat(cluster.nodes()).allSatisfy((node) -> assertThat(node.get("/actuator/health/processHub").body())
				.contains("\"tls\":\"require\"", "\"plainConnections\":0"));
		}
		finally {
			database.stop();
		}
	}

	private static SampleNode replace(SampleNode node, String... arguments) {
		SampleNode successor = cluster.addNode(arguments);
		node.terminate();
		assertThat(node.awaitExit(Duration.ofSeconds(60))).isIn(0, 143);
		return successor;
	}

}
