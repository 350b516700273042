/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.http.HttpStatus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * What {@code tcpdump} sees on the ports of a cluster, whose nodes join, call each other
 * and are killed. Skipped without the program, or the right to capture.
 */
@Tag("application")
@Tag("slow")
@Tag("extended")
class TlsCaptureE2eTests {

	private static final int DEVICES = 100;

	private static final String ID = "secret-device";

	private static final String JDBC = "--processhub.cluster.discovery=jdbc";

	private static final String LOOPBACK = "--processhub.cluster.interface=127.0.0.1";

	private static final List<String> SECRETS = List.of(ID, "io.processhub.sample", "processhub.default.directory",
			"secret-guest");

	private static final Duration PATIENCE = Duration.ofSeconds(60);

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("512m", "--sample.replay.enabled=false",
			RollingRestart.PATIENCE)
		.withDatabase();

	@TempDir
	static Path directory;

	@Test
	void plainTextShowsEverything() throws Exception {
		cluster.startAnew("--processhub.store.jdbc.table-prefix=PLAIN_", JDBC, LOOPBACK,
				"--processhub.cluster.ssl.mode=off");
		String wire = capture(() -> work(2));
		assertThat(SECRETS).allMatch(wire::contains);
	}

	@Test
	void tlsShowsNothing() throws Exception {
		cluster.startAnew(Certificates.arguments(Certificates.makeIn(directory.resolve("tls")).directory(), "require"));
		assertEncrypted();
	}

	@Test
	void jdbcDiscoveryShowsNothingByDefault() throws Exception {
		cluster.startAnew("--processhub.store.jdbc.table-prefix=GENERATED_", JDBC, LOOPBACK);
		assertEncrypted();
	}

	private static void assertEncrypted() throws Exception {
		String wire = capture(() -> {
			work(3);
			cluster.node(2).kill();
			cluster.ensureNodes(3);
			assertThat(SampleCluster.ids(ID, DEVICES)).allSatisfy((id) -> assertThat(
					cluster.node(2).get("/api/devices/" + id + "/state").as(DeviceState.class).counter())
				.isEqualTo(3));
		});
		assertThat(wire.length()).isGreaterThan(500_000);
		assertThat(SECRETS).noneMatch(wire::contains);
		assertThat(List.of("processhub", "hazelcast", "nodes.internal")).noneMatch(wire::contains);
	}

	private static void work(int nodes) {
		// The first one has the file of the database
		cluster.ensureNodes(1);
		cluster.ensureNodes(nodes);
		cluster.node(0).post("/api/devices?count=%d&prefix=%s".formatted(DEVICES, ID)).expect(HttpStatus.CREATED);
		for (SampleNode node : cluster.nodes()) {
			SampleCluster.ids(ID, DEVICES)
				.forEach((id) -> node.post("/api/devices/" + id + "/increments").expect(HttpStatus.OK));
			node.post("/api/rooms/1/guests?name=secret-guest").expect(HttpStatus.OK);
		}
	}

	private static String capture(Runnable work) throws Exception {
		Path packets = Files.createTempFile(directory, "packets", ".pcap");
		Path log = directory.resolve("tcpdump.log");
		Process tcpdump = new ProcessBuilder("env", "tcpdump", "-i", "lo", "-B", "65536", "-U", "-w", "-",
				cluster.portFilter())
			.redirectOutput(packets.toFile())
			.redirectError(log.toFile())
			.start();
		try {
			SampleCluster.await(PATIENCE).until(() -> !tcpdump.isAlive() || Tool.read(log).contains("listening on"));
			assumeTrue(tcpdump.isAlive(), () -> Tool.read(log));
			work.run();
			// Packets are handed over in blocks, and heartbeats go on
			long size = Files.size(packets);
			SampleCluster.await(PATIENCE).pollDelay(Duration.ofSeconds(2)).until(() -> Files.size(packets) > size);
		}
		finally {
			tcpdump.destroy();
			tcpdump.waitFor();
		}
		SampleCluster.print("captured %d bytes: %s", Files.size(packets), Tool.read(log).lines().skip(1).toList());
		return Files.readString(packets, StandardCharsets.ISO_8859_1);
	}

}
