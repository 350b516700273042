/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.util.FileSystemUtils;

import io.processhub.history.FaultSchedule.Step;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that acknowledged changes of {@code CLUSTER} and {@code STORE} processes survive
 * any combination of {@linkplain FaultType faults}, on real JVMs with either
 * {@link Setup}, real packet filters and PostgreSQL.
 * <p>
 * Clients on every node append to lists and read them, set reminders, transfer with
 * durable messages, and begin workflows. The lists must be {@linkplain ListHistory
 * linearizable}, and each reminder and transfer must be {@linkplain DeliveryHistory
 * delivered exactly once}. Two minutes after the last fault of a round, every list must
 * accept appends through every node, no delivery may be outstanding, and every workflow
 * must have {@linkplain WorkflowHistory ended with the right result}.
 * <p>
 * Only a {@link ClusterReplacement} may lose changes, and only those of {@code CLUSTER}
 * processes. Only an {@link FaultType#ASYNC_PROMOTION} may lose changes of {@code STORE}
 * processes, and only those whose {@linkplain LostCommits commits} the standby lacks.
 * <p>
 * The seed determines the faults, but not the requests that are in flight when they
 * happen.
 *
 * @see HistorySettings
 */
@Tag("history")
@Tag("slow")
class HistoryTests {

	private static final List<FaultType> PROMOTIONS = List.of(FaultType.ASYNC_PROMOTION, FaultType.SYNC_PROMOTION);

	@Test
	void acknowledgedChangesSurviveRandomFaults() throws IOException {
		HistorySettings settings = HistorySettings.fromSystemProperties();
		run(settings, "seed-%d-nodes-%d".formatted(settings.seed(), settings.nodes()));
	}

	@Test
	void promotionsLoseOnlyTheCommitsThatAnAsynchronousStandbyLacks() throws IOException {
		HistorySettings settings = LongStream.iterate(1, (seed) -> seed + 1)
			.mapToObj((seed) -> new HistorySettings(seed, 30, 2, 1, PROMOTIONS, Setup.DATABASE))
			.filter(HistoryTests::hasEachPromotionOnce)
			.findFirst()
			.orElseThrow();
		assertThat(run(settings, "promotions"))
			.containsPattern("; [1-9]\\d* commits lost, during [1-9]\\d* acknowledged requests");
	}

	/**
	 * Return whether both faults occur, and last long enough for calls and heartbeats to
	 * time out. The time between them lets the cluster recover.
	 */
	private static boolean hasEachPromotionOnce(HistorySettings settings) {
		List<Step> steps = FaultSchedule.drawRounds(settings).getFirst();
		return steps.stream().filter(Step::starts).map((step) -> step.fault().type()).toList().equals(PROMOTIONS)
				&& IntStream.range(1, steps.size())
					.allMatch((i) -> steps.get(i).second() - steps.get(i - 1).second() >= 7);
	}

	/**
	 * Run the test, and return its report.
	 */
	private static String run(HistorySettings settings, String name) throws IOException {
		Path directory = Path.of("target", "history", name).toAbsolutePath();
		FileSystemUtils.deleteRecursively(directory);
		Files.createDirectories(directory);
		List<String> command = command(settings, directory);
		String options = String.join(" ", settings.toOptions());
		System.out.println("History test: " + options);
		Process run = Commands.builder(command).start();
		run.inputReader().lines().forEach(System.out::println);
		int status = run.onExit().join().exitValue();
		Path file = directory.resolve(HistoryRun.REPORT);
		String report = Files.exists(file) ? Files.readString(file) : "The run was aborted; see its output\n";
		System.out.println("History test: " + report.lines().findFirst().orElseThrow());
		assertThat(status)
			.withFailMessage("%sRepeat the faults with %s%nThe history and the logs of the nodes are in %s", report,
					options, directory)
			.isZero();
		return report;
	}

	private static List<String> command(HistorySettings settings, Path directory) {
		List<String> classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
			.map((entry) -> Path.of(entry).toAbsolutePath())
			.filter(Files::exists)
			.map(Path::toString)
			.toList();
		List<String> command = new ArrayList<>(Sandbox.java(directory, classPath));
		command.addAll(settings.toOptions());
		command.addAll(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData",
				"-XX:+ExitOnOutOfMemoryError", "-cp", String.join(File.pathSeparator, classPath),
				HistoryRun.class.getName(), directory.toString()));
		return command;
	}

}
