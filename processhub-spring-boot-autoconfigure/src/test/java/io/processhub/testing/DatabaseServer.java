/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

import org.springframework.util.FileSystemUtils;

/**
 * A database server of its own on the loopback address, from the programs that are
 * installed here. Tests are skipped where there are none.
 */
public final class DatabaseServer implements AutoCloseable {

	private static final boolean ROOT = "root".equals(System.getProperty("user.name"));

	private final Path directory;

	private final String url;

	private final List<String> command;

	private Process process;

	private DatabaseServer(Path directory, String url, List<String> command) {
		this.directory = directory;
		this.url = url;
		this.command = command;
		this.process = run(command);
	}

	/**
	 * Start the PostgreSQL of this system.
	 */
	public static DatabaseServer postgresql() {
		return postgresql(installedPostgresql());
	}

	/**
	 * Start the PostgreSQL on the path, which is a newer one in {@code .ci/full}.
	 */
	public static DatabaseServer newestPostgresql() {
		List<Path> found = onPath("postgres");
		Assumptions.assumeFalse(found.isEmpty(), "No other PostgreSQL is on the path");
		return postgresql(found.get(0).resolveSibling(""));
	}

	/**
	 * Start the PostgreSQL of this system for clients in the subnet of an address. They
	 * need no password, so the subnet must be a private one of the test.
	 * @param address the local address to listen on
	 */
	public static DatabaseServer postgresqlAt(String address) {
		return postgresql(installedPostgresql(), address);
	}

	private static DatabaseServer postgresql(Path programs) {
		return postgresql(programs, "127.0.0.1");
	}

	private static DatabaseServer postgresql(Path programs, String address) {
		Path directory = directoryOf("postgres");
		String data = directory.resolve("data").toString();
		// Most databases have a collation like this one, which ICU provides without a
		// locale of the operating system
		finish(as("postgres", programs.resolve("initdb").toString(), "-D", data, "-U", "postgres", "-A", "trust", "-E",
				"UTF8", "--locale=C", "--locale-provider=icu", "--icu-locale=en-US"));
		append(Path.of(data, "pg_hba.conf"), "host all,replication all samenet trust\n");
		return startPostgresql(programs, directory, address, FreePorts.next());
	}

	private static DatabaseServer startPostgresql(Path programs, Path directory, String address, int port) {
		String data = directory.resolve("data").toString();
		// Keepalives free the connection slots of clients that have vanished
		return new DatabaseServer(directory, "jdbc:postgresql://" + address + ":" + port + "/postgres?user=postgres",
				as("postgres", programs.resolve("postgres").toString(), "-D", data, "-c",
						"recovery_init_sync_method=syncfs", "-c", "tcp_keepalives_idle=60", "-p", "" + port, "-h",
						address, "-k", directory.toString()))
			.awaitReady();
	}

	/**
	 * Start MariaDB.
	 * @param options what the driver is told, as in {@code useBulkStmts=true}
	 * @param settings what the server is told
	 */
	public static DatabaseServer mariadb(String options, String... settings) {
		Assumptions.assumeTrue(installed("mariadbd") != null, "MariaDB is not installed");
		Path directory = directoryOf("mysql");
		int port = FreePorts.next();
		String data = "--datadir=" + directory.resolve("data");
		// A server that starts deletes the temporary tables of others in the same
		// directory
		String temporary = "--tmpdir=" + directory;
		finish(as("mysql", "mariadb-install-db", "--no-defaults", data, temporary,
				"--auth-root-authentication-method=normal", "--skip-test-db"));
		List<String> command = as("mysql", String.valueOf(installed("mariadbd")), "--no-defaults", data, temporary,
				"--port=" + port, "--bind-address=127.0.0.1", "--socket=" + directory.resolve("socket"),
				"--pid-file=" + directory.resolve("pid"), "--max-allowed-packet=64M");
		command.addAll(List.of(settings));
		return new DatabaseServer(directory, "jdbc:mariadb://127.0.0.1:" + port + "/mysql?user=root&" + options,
				command)
			.awaitReady();
	}

	/**
	 * Start the first MySQL on the path.
	 */
	public static DatabaseServer mysql() {
		return mysql(0, "");
	}

	/**
	 * Start the last MySQL on the path, which is an older one in {@code .ci/full}.
	 * @param options what the driver is told, as in {@code &useAffectedRows=true}
	 */
	public static DatabaseServer oldestMysql(String options) {
		return mysql(onPath("mysqld").size() - 1, options);
	}

	/**
	 * Return a client program of MySQL. MariaDB installs programs with the same names but
	 * with other options.
	 */
	public static Path mysqlClient(String name) {
		List<Path> found = onPath(name);
		Assumptions.assumeFalse(found.isEmpty(), "MySQL's " + name + " is not installed");
		return found.get(0);
	}

	private static DatabaseServer mysql(int number, String options) {
		List<Path> found = onPath("mysqld");
		Assumptions.assumeFalse(found.isEmpty(), "MySQL is not installed");
		String program = found.get(number).toString();
		Path directory = directoryOf("mysql");
		int port = FreePorts.next();
		String data = "--datadir=" + directory.resolve("data");
		finish(as("mysql", program, "--no-defaults", "--initialize-insecure", data));
		return new DatabaseServer(directory,
				"jdbc:mysql://127.0.0.1:" + port + "/mysql?user=root&allowPublicKeyRetrieval=true" + options,
				as("mysql", program, "--no-defaults", data, "--port=" + port, "--bind-address=127.0.0.1",
						"--mysqlx=OFF", "--socket=" + directory.resolve("socket"),
						"--pid-file=" + directory.resolve("pid"), "--max-allowed-packet=64M"))
			.awaitReady();
	}

