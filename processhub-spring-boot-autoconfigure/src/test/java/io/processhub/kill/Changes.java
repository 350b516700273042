/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;

/**
 * Changes processes from every node all the time, has them throw exceptions now and then,
 * and compares what they know with what was answered. Thread-safe.
 */
final class Changes {

	private static final int PROCESSES = 60;

	/**
	 * So many that each is called about every two seconds, and often sleeps.
	 */
	private static final int SLEEPERS = 1000;

	/**
	 * How many calls of each node are under way.
	 */
	private static final int CALLS = 16;

	/**
	 * One of so many calls asks for an exception.
	 */
	private static final int EXCEPTION = 50;

	private static final List<Thrower> THROWERS = List.of(Thrower.CALL, Thrower.SEND, Thrower.TIMER, Thrower.REMINDER,
			Thrower.ROLE);

	private static final int FEW = 5;

	private final List<String> types;

	private final int processes;

	private final List<Account> accounts;

	private final Consumer<String> violations;

	private final Map<String, LongAdder> counts = new ConcurrentHashMap<>();

	private volatile boolean ended;

	private volatile CompletableFuture<Void> resumed = CompletableFuture.completedFuture(null);

	/**
	 * Create what changes processes.
	 * @param types the types of the processes, see {@link Ledgers}
	 * @param violations takes what must not have happened
	 */
	Changes(List<String> types, Consumer<String> violations) {
		this.types = types;
		this.processes = types.contains(Ledgers.SLEEPS) ? SLEEPERS : PROCESSES / types.size();
		this.accounts = types.stream()
			.flatMap(
					(type) -> IntStream.range(0, this.processes).mapToObj((number) -> new Account(type + "-" + number)))
			.toList();
		this.violations = violations;
	}

	/**
	 * Start the processes.
	 * @param node the node to ask
	 * @return completes when they run
	 */
	CompletableFuture<Void> start(NodeJvm node) {
		return CompletableFuture.allOf(this.types.stream()
			.map((type) -> node.ask("start " + type + " " + this.processes))
			.toArray(CompletableFuture[]::new));
	}

	/**
	 * Change processes until the node is gone.
	 * @param node the node to ask
	 */
	void begin(NodeJvm node) {
		IntStream.range(0, CALLS).forEach((call) -> change(node));
	}

	/**
	 * Return whether every process has changed a few times.
	 */
	boolean areUnderWay() {
		return this.accounts.stream().allMatch((account) -> account.answered().count() > FEW);
	}

	private void change(NodeJvm node) {
		if (this.ended || !node.isAlive()) {
			return;
		}
		ThreadLocalRandom random = ThreadLocalRandom.current();
		Account account = this.accounts.get(random.nextInt(this.accounts.size()));
		Thrower thrower = (random.nextInt(EXCEPTION) == 0) ? THROWERS.get(random.nextInt(THROWERS.size())) : null;
		CompletableFuture<String> change = (thrower != null) ? account.fail(node, thrower) : account.change(node);
		change.whenComplete((answer, failure) -> {
			String result = (failure == null) ? "answered" : "unknown, " + failure.getMessage();
			count((thrower != null) ? "exception, " + thrower : result);
			Account.pause().thenCompose((paused) -> this.resumed).thenRun(() -> change(node));
		});
	}

	private void count(String result) {
		this.counts.computeIfAbsent(result, (key) -> new LongAdder()).increment();
	}

	/**
	 * Change nothing while a task runs that needs the processors. Return when changes are
	 * answered again.
	 */
	void restDuring(Runnable task, Duration patience) {
		CompletableFuture<Void> rest = new CompletableFuture<>();
		this.resumed = rest;
		task.run();
		LongAdder answered = this.counts.computeIfAbsent("answered", (key) -> new LongAdder());
		long enough = answered.sum() + (long) FEW * this.accounts.size();
		rest.complete(null);
		Awaitility.await().atMost(patience).until(() -> answered.sum() > enough);
	}

	/**
	 * Change nothing any more.
	 */
	void end() {
		this.ended = true;
	}

	/**
	 * Ask all processes what they know.
	 * @param nodes returns a node to ask
	 * @param deadline when to give up, on the clock of {@link System#nanoTime()}
	 * @return completes when all have answered
	 */
	CompletableFuture<Void> check(Supplier<NodeJvm> nodes, long deadline) {
		return CompletableFuture
			.allOf(this.accounts.stream().map((account) -> account.check(nodes, deadline).thenAccept((violation) -> {
				if (violation != null) {
					this.violations.accept(violation);
				}
			})).toArray(CompletableFuture[]::new));
	}

	/**
	 * Return how many calls had which result.
	 */
	@Override
	public String toString() {
		return new TreeMap<>(this.counts).toString();
	}

}
