/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Assumptions;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.fail;

/**
 * The sample application of the released version, with which every later one has to work
 * together. Its jar is built once, from the history of this repository, and kept in
 * {@code ~/.cache/processhub}, or where the system property {@code sample.cache} says.
 * The jar contains the Hazelcast version of the present build, because all nodes of a
 * cluster must have the same minor version.
 * <p>
 * A test that asks for it is skipped where the history does not have the released commit;
 * but on a CI server, where {@code CI} is {@code true}, it fails.
 */
final class ReleasedSample {

	/**
	 * The commit of the last release, whose nodes must work in one cluster with new ones.
	 */
	static final String COMMIT = "841127b0459a80e02a7e8da6a2ba33e2a6f57901";

	/**
	 * The commit of the newest release whose nodes cannot work with new ones.
	 */
	static final String RETIRED_PROTOCOL_COMMIT = "96ec812d1202cfd5e96da8d75a4be7a8bbdede05";

	/**
	 * The commit of the oldest release whose public API is still supported.
	 */
	static final String OLDEST_API_COMMIT = "c2f0cb64d8664107c6e1cdcc96fdaffd7102527a";

	private static final Path CACHE = Path
		.of(System.getProperty("sample.cache",
				Path.of(System.getProperty("user.home"), ".cache/processhub").toString()))
		.toAbsolutePath();

	private static final String HAZELCAST = System.getProperty("sample.hazelcast");

	private static final Path LOGS = Path.of(System.getProperty("sample.jar")).resolveSibling("e2e");

	private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(15);

	private ReleasedSample() {
	}

	/**
	 * Return the application of the last release, unpacked to launch it quickly.
	 * @return the sample
	 */
	static UnpackedSample unpacked() {
		return unpacked(COMMIT);
	}

	/**
	 * Return the application of a release, unpacked to launch it quickly.
	 * @param commit the commit that was released
	 * @return the sample
	 */
	static synchronized UnpackedSample unpacked(String commit) {
		String name = commit.substring(0, 7) + "-hazelcast-" + HAZELCAST;
		Path jar = CACHE.resolve(name).resolve("processhub-sample-app.jar");
		// The archive of classes is for one version of Java only
		UnpackedSample sample = new UnpackedSample(jar, jar.resolveSibling("java-" + Runtime.version()));
		if (!sample.isThere()) {
			FileLocks.locked(CACHE.resolve(name + ".lock"), () -> {
				if (Files.notExists(jar)) {
					build(commit, jar);
				}
				if (!sample.isThere()) {
					sample.unpack();
				}
			});
		}
		return sample;
	}

	private static void build(String commit, Path jar) throws IOException {
		Path source = Files.createTempDirectory(CACHE, "source-");
		try {
			extractSource(commit, source);
			long begin = System.nanoTime();
			Tool.run(LOGS.resolve("released-build.log"), source, BUILD_TIMEOUT, maven());
			SampleCluster.print("The released version %s was built in %d s", commit,
					Duration.ofNanos(System.nanoTime() - begin).toSeconds());
			Files.createDirectories(jar.getParent());
			Files.move(source.resolve("processhub-sample-app/target").resolve(jar.getFileName()), jar,
					StandardCopyOption.ATOMIC_MOVE);
		}
		finally {
			FileSystemUtils.deleteRecursively(source);
		}
	}

	private static void extractSource(String commit, Path directory) {
		Path log = LOGS.resolve("released-source.log");
		Path repository = Path.of("..");
		if (Tool.status(log, repository, BUILD_TIMEOUT, List.of("git", "archive", "--format=zip",
				"--output=" + directory.resolve("source.zip"), commit)) != 0) {
			String reason = "The released version cannot be built, for git does not give its source; a clone needs the whole history: "
					+ Tool.read(log).strip();
			if ("true".equals(System.getenv("CI"))) {
				fail(reason);
			}
			Assumptions.abort(reason);
		}
		Tool.run(log, directory, BUILD_TIMEOUT, List.of(Tool.ofJdk("jar"), "xf", "source.zip"));
	}

	/**
	 * Packages only: nothing of it may get into the local repository, where it would pass
	 * for the present version.
	 */
	private static List<String> maven() {
		String home = System.getProperty("maven.home");
		List<String> command = new ArrayList<>(List.of((home != null) ? Path.of(home, "bin", "mvn").toString() : "mvn",
				"--batch-mode", "package", "--projects=processhub-sample-app", "--also-make", "-Dmaven.test.skip=true",
				"-Dcheckstyle.skip=true", "-Dspring-javaformat.validate.skip=true", "-Denforcer.skip=true",
				"-Dhazelcast.version=" + HAZELCAST));
		String repository = System.getProperty("localRepository");
		if (repository != null) {
			command.add("-Dmaven.repo.local=" + repository);
		}
		return command;
	}

}