	/**
	 * Start a PgBouncer in transaction mode in front of this PostgreSQL. Its URL turns
	 * off server-side prepared statements, which PgBouncer supports only from 1.21 on.
	 * @param settings further lines of its configuration, as in
	 * {@code default_pool_size=1}
	 */
	public DatabaseServer pgbouncer(String... settings) {
		File program = installed("pgbouncer");
		Assumptions.assumeTrue(program != null, "PgBouncer is not installed");
		Path directory = directoryOf("postgres");
		int port = FreePorts.next();
		Path configuration = directory.resolve("pgbouncer.ini");
		// PgBouncer looks up all other users in the database
		Path users = directory.resolve("users.txt");
		append(users, "\"postgres\" \"\"\n");
		append(configuration, """
				[databases]
				* = host=127.0.0.1 port=%d auth_user=postgres
				[pgbouncer]
				listen_addr=127.0.0.1
				listen_port=%d
				unix_socket_dir=
				auth_type=trust
				auth_file=%s
				pool_mode=transaction
				ignore_startup_parameters=extra_float_digits
				%s
				""".formatted(port(), port, users, String.join("\n", settings)));
		return new DatabaseServer(directory,
				"jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres&prepareThreshold=0",
				as("postgres", String.valueOf(program), configuration.toString()))
			.awaitReady();
	}

	/**
	 * Start an asynchronous streaming standby of this PostgreSQL. It is promoted with
	 * {@code SELECT PG_PROMOTE()}.
	 */
	public DatabaseServer standby() {
		return standby(FreePorts.next());
	}

	/**
	 * Start a {@link #standby() standby} on a given port of this server's address.
	 */
	public DatabaseServer standby(int port) {
		String address = URI.create(this.url.substring("jdbc:".length())).getHost();
		Path programs = installedPostgresql();
		Path directory = directoryOf("postgres");
		finish(as("postgres", programs.resolve("pg_basebackup").toString(), "--no-sync", "--checkpoint=fast",
				"--write-recovery-conf", "-h", address, "-p", "" + port(), "-U", "postgres", "-D",
				directory.resolve("data").toString()));
		return startPostgresql(programs, directory, address, port);
	}

	/**
	 * Return the port on which the server listens.
	 */
	public int port() {
		return URI.create(this.url.substring("jdbc:".length())).getPort();
	}

	/**
	 * Return the address of the database, with the user.
	 */
	public String url() {
		return this.url;
	}

	/**
	 * Kill the server with all processes that it has made.
	 */
	public void kill() {
		// A process that it made meanwhile could keep its shared memory, and the next
		// server from starting
		finish(List.of("kill", "-STOP", String.valueOf(this.process.pid())));
		List<ProcessHandle> all = Stream.concat(Stream.of(this.process.toHandle()), this.process.descendants())
			.toList();
		all.forEach(ProcessHandle::destroyForcibly);
		this.process.onExit().join();
	}

	/**
	 * Start the server again with the data that it had when it was killed.
	 */
	public void restart() {
		this.process = run(this.command);
		awaitReady();
	}

	@Override
	public void close() {
		this.process.destroy();
		try {
			if (!this.process.waitFor(20, TimeUnit.SECONDS)) {
				this.process.destroyForcibly().onExit().join();
			}
			FileSystemUtils.deleteRecursively(this.directory);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private DatabaseServer awaitReady() {
		Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.pollInterval(Duration.ofMillis(20))
			.ignoreExceptions()
			.until(() -> {
				if (!this.process.isAlive()) {
					// A process of the server that was killed had not ended yet
					this.process = run(this.command);
				}
				try (Connection connection = DriverManager.getConnection(this.url)) {
					return connection.isValid(1);
				}
			});
		return this;
	}

	private static Path installedPostgresql() {
		Path versions = Path.of("/usr/lib/postgresql");
		Assumptions.assumeTrue(Files.isDirectory(versions), "PostgreSQL is not installed");
		try (Stream<Path> found = Files.list(versions)) {
			return found.sorted().reduce((first, second) -> second).orElseThrow().resolve("bin");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static @Nullable File installed(String program) {
		return Stream.of("/usr/sbin/", "/usr/bin/")
			.map((place) -> new File(place + program))
			.filter(File::canExecute)
			.findFirst()
			.orElse(null);
	}

	/**
	 * Return the programs of that name on the path, but not MariaDB under another name.
	 */
	private static List<Path> onPath(String name) {
		return Stream.of(System.getenv("PATH").split(File.pathSeparator))
			.map((place) -> Path.of(place, name))
			.filter((program) -> Files.isExecutable(program) && !isMariadb(program))
			.toList();
	}

	private static boolean isMariadb(Path program) {
		try {
			return program.toRealPath().getFileName().toString().startsWith("mariadb");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * All of them refuse to run as root.
	 */
	private static List<String> as(String user, String... command) {
		List<String> all = new ArrayList<>();
		if (ROOT) {
			all.addAll(List.of("setpriv", "--reuid=" + user, "--regid=" + user, "--clear-groups"));
		}
		all.addAll(List.of(command));
		return all;
	}

	private static Path directoryOf(String user) {
		try {
			Path directory = Files.createTempDirectory("database-");
			if (ROOT) {
				Files.setOwner(directory,
						directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(user));
			}
			return directory;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static void append(Path file, String text) {
		try {
			Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static void finish(List<String> command) {
		try {
			Process process = run(command);
			if (!process.waitFor(2, TimeUnit.MINUTES) || process.exitValue() != 0) {
				throw new IllegalStateException("Failed: " + command);
			}
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static Process run(List<String> command) {
		try {
			return new ProcessBuilder(command).directory(new File("/"))
				.redirectOutput(ProcessBuilder.Redirect.DISCARD)
				.redirectErrorStream(true)
				.start();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
