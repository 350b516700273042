/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

import io.processhub.benchmark.soak.SoakOptions;
import io.processhub.benchmark.soak.SoakReport;
import io.processhub.benchmark.soak.SoakTest;

/**
 * Runs a cluster of JVMs under load and under faults for a long time, and checks that
 * nothing is lost, nothing runs twice, and no call is answered wrongly.
 * <p>
 * Except for the seed, which is random, these are the defaults. {@code SoakOptions}
 * explains them:
 * <pre>
 * java -cp 'target/*:target/benchmark-lib/*' io.processhub.benchmark.Soak --minutes=30 --seed=1 --nodes=4 \
 *     --core=2000 --churn=500 --rate=200 --preset=fast --heap=512m --out=target/soak \
 *     --faults=kill,kill-oldest,kill-during-join,short-pause,long-pause,leave,join
 * </pre>
 * <p>
 * After each fault, the test checks the invariants I1 to I5 of {@code SimulationTests} as
 * far as they can be seen from outside, and that no older epoch answers after a newer
 * one. Calls may fail only with a timeout, and only during a kill or a pause. Without
 * these, no message is handled twice, no state is lost, and no instance goes on after a
 * newer one has begun. A {@code send} is handled at most once. The exit code is 1 if
 * there was a violation; journals and logs are below {@code --out}.
 */
public final class Soak {

	private static final int VIOLATED = 1;

	private Soak() {
	}

	public static void main(String[] args) throws IOException {
		SoakOptions options = SoakOptions.parse(args);
		System.out.println(options);
		Path directory = options.out().resolve("seed-" + options.seed() + "-" + ProcessHandle.current().pid());
		Files.createDirectories(directory.resolve("journals"));
		SoakReport report;
		try (SoakTest test = new SoakTest(options, directory)) {
			report = test.run();
		}
		Files.writeString(directory.resolve("report.txt"), report.asText());
		List<String> violations = report.violations()
			.entrySet()
			.stream()
			.flatMap((kind) -> kind.getValue().stream().map((each) -> kind.getKey() + ": " + each))
			.toList();
		Files.writeString(directory.resolve("violations.txt"),
				violations.stream().collect(Collectors.joining("\n", "", "\n")));
		System.out.println(report.asText());
		System.out.println("Journals, logs and all violations are in " + directory);
		System.exit(report.isGood() ? 0 : VIOLATED);
	}

}
