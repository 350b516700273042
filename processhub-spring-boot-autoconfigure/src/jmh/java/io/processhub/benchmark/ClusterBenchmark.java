/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.Assert;

import io.processhub.benchmark.cluster.ClusterSetup;
import io.processhub.benchmark.node.BenchmarkApplication;

/**
 * Measures a cluster of JVMs on this machine.
 * <p>
 * These are the defaults, which {@code Options} explains: <pre>
 * java -cp 'target/*:target/benchmark-lib/*' io.processhub.benchmark.ClusterBenchmark --nodes=3 --runs=5 \
 *     --only=start,start-one,lookup,call,durable,kill,move,pause,memory,network --preset=fast,balanced \
 *     --counts=1000,10000,100000 --moved=10000 --rate=1000 --seconds=2 --warm-up=60 --heap=1g --out=target/benchmarks
 * </pre>
 * <p>
 * There are also {@code baseline}, which compares durable calls with {@code pgbench} and
 * {@code IMap.set}; {@code cold}; {@code move-busy}; {@code tls}; {@code quorum};
 * {@code messages}; {@code messages-h2}; {@code wake}; {@code remind};
 * {@code kill-oldest}; {@code call-alone}, which leaves out the comparisons;
 * {@code store}, which kills one node and then all, with {@code --counts} processes in a
 * database; and {@code large}, which starts a million processes. {@code --jvm-arguments}
 * are for the nodes. {@code --before=JAR} takes each measurement with another build of
 * {@code processhub-spring-boot-autoconfigure} first.
 * <p>
 * {@code call} and {@code start-one} print a timeline across all nodes for the median,
 * the 99th and 99.9th percentile and the slowest one, from a round of their own.
 * {@code kill} prints one for each takeover: when the connection broke, the member was
 * removed, partitions were promoted, claims were answered and processes started. <pre>
 * call to another node, p99, 0.569 ms:
 *       0.007 ms  node-0  call is sent, on RMI TCP Connection(1)-127.0.0.1
 *       0.427 ms  node-1  call arrives, on processhub-direct-1-1
 *       0.478 ms  node-1  handler runs, on processhub-worker-default-44
 *       0.483 ms  node-1  answer is sent, on processhub-worker-default-44
 *       0.511 ms  node-0  answer arrives, on processhub-direct-1-1
 * </pre>
 */
public final class ClusterBenchmark {

	private static final List<String> DEFAULTS = List.of("start", "start-one", "lookup", "call", "durable", "kill",
			"move", "pause", "memory", "network");

	private ClusterBenchmark() {
	}

	private static Map<String, Measurement> measurements() {
		Map<String, Measurement> measurements = new LinkedHashMap<>();
		measurements.put("start", new StartMeasurement());
		measurements.put("start-one", new StartOneMeasurement());
		measurements.put("lookup", new LookupMeasurement());
		measurements.put("call", new CallMeasurement(true));
		measurements.put("call-alone", new CallMeasurement(false));
		measurements.put("tls", new TlsMeasurement());
		measurements.put("durable", new DurableMeasurement());
		measurements.put("baseline", new BaselineMeasurement());
		measurements.put("cold", new ColdNodeMeasurement());
		measurements.put("quorum", new QuorumMeasurement());
		measurements.put("kill", new KillMeasurement(false));
		measurements.put("kill-oldest", new KillMeasurement(true));
		measurements.put("store", new StoreMeasurement());
		measurements.put("messages", new MessageMeasurement(false));
		measurements.put("messages-h2", new MessageMeasurement(true));
		measurements.put("wake", new WakeMeasurement());
		measurements.put("remind", new RemindMeasurement());
		measurements.put("move", new MoveMeasurement(false));
		measurements.put("move-busy", new MoveMeasurement(true));
		measurements.put("pause", new PauseMeasurement());
		measurements.put("memory", new MemoryMeasurement());
		measurements.put("network", new NetworkMeasurement());
		measurements.put("large", new LargeMeasurement());
		return measurements;
	}

	public static void main(String[] args) throws IOException {
		Options options = Options.parse(DEFAULTS, args);
		Map<String, Measurement> measurements = measurements();
		options.only()
			.forEach((name) -> Assert.isTrue(measurements.containsKey(name),
					() -> "There is no measurement '%s'; there are %s".formatted(name, measurements.keySet())));
		Figures figures = new Figures();
		List<String> failures = new ArrayList<>();
		for (String name : options.only()) {
			Path before = options.before();
			if (before != null) {
				Assert.isTrue(Files.exists(before), () -> "There is no " + before);
				List<String> arguments = new ArrayList<>(options.jvmArguments());
				arguments.addAll(List.of("-cp", before + File.pathSeparator + System.getProperty("java.class.path")));
				figures.prefix("before: ");
				run(name + "-before", measurements.get(name), options, arguments, figures).ifPresent(failures::add);
				figures.prefix("");
			}
			run(name, measurements.get(name), options, options.jvmArguments(), figures).ifPresent(failures::add);
		}
		report(options, figures, failures);
		System.exit(failures.isEmpty() ? 0 : 1);
	}

	/**
	 * Take a measurement.
	 * @return why it has failed, if it has
	 */
	private static Optional<String> run(String name, Measurement measurement, Options options,
			List<String> jvmArguments, Figures figures) {
		ClusterSetup setup = new ClusterSetup(BenchmarkApplication.class, options.presets().get(0), options.heap(),
				jvmArguments, List.of("--logging.level.root=INFO"), options.out().resolve("logs").resolve(name));
		Figures.print("%s", name);
		try {
			measurement.run(new Bench(options, setup, figures));
			return Optional.empty();
		}
		catch (IllegalStateException ex) {
			Figures.print("  failed: %s", ex);
			return Optional.of(name + ": " + ex.getMessage());
		}
	}

	private static void report(Options options, Figures figures, List<String> failures) throws IOException {
		Map<String, Object> environment = Environment.describe(options);
		StringBuilder table = new StringBuilder("\n").append(figures.asTable()).append('\n');
		environment.forEach((name, value) -> table.append(name).append(": ").append(value).append("  \n"));
		failures.forEach((failure) -> table.append("failed: ").append(failure).append("  \n"));
		Map<String, Object> all = new LinkedHashMap<>();
		all.put("environment", environment);
		all.put("figures", figures.asJson());
		all.put("failures", failures);
		String json = JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build().writeValueAsString(all);
		Files.createDirectories(options.out());
		Files.writeString(options.out().resolve("cluster.md"), table);
		Files.writeString(options.out().resolve("cluster.json"), json);
		Figures.print("%s", table);
		Figures.print("%s", json);
	}

}
