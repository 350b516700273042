/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.kubernetes;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The programs and files of the machine on which the cluster runs.
 *
 * @param directory where programs run, and where their logs are
 */
record Host(Path directory) {

	static boolean has(String program) {
		return Stream.of(System.getenv("PATH").split(File.pathSeparator))
			.anyMatch((each) -> Files.isExecutable(Path.of(each, program)));
	}

	/**
	 * Start a program.
	 * @param log the name of the file to which what it prints is added
	 */
	Process start(String log, ProcessBuilder program) {
		try {
			return program.directory(this.directory.toFile())
				.redirectErrorStream(true)
				.redirectOutput(ProcessBuilder.Redirect.appendTo(file(log).toFile()))
				.start();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Run a script, which has to end well.
	 * @return what it has printed
	 */
	String run(String script) {
		return run(new ProcessBuilder("sh", "-ec", script));
	}

	String run(ProcessBuilder program) {
		String log = UUID.randomUUID() + ".log";
		Process shell = start(log, program);
		boolean ended = ends(shell, Duration.ofMinutes(1));
		kill(shell);
		String output = read(log);
		FileSystemUtils.deleteRecursively(file(log).toFile());
		assertThat(ended && shell.exitValue() == 0).as("%s ends well: %s", program.command(), output).isTrue();
		return output;
	}

	static boolean ends(Process process, Duration timeout) {
		return process.onExit()
			.thenApply((ended) -> true)
			.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
			.join();
	}

	static void kill(Process process) {
		process.destroyForcibly().onExit().join();
	}

	Path file(String name) {
		return this.directory.resolve(name);
	}

	/**
	 * Write a file, so that nobody reads a part of it.
	 */
	Path write(String name, String text) {
		try {
			Files.createDirectories(file(name).getParent());
			return Files.move(Files.writeString(file(name + ".part"), text), file(name),
					StandardCopyOption.ATOMIC_MOVE);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	String read(String name) {
		try {
			return new String(Files.readAllBytes(file(name)), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
