/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.junit.jupiter.EnabledIfDockerAvailable;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;

import org.springframework.http.HttpStatus;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Runs the sample application with the Compose file of the deployment guide.
 */
@Tag("container")
@Tag("slow")
@EnabledIfDockerAvailable
class ComposeContainerE2eTests {

	private static final int SIZE = 30;

	private static final Duration TIMEOUT = Duration.ofMinutes(5);

	private static final Path DIRECTORY = Path.of("target/e2e/ComposeContainerE2eTests").toAbsolutePath();

	private static final Path OUTPUT = DIRECTORY.resolve("compose.log");

	private static final String OVERRIDE = """
			services:
			  orders:
			    image: %s
			    volumes: ["%s:/sample.jar:ro"]
			    ports: !override ["127.0.0.1::8080"]
			    command: >-
			      java -Xmx192m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar /sample.jar
			      --spring.profiles.active=memory --sample.replay.enabled=false
			      --server.address=0.0.0.0 --server.port=8080
			""";

	private final String project = "processhub-" + UUID.randomUUID();

	@Test
	void replicasFormAClusterAndKeepTheirProcessesWhenScaledDown() throws IOException {
		assumeTrue(Tool.status(OUTPUT, DIRECTORY, TIMEOUT, List.of("sh", "-c", "command -v docker-compose")) == 0,
				"docker-compose is not installed");
		writeComposeFiles();
		try {
			compose("up --detach");
			awaitCluster(3, 0);
			node(1).post("/api/devices?prefix=compose&count=" + SIZE).expect(HttpStatus.CREATED);
			awaitCluster(3, SIZE);
			compose("up --detach --no-recreate --scale orders=2");
			awaitCluster(2, SIZE);
		}
		finally {
			Files.writeString(DIRECTORY.resolve("nodes.log"), compose("logs"));
			compose("down --timeout 0");
		}
	}

	private void writeComposeFiles() throws IOException {
		String guide = Files.readString(Path.of("../docs/operate/deployment.md"));
		int start = guide.indexOf("\nservices:");
		Files.writeString(DIRECTORY.resolve("compose.yaml"), guide.substring(start, guide.indexOf("```", start)));
		DockerImageName image = ImageNameSubstitutor.instance()
			.apply(DockerImageName.parse(System.getProperty("sample.base-image")));
		Files.writeString(DIRECTORY.resolve("compose.override.yaml"),
				OVERRIDE.formatted(image, System.getProperty("sample.jar")));
	}

	private void awaitCluster(int nodes, int processes) {
		Side cluster = new Side(IntStream.rangeClosed(1, nodes).mapToObj(this::node).toList());
		SampleCluster.await(ContainerCluster.START_TIMEOUT).untilAsserted(() -> cluster.assertSettled(processes));
	}

	private SampleClient node(int index) {
		URI address = URI.create("http://" + compose("port --index " + index + " orders 8080").strip());
		return new SampleClient("orders-" + index, () -> address) {
		};
	}

	private String compose(String arguments) {
		String command = "docker-compose --project-name " + this.project + " " + arguments;
		Tool.run(OUTPUT, DIRECTORY, TIMEOUT, List.of(command.split(" ")));
		return Tool.read(OUTPUT);
	}

}
