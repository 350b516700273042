/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.processhub.comparison.contender.Contender;
import io.processhub.comparison.load.Timing;
import io.processhub.kill.NodeJvm;
import io.processhub.testing.FreePorts;

/**
 * The JVMs of one contender, each of which runs a {@link Worker}. All callers are in the
 * first JVM.
 */
final class Deployment implements AutoCloseable {

	private static final Duration TIMEOUT = Duration.ofMinutes(15);

	/**
	 * Libraries that Pekko and DBOS bring, and that would turn on optional features of
	 * Spring and ProcessHub.
	 */
	private static final Pattern DETECTED_LIBRARIES = Pattern
		.compile("/(org/jetbrains|org/reactivestreams|com/fasterxml(?!.*annotations))/");

	private final List<NodeJvm> nodes = new ArrayList<>();

	private final Contender contender;

	private final Postgresql server;

	private final Path log;

	Deployment(Contender contender, Postgresql server, boolean quick, Path directory) {
		this.contender = contender;
		this.server = server;
		this.log = directory.resolve(contender.id() + ".log");
		String url = server.createDatabase(contender.id());
		List<Integer> ports = Stream.generate(FreePorts::next).limit(contender.nodes()).toList();
		String discovery = (ports.size() > 1) ? "--processhub.cluster.discovery=jdbc"
				: "--processhub.cluster.members=127.0.0.1:" + ports.get(0);
		for (int port : ports) {
			this.nodes.add(new NodeJvm(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
					"-Xms1g", "-Xmx1g", "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=" + (quick ? 1 : 4),
					"-cp", classPath(), Worker.class.getName(), contender.name(), "--comparison.url=" + url,
					"--comparison.quick=" + quick, "--comparison.nodes=" + contender.nodes(),
					"--comparison.journal=" + ((contender == Contender.WITH_JOURNAL) ? "30d" : ""),
					"--spring.application.name=" + contender.id(), "--processhub.cluster.port=" + port,
					"--processhub.cluster.direct-port=" + FreePorts.next(), discovery), this.log));
		}
	}

	private String classPath() {
		boolean complete = this.contender == Contender.PEKKO || this.contender == Contender.DBOS;
		return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
			.filter((entry) -> complete || !DETECTED_LIBRARIES.matcher(entry).find())
			.collect(Collectors.joining(File.pathSeparator));
	}

	void awaitReady() {
		this.nodes.forEach((node) -> await(node.ready(), "start"));
	}

	Sample measure(Row row, Duration turn) {
		ask("prepare " + row.name());
		long compilerMillis = sum("compiler-millis");
		long transactions = this.server.transactions();
		this.server.resetStatements();
		long roundTrips = sum("round-trips");
		Timing timing = Timing.parse(ask("run " + turn));
		Sample sample = new Sample(timing, sum("round-trips") - roundTrips, this.server.transactions() - transactions,
				sum("compiler-millis") - compilerMillis, this.server.statements(this.contender.id()));
		ask("finish");
		return sample;
	}

	/**
	 * Check the database against the replies of all turns.
	 * @return a summary of the verified results
	 */
	String verify() {
		return ask("verify");
	}

	private String ask(String request) {
		return await(this.nodes.get(0).ask(request), request);
	}

	private long sum(String counter) {
		return this.nodes.stream().mapToLong((node) -> Long.parseLong(await(node.ask(counter), counter))).sum();
	}

	private <T> T await(CompletableFuture<T> reply, String request) {
		try {
			return reply.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
		}
		catch (CompletionException ex) {
			throw new IllegalStateException(
					"%s failed in '%s'; see %s".formatted(this.contender.label(), request, this.log), ex.getCause());
		}
	}

	@Override
	public void close() {
		this.nodes.forEach(NodeJvm::kill);
		this.nodes.forEach(NodeJvm::awaitExit);
	}

}
