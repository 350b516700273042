/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A process streams to 100 subscribers on three nodes, of which one is slow, and its node
 * is killed. Prints what they have seen.
 */
@Tag("application")
@Tag("slow")
@Tag("extended")
class StreamKillTests {

	/**
	 * How many items come before the kill, and after it.
	 */
	private static final int ITEMS = Integer.getInteger("kill.items", 4000);

	private static final Duration TIMEOUT = Duration.ofSeconds(60).plusMillis(2L * ITEMS);

	@Test
	void subscribersGoOnInOrderWhenTheNodeOfTheProcessIsKilled() throws IOException {
		Path directory = Files.createDirectories(Path.of("target", "kill", "streams"));
		try (Nodes nodes = new Nodes(new SharedClasses(FeedNode.class, directory), "jdbc:h2:mem:unused", directory,
				(node) -> {
				})) {
			Awaitility.await().atMost(TIMEOUT).until(nodes::areReady);
			List<NodeJvm> all = IntStream.range(0, Nodes.COUNT).mapToObj(nodes::get).toList();
			IntStream.range(0, 99).forEach((number) -> all.get(number % all.size()).ask("subscribe 0").join());
			awaitItems(all, 1);
			NodeJvm victim = all.get(Integer.parseInt(all.get(0).ask("where").join().replaceAll("\\D", "")));
			List<NodeJvm> survivors = all.stream().filter((node) -> node != victim).toList();
			survivors.get(0).ask("subscribe 50").join();
			report("At the start", all);
			awaitItems(all, ITEMS);
			report("Before the kill", all);
			victim.kill();
			awaitItems(survivors, 2 * ITEMS);
			report("After the kill", survivors);
			assertThat(survivors.stream().flatMap((node) -> seen(node).stream())).hasSize(67).allSatisfy((seen) -> {
				assertThat(seen.disordered()).isZero();
				assertThat(seen.ended()).isFalse();
			});
		}
	}

	/**
	 * Wait until the 33 quick subscribers on each of some nodes have got a number of
	 * items.
	 */
	private static void awaitItems(List<NodeJvm> nodes, long count) {
		Awaitility.await()
			.atMost(TIMEOUT)
			.pollInterval(Duration.ofMillis(500))
			.untilAsserted(() -> assertThat(nodes.stream().flatMap((node) -> seen(node).stream().limit(33)))
				.allMatch((seen) -> seen.got() >= count, "has received " + count));
	}

	private static void report(String when, List<NodeJvm> nodes) {
		System.out.println(when);
		for (NodeJvm node : nodes) {
			List<Seen> all = seen(node);
			LongSummaryStatistics got = all.stream().limit(33).mapToLong(Seen::got).summaryStatistics();
			LongSummaryStatistics missed = all.stream().limit(33).mapToLong(Seen::missed).summaryStatistics();
			System.out.printf(Locale.ROOT,
					"  heap %.1f MB; the quick ones got %d to %d and missed %d to %d; slow: %s%n",
					Long.parseLong(node.ask("heap").join()) / 1e6, got.getMin(), got.getMax(), missed.getMin(),
					missed.getMax(), all.subList(33, all.size()));
		}
	}

	private static List<Seen> seen(NodeJvm node) {
		return Stream.of(node.ask("seen").join().split(";"))
			.map((text) -> text.split(","))
			.map((parts) -> new Seen(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]),
					Long.parseLong(parts[3]), Boolean.parseBoolean(parts[4])))
			.toList();
	}

	/**
	 * What a subscriber has seen.
	 */
	private record Seen(long got, long missed, long disordered, long last, boolean ended) {
	}

}
