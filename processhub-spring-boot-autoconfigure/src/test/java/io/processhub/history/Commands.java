/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.util.Assert;

/**
 * Runs programs of the operating system.
 */
final class Commands {

	private Commands() {
	}

	/**
	 * Return a builder for a command, which is also searched for among the administrative
	 * programs.
	 */
	static ProcessBuilder builder(List<String> command) {
		List<String> line = new ArrayList<>(List.of("env", "PATH=" + System.getenv("PATH") + ":/usr/sbin:/sbin"));
		line.addAll(command);
		return new ProcessBuilder(line).redirectErrorStream(true);
	}

	/**
	 * Run a command to its end.
	 * @param input its standard input
	 * @param command the program and its arguments
	 * @return its output
	 * @throws IllegalStateException if it cannot be started or fails
	 */
	static String run(String input, List<String> command) {
		try {
			Process process = builder(command).start();
			try (OutputStream stream = process.getOutputStream()) {
				stream.write(input.getBytes(StandardCharsets.UTF_8));
			}
			String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
			Assert.state(process.onExit().join().exitValue() == 0, () -> command.get(0) + " failed: " + output);
			return output;
		}
		catch (IOException ex) {
			throw new IllegalStateException(command.get(0) + " failed: " + ex.getMessage(), ex);
		}
	}

	static List<String> concat(List<String> prefix, String... arguments) {
		return Stream.concat(prefix.stream(), Stream.of(arguments)).toList();
	}

}
