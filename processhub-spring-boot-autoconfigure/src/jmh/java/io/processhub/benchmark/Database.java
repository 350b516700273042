/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark;

import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

import io.processhub.testing.DatabaseServer;

/**
 * The database of a measurement: PostgreSQL if it is installed here, otherwise H2 in a
 * file.
 */
final class Database implements AutoCloseable {

	private final @Nullable DatabaseServer server;

	private final String url;

	/**
	 * Create a database without processes.
	 * @param directory where the file of H2 goes
	 */
	Database(Path directory) {
		this(directory, false);
	}

	Database(Path directory, boolean h2) {
		this.server = h2 ? null : postgresql();
		this.url = (this.server != null) ? this.server.url()
				: "jdbc:h2:file:" + directory.toAbsolutePath().resolve("h2-" + System.nanoTime()) + ";AUTO_SERVER=TRUE";
	}

	private static @Nullable DatabaseServer postgresql() {
		try {
			return DatabaseServer.postgresql();
		}
		catch (TestAbortedException ex) {
			return null;
		}
	}

	/**
	 * Return what a node must be told to keep its processes here.
	 */
	List<String> arguments() {
		return List.of("--processhub.store.type=jdbc", "--spring.datasource.url=" + this.url);
	}

	String url() {
		return this.url;
	}

	@Override
	public void close() {
		if (this.server != null) {
			this.server.close();
		}
	}

	@Override
	public String toString() {
		return (this.server != null) ? "PostgreSQL" : "H2";
	}

}
