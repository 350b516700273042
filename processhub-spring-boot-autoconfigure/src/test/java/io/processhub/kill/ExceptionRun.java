/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.awaitility.Awaitility;

import io.processhub.testing.DatabaseServer;

/**
 * Has a process for each level of durability and each kind of handler throw an exception,
 * and then kills the node that has them all.
 */
final class ExceptionRun implements AutoCloseable {

	private static final int CHANGES = 300;

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	/**
	 * After that time, states that are {@code durable = PERIODIC} are copied, even under
	 * load.
	 */
	private static final Duration COPIED = Duration.ofSeconds(6);

	private final Nodes nodes;

	/**
	 * What throws the exception of each process.
	 */
	private final Map<Account, Thrower> processes = new LinkedHashMap<>();

	ExceptionRun(DatabaseServer database, SharedClasses classes, Path directory) {
		this.nodes = new Nodes(classes, database.url(), directory, (node) -> {
		});
	}

	/**
	 * Start the processes, and move all of them to the first node.
	 */
	void start() {
		Awaitility.await().atMost(PATIENCE.multipliedBy(2)).until(this.nodes::areReady);
		for (String durability : List.of("none", "auto", "cluster", "store")) {
			for (Thrower thrower : Thrower.values()) {
				String type = durability + ((thrower != Thrower.LOOP) ? Ledgers.RESTARTS : Ledgers.LOOPS);
				this.processes.put(new Account(type + "-" + thrower.ordinal()), thrower);
			}
			Stream.of(Ledgers.RESTARTS, Ledgers.LOOPS)
				.map((kind) -> "start " + durability + kind + " " + Thrower.values().length)
				.map(this.nodes.get(1)::ask)
				.forEach(CompletableFuture::join);
		}
		all((process) -> this.nodes.get(1).ask("move " + process.id() + " " + Nodes.name(0)));
	}

	void change() {
		all((process) -> CompletableFuture.allOf(IntStream.range(0, CHANGES)
			.mapToObj((number) -> process.change(this.nodes.any()))
			.toArray(CompletableFuture[]::new)));
	}

	/**
	 * Have all processes throw an exception, and wait until they have restarted.
	 */
	void fail() {
		all((process) -> process.fail(this.nodes.get(1), this.processes.get(process))
			.handle((answer, exception) -> exception));
		this.processes.forEach((process, thrower) -> Awaitility.await(process.id())
			.atMost(PATIENCE)
			.until(() -> Integer.parseInt(this.nodes.get(0).ask("restarts " + process.id()).join()) >= thrower
				.restarts()));
	}

	/**
	 * Kill the node of the processes, but for those that would have lost their states.
	 */
	void kill() {
		this.processes.keySet().removeIf((process) -> process.id().startsWith("none"));
		Awaitility.await().pollDelay(COPIED).until(() -> true);
		this.nodes.kill(0);
	}

	/**
	 * Compare what the processes know with what was answered.
	 */
	List<String> violations() {
		long deadline = System.nanoTime() + PATIENCE.toNanos();
		return this.processes.keySet()
			.stream()
			.map((process) -> process.check(() -> this.nodes.get(1), deadline))
			.toList()
			.stream()
			.map(CompletableFuture::join)
			.filter(Objects::nonNull)
			.toList();
	}

	private void all(Function<Account, CompletableFuture<?>> request) {
		CompletableFuture.allOf(this.processes.keySet().stream().map(request).toArray(CompletableFuture[]::new)).join();
	}

	@Override
	public void close() {
		this.nodes.close();
	}

}
