/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package example.guest;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import example.guest.shop.ShopApplication;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the {@link ShopApplication} with and without the starter. Each run has its own
 * JVM, because the mere presence of a jar can change an application.
 */
@Tag("slow")
class StarterComparisonTests {

	/**
	 * Matches the classpath entries that the starter brings.
	 */
	private static final Pattern STARTER = Pattern
		.compile("processhub-spring-boot-(autoconfigure|starter)|hazelcast[^/\\\\]*\\.jar|netty-[^/\\\\]*\\.jar");

	/**
	 * Matches the JCache provider and Hibernate's adapter. Like Spring Petclinic, the
	 * shop has only Caffeine and the JCache API.
	 */
	private static final Pattern JCACHE_PROVIDER = Pattern.compile("jcache-[^/\\\\]*\\.jar");

	/**
	 * Matches the beans of Spring Boot's Hazelcast module, which the starter brings.
	 */
	private static final String HAZELCAST_MODULE = "(?i)bean .*hazelcast.*";

	@TempDir
	static Path directory;

	private static List<String> without;

	@BeforeAll
	static void runWithoutTheStarter() throws Exception {
		// Copy the application, so that the logging configuration of the tests is not
		// used
		FileSystemUtils.copyRecursively(Path.of(ShopApplication.class.getResource("").toURI()),
				directory.resolve("classes/example/guest/shop"));
		without = run(false);
		assertThat(without).contains("cache CaffeineCacheManager", "logger ROOT INFO", "executor ends last")
			.anyMatch((line) -> line.startsWith("bean productRepository "))
			.noneMatch((line) -> line.matches(HAZELCAST_MODULE) || line.contains("io.processhub"));
	}

	@Test
	void starterOnlyAddsItsOwnBeans() throws Exception {
		List<String> with = run(true);
		assertThat(with).containsAll(without).anyMatch((line) -> line.startsWith("bean processHubs "));
		assertThat(added(with))
			.allMatch((line) -> line.matches("bean (basket |process(Hub|Store)|.*io\\.processhub\\.).*"));
	}

	@Test
	void disabledStarterAddsNoActiveBeans() throws Exception {
		List<String> with = run(true, "--processhub.enabled=false");
		assertThat(with).containsAll(without);
		// The exception handler remains for tests with mocked hubs
		assertThat(added(with)).allMatch((line) -> line.matches(
				"bean (basket|processHubExceptionHandler|\\S+(ProcessHubWeb|JCacheProvider)AutoConfiguration\\S*) .*"));
	}

	private static List<String> added(List<String> with) {
		return with.stream().filter((line) -> !without.contains(line) && !line.matches(HAZELCAST_MODULE)).toList();
	}

	/**
	 * Run the application, and return its description and the warnings in its log.
	 */
	private static List<String> run(boolean starter, String... arguments) throws Exception {
		String classpath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
			.filter((entry) -> !entry.endsWith("test-classes") && !JCACHE_PROVIDER.matcher(entry).find())
			.filter((entry) -> starter || !STARTER.matcher(entry).find())
			.collect(Collectors.joining(File.pathSeparator, directory.resolve("classes") + File.pathSeparator, ""));
		Path description = Files.createTempFile(directory, "description", ".txt");
		Path log = Files.createTempFile(directory, "output", ".log");
		// Without a machine id, Netty warns on a machine that has only a loopback
		// interface. The deployment guide names the option for Hazelcast's use of Unsafe
		ProcessBuilder builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "--sun-misc-unsafe-memory-access=allow",
				"-Dio.netty.machineId=02:00:00:00:00:01", "-cp", classpath, ShopApplication.class.getName(),
				description.toString(), "--server.address=127.0.0.1", "--server.port=0",
				"--logging.pattern.console=%level %logger: %msg%n");
		builder.command().addAll(List.of(arguments));
		Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
		try {
			assertThat(process.waitFor(3, TimeUnit.MINUTES) && process.exitValue() == 0).as(Files.readString(log))
				.isTrue();
		}
		finally {
			process.destroyForcibly();
		}
		return Stream
			.concat(Files.readAllLines(description).stream(),
					Files.readAllLines(log).stream().filter((line) -> line.matches("(WARN|ERROR).*")))
			.toList();
	}

}
