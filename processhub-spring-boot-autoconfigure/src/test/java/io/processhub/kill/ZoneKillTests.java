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
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * No change that was answered is lost when all nodes of a zone are killed at once, though
 * states are in memory alone and have one backup.
 */
@Tag("strategy")
@Tag("slow")
@Tag("extended")
class ZoneKillTests {

	private static final int KILLS = Integer.getInteger("kill.zones", 2);

	/**
	 * The property that tells nodes their zones. With another one, this test must fail.
	 */
	private static final String ZONE = System.getProperty("kill.zone-property", "processhub.cluster.zone");

	private static final int ZONES = 3;

	private static final Duration PATIENCE = Duration.ofSeconds(120);

	@Test
	void lostZoneLosesNothing() throws IOException {
		Path directory = Files.createDirectories(Path.of("target", "kill", "zones"));
		List<String> violations = new CopyOnWriteArrayList<>();
		Changes changes = new Changes(List.of("cluster"), violations::add);
		CompletableFuture<Void> started = new CompletableFuture<>();
		try (Nodes nodes = new Nodes(2 * ZONES, new SharedClasses(LedgerNode.class, directory), "jdbc:h2:mem:unused",
				directory, (node) -> started.thenRun(() -> changes.begin(node)),
				(number) -> List.of("--%s=zone-%d".formatted(ZONE, number % ZONES)))) {
			awaitSettled(nodes);
			changes.start(nodes.get(0)).join();
			started.complete(null);
			Awaitility.await().atMost(PATIENCE).until(changes::areUnderWay);
			Random random = new Random();
			for (int kill = 0; kill < KILLS && violations.isEmpty(); kill++) {
				int zone = random.nextInt(ZONES);
				List<NodeJvm> victims = List.of(nodes.get(zone), nodes.get(zone + ZONES));
				victims.forEach(NodeJvm::kill);
				victims.forEach(NodeJvm::awaitExit);
				changes.check(nodes::any, System.nanoTime() + PATIENCE.toNanos()).join();
				System.out.printf("Zone %d was killed, kill %d: %s%n", zone, kill + 1, changes);
				changes.restDuring(() -> {
					nodes.relaunch();
					awaitSettled(nodes);
				}, PATIENCE);
			}
		}
		finally {
			changes.end();
		}
		assertThat(violations).isEmpty();
	}

	/**
	 * Wait until all nodes are in one cluster, and every copy is in its place.
	 */
	private static void awaitSettled(Nodes nodes) {
		Awaitility.await()
			.atMost(PATIENCE)
			.until(() -> nodes.areReady() && nodes.get(0).ask("settled " + 2 * ZONES).join().equals("true"));
	}

}
