/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.io.ClassPathResource;
import org.springframework.util.ClassUtils;
import org.springframework.util.DigestUtils;
import org.springframework.util.FileSystemUtils;

/**
 * The packaged sample application, unpacked by its own tool, with an archive of its
 * classes for class data sharing: so a JVM starts in less than half of the time.
 */
final class UnpackedSample {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private final Path jar;

	private final Path directory;

	private final Path archive;

	private final @Nullable Path additions;

	/**
	 * Create a sample that may have been unpacked before.
	 * @param jar the executable jar
	 * @param directory where it is or will be unpacked
	 */
	UnpackedSample(Path jar, Path directory) {
		this(jar, directory, null);
	}

	private UnpackedSample(Path jar, Path directory, @Nullable Path additions) {
		this.additions = additions;
		this.jar = jar;
		this.directory = directory;
		this.archive = directory.resolve("classes.jsa");
	}

	/**
	 * Return the application as this build has made it, unpacked once for all tests.
	 * @return the sample
	 */
	static UnpackedSample present() {
		return Present.SAMPLE;
	}

	/**
	 * Return the same application with a package of the tests on its class path.
	 * @param member a class of the package
	 * @param classes the directory to which the package is copied, if it is not there
	 * @return the sample
	 */
	UnpackedSample withPackageOf(Class<?> member, Path classes) {
		String path = ClassUtils.classPackageAsResourcePath(member);
		try {
			if (Files.notExists(classes.resolve(path))) {
				FileSystemUtils.copyRecursively(new ClassPathResource(path).getFilePath(), classes.resolve(path));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return new UnpackedSample(this.jar, this.directory, classes);
	}

	/**
	 * Unpack it unless that has been done. Its time does not tell whether it is the same,
	 * since the build gives all jars one time.
	 */
	private void renew() throws IOException {
		Path mark = this.directory.resolve("unpacked.md5");
		String digest = DigestUtils.md5DigestAsHex(Files.readAllBytes(this.jar));
		if (!Files.exists(this.archive) || !Files.exists(mark) || !Files.readString(mark).equals(digest)) {
			unpack();
			Files.writeString(mark, digest);
		}
	}

	/**
	 * Unpack it, in place of what is there.
	 * @return this
	 */
	UnpackedSample unpack() {
		try {
			FileSystemUtils.deleteRecursively(this.directory);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		java("unpack", "-Djarmode=tools", "-jar", this.jar.toString(), "extract", "--force", "--destination",
				this.directory.toString());
		Path written = this.directory.resolve("classes.part");
		java("archive", "-XX:TieredStopAtLevel=1", "-XX:ArchiveClassesAtExit=" + written,
				"-Dspring.context.exit=onRefresh", "-jar", unpacked(), "--processhub.cluster.discovery=none",
				"--processhub.cluster.port=" + FreePorts.next(), "--server.port=0", "--spring.profiles.active=memory");
		try {
			Files.move(written, this.archive, StandardCopyOption.ATOMIC_MOVE);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return this;
	}

	/**
	 * Return what a JVM is to be told to run the application.
	 * @return the options, which end with the jar or the main class
	 */
	List<String> options() {
		String archive = "-XX:SharedArchiveFile=" + this.archive;
		return (this.additions == null) ? List.of(archive, "-jar", unpacked()) : List.of(archive, "-cp",
				unpacked() + File.pathSeparator + this.additions, SampleApplication.class.getName());
	}

	/**
	 * Return the jars that it runs with.
	 * @return the jars of the libraries, its own among them
	 */
	List<Path> libraries() {
		try (Stream<Path> files = Files.list(this.directory.resolve("lib"))) {
			return files.sorted().toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Return the jar of ProcessHub that it runs with.
	 * @return the jar
	 */
	Path processHub() {
		return libraries().stream()
			.filter((library) -> library.getFileName().toString().startsWith("processhub-spring-boot-autoconfigure-"))
			.findFirst()
			.orElseThrow();
	}

	private String unpacked() {
		return this.directory.resolve(this.jar.getFileName()).toString();
	}

	private void java(String step, String... options) {
		Path log = this.directory.resolveSibling(this.directory.getFileName() + "-" + step + ".log");
		List<String> command = Stream.concat(Stream.of(Tool.ofJdk("java")), Stream.of(options)).toList();
		Tool.run(log, Path.of("."), TIMEOUT, command);
	}

	/**
	 * Made when it is asked for.
	 */
	private static final class Present {

		private static final Path JAR = Path.of(System.getProperty("sample.jar"));

		static final UnpackedSample SAMPLE = new UnpackedSample(JAR, JAR.resolveSibling("e2e").resolve("unpacked"));

		static {
			FileLocks.locked(JAR.resolveSibling("e2e").resolve("unpacked.lock"), SAMPLE::renew);
		}

	}

}
