/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.nio.file.Path;
import java.time.Duration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TrainingRunPostProcessor}.
 */
@Tag("slow")
class TrainingRunPostProcessorTests {

	@TempDir
	@SuppressWarnings("NullAway.Init")
	private Path directory;

	@Test
	void trainingRunOnACloudPlatformNeedsNoDatabase() throws Exception {
		Path output = this.directory.resolve("output");
		Process run = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "-Dspring.context.exit=onRefresh", "-cp",
				System.getProperty("java.class.path"), Application.class.getName(),
				"--logging.level.io.processhub=info", "--spring.main.web-application-type=none",
				"--spring.main.cloud-platform=kubernetes",
				"--spring.datasource.url=jdbc:h2:file:%s;IFEXISTS=TRUE".formatted(this.directory.resolve("missing")),
				"--processhub.cluster.port=" + FreePorts.next())
			.redirectErrorStream(true)
			.redirectOutput(output.toFile())
			.start();
		try {
			assertThat(run.waitFor(Duration.ofMinutes(2))).isTrue();
			assertThat(output).content()
				.contains("state is kept in the memory of this node. This node joins no other node");
			assertThat(run.exitValue()).isZero();
		}
		finally {
			run.destroyForcibly();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(DefaultDeploymentTests.Counter.class)
	static class Application {

		static void main(String[] args) {
			SpringApplication.run(Application.class, args);
		}

	}

}
