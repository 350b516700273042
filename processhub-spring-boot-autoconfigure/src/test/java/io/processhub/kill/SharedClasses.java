/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import io.processhub.testing.FreePorts;

/**
 * The classes of a node in a form that JVMs load in half the time. A node that starts and
 * ends at once has written them down.
 */
public final class SharedClasses {

	private final Class<?> main;

	private final Path directory;

	private final String classPath;

	private final List<String> options;

	/**
	 * Write the classes down.
	 * @param main the main class of the nodes
	 * @param directory where they go
	 * @param options options for all JVMs, which take precedence over the defaults
	 */
	public SharedClasses(Class<?> main, Path directory, String... options) {
		this.options = List.of(options);
		this.main = main;
		this.directory = directory;
		List<String> entries = new ArrayList<>();
		for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
			Path path = Path.of(entry);
			// Classes in directories cannot be shared
			entries.add(Files.isDirectory(path) ? pack(path, entries.size()).toString() : entry);
		}
		this.classPath = String.join(File.pathSeparator, entries);
		new NodeJvm(
				command("-XX:ArchiveClassesAtExit=", List.of(), "--processhub.cluster.discovery=none",
						"--processhub.cluster.port=" + FreePorts.next(), "--spring.datasource.url=jdbc:h2:mem:first"),
				directory.resolve("first.log"))
			.ready()
			.thenAccept(NodeJvm::leave)
			.join();
	}

	private Path pack(Path classes, int number) {
		Path jar = this.directory.resolve("classes-" + number + ".jar");
		try (OutputStream file = Files.newOutputStream(jar);
				ZipOutputStream out = new ZipOutputStream(file);
				Stream<Path> files = Files.walk(classes, FileVisitOption.FOLLOW_LINKS)) {
			for (Path each : files.filter(Files::isRegularFile).toList()) {
				out.putNextEntry(new ZipEntry(classes.relativize(each).toString().replace(File.separatorChar, '/')));
				Files.copy(each, out);
			}
			return jar;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Return the command that starts a node.
	 * @param arguments arguments for the application
	 * @return the command line
	 */
	List<String> command(List<String> arguments) {
		return command(List.of(), arguments);
	}

	/**
	 * Return the command that starts a node with further options.
	 * @param options options for the JVM, which take precedence over the defaults
	 * @param arguments arguments for the application
	 * @return the command line
	 */
	public List<String> command(List<String> options, List<String> arguments) {
		return command("-XX:SharedArchiveFile=", options, arguments.toArray(String[]::new));
	}

	private List<String> command(String sharing, List<String> options, String... arguments) {
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
						sharing + this.directory.resolve("classes.jsa"), "-Xlog:cds=off", "-Xlog:cds+dynamic=off",
						"-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m", "-XX:CompileThresholdScaling=4",
						"-XX:MetaspaceSize=128m", "-Dprocesshub.cluster.failure-detection.preset=fast"));
		command.addAll(this.options);
		command.addAll(options);
		command.addAll(List.of("-cp", this.classPath, this.main.getName(), "--processhub.store.type=jdbc",
				"--processhub.store.jdbc.initialize-schema=always", "--spring.datasource.hikari.maximum-pool-size=2",
				"--spring.main.banner-mode=off", "--logging.level.com.hazelcast=error",
				"--logging.level.com.hazelcast.internal.partition=warn"));
		command.addAll(List.of(arguments));
		return command;
	}

}
