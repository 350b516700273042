/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.processhub.annotation.Durability;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a seed determines its run. The iteration order of {@code Set.copyOf} and
 * {@code Map.copyOf}, identity hash codes and the real clock differ between JVMs, so a
 * run that depends on any of them has another fingerprint in a second JVM.
 */
@Tag("simulation")
@Tag("slow")
class DeterminismTests {

	private static final String PREFIX = "Fingerprint ";

	@BeforeAll
	static void keepQuiet() {
		SimulationTests.keepQuiet();
	}

	@AfterAll
	static void speakAgain() {
		SimulationTests.speakAgain();
	}

	@Test
	void seedHasTheSameFingerprintInAnotherJvm(@TempDir Path directory) throws Exception {
		Path output = directory.resolve("output");
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
						"-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"), OtherJvm.class.getName()));
		seeds().forEach((seed) -> command.add(Long.toString(seed)));
		Process other = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile()).start();
		try {
			List<String> fingerprints = fingerprints(seeds());
			assertThat(other.waitFor(10, TimeUnit.MINUTES)).isTrue();
			assertThat(other.exitValue()).as(Files.readString(output)).isZero();
			assertThat(Files.readAllLines(output)).filteredOn((line) -> line.startsWith(PREFIX))
				.containsExactlyElementsOf(fingerprints);
		}
		finally {
			other.destroyForcibly();
		}
	}

	private static LongStream seeds() {
		return Seeds.of(1);
	}

	private static List<String> fingerprints(LongStream seeds) {
		List<String> fingerprints = new ArrayList<>();
		seeds.forEach((seed) -> plans().forEach((name, plan) -> {
			SimulationRun.Result result = SimulationRun.of(plan.course(seed), plan);
			fingerprints.add(PREFIX + "of %s, seed %d: %x, %d events, %d bytes".formatted(name, seed,
					result.fingerprint(), result.steps(), result.bytes()));
		}));
		return fingerprints;
	}

	private static Map<String, SimulationPlan> plans() {
		Map<String, SimulationPlan> plans = new LinkedHashMap<>();
		plans.put("NONE", new SimulationPlan());
		plans.put("STORE", new AccountsPlan() {

			@Override
			boolean hasRooms() {
				return true;
			}

			@Override
			boolean hasOutages() {
				return true;
			}

			@Override
			boolean isConnected() {
				return true;
			}

		});
		plans.put("CLUSTER", QuorumPlan.majority(Durability.CLUSTER, 5));
		plans.put("workflows", new WorkflowsPlan());
		return plans;
	}

	/**
	 * Prints the fingerprints of the seeds in its arguments.
	 */
	static final class OtherJvm {

		private OtherJvm() {
		}

		public static void main(String[] args) {
			SimulationTests.keepQuiet();
			fingerprints(Arrays.stream(args).mapToLong(Long::parseLong)).forEach(System.out::println);
		}

	}

}
