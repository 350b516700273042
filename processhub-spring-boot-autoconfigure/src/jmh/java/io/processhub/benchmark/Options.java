/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.util.Assert;

/**
 * What is measured, and how often.
 *
 * @param nodes how many nodes there are
 * @param runs how many times each warm measurement is repeated
 * @param presets the presets of failure detection to measure takeover with; everything
 * else is measured with the first
 * @param only the measurements to take
 * @param counts how many processes to start and to take over
 * @param moved how many processes there are when nodes join and leave
 * @param duration how long calls are measured
 * @param warmUp for how long calls and single starts go on between their first measurement
 * and the others; zero also skips the warm-up of batch starts
 * @param rate the calls per second and node while processes move
 * @param heap the heap of a node
 * @param jvmArguments more arguments for the JVMs of nodes
 * @param before the jar of another build of the library, which each measurement takes
 * first
 * @param out where results and logs go
 */
record Options(int nodes, int runs, List<String> presets, List<String> only, List<Integer> counts, int moved,
		Duration duration, Duration warmUp, int rate, String heap, List<String> jvmArguments,
		@Nullable Path before, Path out) {

	private static final Set<String> NAMES = Set.of("nodes", "runs", "preset", "only", "counts", "moved", "seconds",
			"warm-up", "rate", "heap", "jvm-arguments", "before", "out", "large");

	static Options parse(List<String> defaults, String... arguments) {
		SimpleCommandLinePropertySource given = new SimpleCommandLinePropertySource(arguments);
		for (String name : given.getPropertyNames()) {
			Assert.isTrue(NAMES.contains(name), () -> "There is no option --" + name + "; there are " + NAMES);
		}
		List<String> only = list(given, "only", String.join(",", defaults));
		if (given.containsProperty("large")) {
			only = List.of("large");
		}
		return new Options(Integer.parseInt(get(given, "nodes", "3")), Integer.parseInt(get(given, "runs", "5")),
				list(given, "preset", "fast,balanced"), only,
				list(given, "counts", "1000,10000,100000").stream().map(Integer::valueOf).toList(),
				Integer.parseInt(get(given, "moved", "10000")),
				Duration.ofSeconds(Long.parseLong(get(given, "seconds", "2"))),
				Duration.ofSeconds(Long.parseLong(get(given, "warm-up", "60"))),
				Integer.parseInt(get(given, "rate", "1000")), get(given, "heap", "1g"),
				list(given, "jvm-arguments", ""),
				given.containsProperty("before") ? Path.of(get(given, "before", "")) : null,
				Path.of(get(given, "out", "target/benchmarks")));
	}

	private static String get(PropertySource<?> source, String name, String fallback) {
		Object value = source.getProperty(name);
		return (value != null) ? value.toString() : fallback;
	}

	private static List<String> list(PropertySource<?> source, String name, String fallback) {
		return Arrays.stream(get(source, name, fallback).split(",")).filter((each) -> !each.isBlank()).toList();
	}

}
