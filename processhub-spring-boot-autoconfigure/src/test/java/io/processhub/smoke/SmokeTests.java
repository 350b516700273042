/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.smoke;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs an application with no more on its class path than the starter brings, and with
 * each of what applications add to it.
 */
@Tag("slow")
class SmokeTests {

	private static final String STARTER = "spring-boot|spring-boot-autoconfigure|spring-boot-hazelcast|hazelcast"
			+ "|spring-(core|beans|aop|context|expression)|commons-logging|jakarta.annotation-api|jspecify|logback-.*"
			+ "|slf4j-api|log4j-.*|jul-to-slf4j|snakeyaml|micrometer-(commons|observation)";

	private static final String WEB = "|spring-web|spring-boot-(web-server|jackson)|jackson-.*";

	private static final String MVC = WEB + "|spring-webmvc|spring-boot-(webmvc|tomcat|servlet|http-converter)"
			+ "|tomcat-embed-.*|jakarta.servlet-api";

	private static final String WEBFLUX = WEB + "|spring-webflux|spring-boot-(webflux|netty|reactor.*|http-codec)"
			+ "|reactor-.*|reactive-streams|netty-.*";

	private static final String ACTUATOR = "|spring-boot-(actuator.*|health)|jackson-.*|spring-boot-jackson";

	private static final String MICROMETER = "|spring-boot-micrometer-.*|micrometer-(core|registry-prometheus)"
			+ "|prometheus-metrics-.*|HdrHistogram";

	@TempDir
	private Path directory;

	@Test
	void starterAlone() throws Exception {
		assertThat(run(STARTER)).contains("Hello from a process").noneMatch((line) -> line.startsWith("/"));
	}

	@Test
	void servletsWithoutActuator() throws Exception {
		assertThat(run(STARTER + MVC)).contains("Hello from a process", "/processhub 200", "/actuator/health 404");
	}

	@Test
	void actuatorWithoutMicrometer() throws Exception {
		assertThat(run(STARTER + MVC + ACTUATOR)).contains("Hello from a process", "/processhub 200",
				"/actuator/health 200", "/actuator/processhub 200");
	}

	@Test
	void webFlux() throws Exception {
		assertThat(run(STARTER + WEBFLUX + ACTUATOR + MICROMETER)).contains("Hello from a process", "/processhub 200",
				"/actuator/health 200", "/actuator/processhub 200");
	}

	private List<String> run(String libraries) throws IOException, InterruptedException {
		Path output = this.directory.resolve("output");
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "-Xmx256m", "-cp", classPath(libraries), SmokeApplication.class.getName(),
				"--processhub.cluster.port=" + FreePorts.next(), "--processhub.cluster.discovery=none",
				"--processhub.dashboard.enabled=true", "--server.port=0",
				"--management.endpoints.web.exposure.include=health,processhub",
				"--management.endpoint.processhub.access=read-only", "--logging.level.root=warn",
				"--logging.level.com.hazelcast=error")
			.redirectErrorStream(true)
			.redirectOutput(output.toFile())
			.start();
		try {
			assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("it ends").isTrue();
			List<String> lines = Files.readAllLines(output);
			assertThat(process.exitValue()).as(String.join("\n", lines)).isZero();
			assertThat(lines).noneMatch((line) -> line.contains(" WARN ") || line.contains(" ERROR "));
			return lines;
		}
		finally {
			process.destroyForcibly();
		}
	}

	private static String classPath(String libraries) {
		Pattern wanted = Pattern.compile("(" + libraries + ")-[0-9][^-]*(\\.Final.*)?\\.jar");
		return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
			.filter((entry) -> !entry.endsWith(".jar") || wanted.matcher(new File(entry).getName()).matches())
			.collect(Collectors.joining(File.pathSeparator));
	}

}
