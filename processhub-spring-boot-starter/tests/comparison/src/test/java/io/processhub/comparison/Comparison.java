/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.util.FileSystemUtils;

import io.processhub.comparison.contender.Contender;

/**
 * Measures ProcessHub beside Spring JDBC, Pekko, DBOS and db-scheduler on one PostgreSQL
 * server. The contenders take turns within each round, so that a change in the speed of
 * the machine affects all of them. The exit status is zero only if all results are right.
 *
 * @see Rows
 */
final class Comparison implements AutoCloseable {

	/**
	 * The warm-up ends early when the JIT compilers work for less than this share of a
	 * turn.
	 */
	private static final double WARM_COMPILER_SHARE = 0.05;

	/**
	 * How long the JIT must be quiet. The JVM counts a compilation only when it ends,
	 * which takes seconds on a busy machine.
	 */
	private static final Duration QUIET_PERIOD = Duration.ofSeconds(5);

	private final Map<Contender, Deployment> deployments = new EnumMap<>(Contender.class);

	private final Report report = new Report();

	private final Postgresql server = new Postgresql();

	private final Options options;

	private final Path directory;

	private Comparison(Options options, Path directory) {
		this.options = options;
		this.directory = directory;
	}

	public static void main(String[] args) throws IOException {
		Locale.setDefault(Locale.ROOT);
		LoggingSystem.get(Comparison.class.getClassLoader()).setLogLevel(null, LogLevel.WARN);
		Options options = Options.fromSystemProperties();
		Path directory = Path.of(args[0]);
		FileSystemUtils.deleteRecursively(directory);
		Files.createDirectories(directory);
		try (Comparison comparison = new Comparison(options, directory)) {
			comparison.run();
		}
	}

	private void run() throws IOException {
		Deque<Row> remaining = new ArrayDeque<>(this.options.rows());
		while (!remaining.isEmpty()) {
			Row row = remaining.remove();
			measure(row);
			for (Contender contender : row.contenders()) {
				if (remaining.stream().noneMatch((later) -> later.contenders().contains(contender))) {
					System.out.printf("%s has the right results: %s%n", contender.label(),
							this.deployments.get(contender).verify());
					this.deployments.remove(contender).close();
				}
			}
		}
		String result = "%n%s%n%s; %d processors, Java %s, PostgreSQL %s%n".formatted(this.report.toMarkdown(),
				this.options.describe(), Runtime.getRuntime().availableProcessors(), Runtime.version(),
				this.server.version());
		System.out.print(result);
		Files.writeString(this.directory.resolve("comparison.md"), result);
	}

	private void measure(Row row) throws IOException {
		for (Contender contender : row.contenders()) {
			this.deployments.computeIfAbsent(contender,
					(key) -> new Deployment(key, this.server, this.options.quick(), this.directory));
		}
		row.contenders().forEach((contender) -> this.deployments.get(contender).awaitReady());
		row.contenders().forEach((contender) -> warmUp(row, this.deployments.get(contender)));
		int rounds = row.metric().dependsOnSpeed() ? this.options.rounds() : 1;
		for (int round = 0; round < rounds; round++) {
			for (Contender contender : row.contenders()) {
				Sample sample = this.deployments.get(contender).measure(row, this.options.turn());
				this.report.add(row, contender, sample);
				System.out.printf("%s, %s: %s%n", row.name(), contender.label(), Report.describe(sample));
				Files.write(this.directory.resolve(row.name() + "-" + contender.id() + ".txt"),
						Report.describeStatements(sample));
			}
		}
	}

	private void warmUp(Row row, Deployment deployment) {
		long remaining = this.options.warmUp().multipliedBy(row.warmUpFactor()).toNanos();
		long quiet = 0;
		while (remaining > 0 && quiet < QUIET_PERIOD.toNanos()) {
			Sample sample = deployment.measure(row, this.options.turn());
			quiet = (sample.compilerShare() < WARM_COMPILER_SHARE) ? quiet + sample.timing().nanos() : 0;
			remaining -= sample.timing().nanos();
		}
	}

	@Override
	public void close() {
		this.deployments.values().forEach(Deployment::close);
		this.server.close();
	}

}
