/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.history.Violation.Kind;
import io.processhub.kill.NodeJvm;

/**
 * A node of the cluster, which keeps its address and its log across its JVMs. Changes of
 * its lifecycle are applied in the background and in order, so that a slow shutdown does
 * not delay the faults of other nodes.
 */
final class Node {

	private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);

	private static final Duration SHUTDOWN_TIMEOUT = Duration.ofMinutes(3);

	private static final int LONGEST_DESCRIPTION = 600;

	private final String name;

	private final Path log;

	private final Journal journal;

	private final LostCommits lostCommits;

	private final ExecutorService lifecycle = Executors.newSingleThreadExecutor();

	private final List<Violation> violations = new CopyOnWriteArrayList<>();

	private final Supplier<List<String>> command;

	private volatile @Nullable NodeJvm jvm;

	Node(String name, Supplier<List<String>> command, Path log, Journal journal, LostCommits lostCommits) {
		this.name = name;
		this.command = command;
		this.log = log;
		this.journal = journal;
		this.lostCommits = lostCommits;
	}

	void start() {
		change(this::launch);
	}

	private void launch() {
		NodeJvm started = new NodeJvm(this.command.get(), this.log);
		this.jvm = started;
		// A start may fail during a fault, and a platform would then try again
		started.ready().whenComplete((ready, failure) -> change(() -> {
			if (failure != null && this.jvm == started) {
				this.journal.event("%s failed to start, and is started again", this.name);
				launch();
			}
		}));
	}

	void signal(String signal) {
		change(() -> Optional.ofNullable(this.jvm).ifPresent((running) -> running.signal(signal)));
	}

	/**
	 * End the JVM with a signal.
	 */
	void end(String signal) {
		change(() -> {
			reportCrash();
			NodeJvm ending = this.jvm;
			if (ending != null) {
				ending.signal(signal);
				if (!Polling.until(SHUTDOWN_TIMEOUT, () -> !ending.isAlive())) {
					fail("did not end within " + SHUTDOWN_TIMEOUT + " of SIG" + signal);
					ending.kill();
					ending.awaitExit();
				}
				this.jvm = null;
			}
		});
	}

	private void change(Runnable change) {
		this.lifecycle.execute(() -> {
			try {
				change.run();
			}
			catch (RuntimeException ex) {
				fail("could not be controlled: " + ex);
			}
		});
	}

	/**
	 * Wait until all requested changes have been applied, and return the failures of the
	 * node so far.
	 */
	List<Violation> awaitChanges() {
		CompletableFuture.runAsync(this::reportCrash, this.lifecycle).join();
		return List.copyOf(this.violations);
	}

	/**
	 * Return the replacements of all members that this node has logged since a time.
	 */
	List<ClusterReplacement> replacementsSince(Instant time) throws IOException {
		// This charset accepts a line that the node has only partly written
		try (Stream<String> lines = Files.lines(this.log, StandardCharsets.ISO_8859_1)) {
			return lines.flatMap((line) -> ClusterReplacement.parse(line).stream())
				.filter((replacement) -> replacement.time().isAfter(time))
				.toList();
		}
	}

	private void reportCrash() {
		NodeJvm current = this.jvm;
		if (current != null && !current.isAlive() && current.ready().isDone()
				&& !current.ready().isCompletedExceptionally()) {
			fail("ended by itself");
			this.jvm = null;
		}
	}

	private void fail(String description) {
		this.violations.add(new Violation(Kind.NODE_FAILED, this.name + " " + description));
	}

	/**
	 * Send a request to the {@link HistoryApplication}, and wait for the outcome.
	 * @param words the words of the request
	 * @return the operation, which has been recorded in the journal
	 */
	Operation ask(Object... words) {
		String request = Stream.of(words).map(String::valueOf).collect(Collectors.joining(" "));
		String time = Journal.now();
		long sent = System.nanoTime();
		String reply = null;
		String outcome;
		try {
			NodeJvm current = this.jvm;
			CompletableFuture<String> future = (current != null) ? current.ask(request)
					: CompletableFuture.failedFuture(new IllegalStateException("node gone"));
			reply = future.orTimeout(REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
			outcome = reply;
		}
		catch (CompletionException ex) {
			outcome = "failed: "
					+ ((ex.getCause() instanceof TimeoutException) ? "no reply" : ex.getCause().getMessage());
		}
		long completed = System.nanoTime();
		String description = "%s..%s %s %s -> %s".formatted(time, Journal.now(), this.name, request, outcome);
		boolean stored = words.length > 1 && !words[1].toString().startsWith("cluster-");
		Operation operation = new Operation(
				description.substring(0, Math.min(description.length(), LONGEST_DESCRIPTION)), sent, completed, reply,
				stored ? this.lostCommits.fateOf(sent, completed) : Operation.Fate.KEPT);
		this.journal.record(operation);
		return operation;
	}

	@Override
	public String toString() {
		return this.name;
	}

}
