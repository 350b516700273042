/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Files that the script of the manual has made, with a CA of their own.
 */
record Certificates(Path directory) {

	static Certificates makeIn(Path directory) {
		Tool.run(directory.resolve("script.log"), Path.of(".."), Duration.ofMinutes(1),
				List.of("docs/tls/make-certificates.sh", directory.toString()));
		return new Certificates(directory);
	}

	/**
	 * Return the arguments of a node that uses the files in a directory.
	 */
	static String[] arguments(Path directory, String mode) {
		return new String[] { "--spring.profiles.include=tls", "--certificates=" + directory,
				"--processhub.cluster.ssl.mode=" + mode, "--spring.ssl.bundle.watch.file.quiet-period=500ms" };
	}

	/**
	 * Give a node the key and the certificate, and the CAs to trust.
	 */
	void copyTo(Path node, Certificates... trusted) {
		try {
			Files.createDirectories(node);
			Files.writeString(node.resolve("tls.key"), read("tls.key"));
			Files.writeString(node.resolve("tls.crt"), read("tls.crt"));
			Files.write(node.resolve("ca.crt"), Stream.of(trusted).map((each) -> each.read("ca.crt")).toList());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private String read(String file) {
		return Tool.read(this.directory.resolve(file));
	}

}
