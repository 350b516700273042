/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.processhub.history.FaultSchedule.Step;

/**
 * The program that {@link HistoryTests} runs in a {@link Sandbox}. It works in rounds,
 * each with new processes: inject faults under load, wait until the cluster has
 * recovered, and check the history.
 * <p>
 * The processes of a round then stay idle during the faults of the next round, are
 * checked once more, and are stopped. Memory therefore does not grow with the length of
 * the run.
 */
final class HistoryRun {

	/**
	 * The file with the result, in the directory of the run.
	 */
	static final String REPORT = "report.txt";

	/**
	 * The time after the last fault within which everything must be available again.
	 */
	private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(2);

	private static final int EXAMPLES = 6;

	private final HistorySettings settings;

	private final Cluster cluster;

	private final Journal journal;

	private final WorkflowTables tables;

	private final List<Violation> violations = new ArrayList<>();

	/**
	 * The violations that a {@link ClusterReplacement} has caused, which the next round
	 * finds again.
	 */
	private final Set<Violation> accepted = new HashSet<>();

	private List<Workload> previous = List.of();

	private List<Step> schedule = List.of();

	private int round;

	private int faults;

	private int replacements;

	private long workflowCount;

	private HistoryRun(HistorySettings settings, Cluster cluster, Journal journal) {
		this.settings = settings;
		this.cluster = cluster;
		this.journal = journal;
		this.tables = new WorkflowTables(cluster.dataSource());
	}

	public static void main(String[] args) {
		exitWithParent();
		Path directory = Path.of(args[0]);
		HistorySettings settings = HistorySettings.fromSystemProperties();
		int status = 1;
		try (Journal journal = new Journal(directory.resolve("history.log"));
				Cluster cluster = new Cluster(settings, directory, journal)) {
			HistoryRun run = new HistoryRun(settings, cluster, journal);
			run.run();
			Files.writeString(directory.resolve(REPORT), run.report());
			status = run.violations.isEmpty() ? 0 : 1;
		}
		catch (IOException | RuntimeException | Error ex) {
			ex.printStackTrace();
			status = 2;
		}
		System.exit(status);
	}

	/**
	 * The standard input ends when the JVM of the test does, even if that is killed.
	 */
	private static void exitWithParent() {
		Thread watcher = new Thread(() -> {
			try {
				System.in.transferTo(OutputStream.nullOutputStream());
			}
			catch (IOException ex) {
				ex.printStackTrace();
			}
			Runtime.getRuntime().halt(2);
		}, "parent-watcher");
		watcher.setDaemon(true);
		watcher.start();
	}

	private void run() throws IOException {
		this.tables.create();
		awaitCompleteCluster();
		for (List<Step> steps : FaultSchedule.drawRounds(this.settings)) {
			if (this.violations.isEmpty()) {
				this.schedule = steps;
				runRound();
			}
		}
		if (this.violations.isEmpty() && this.workflowCount == 0) {
			this.violations.add(new Violation(Violation.Kind.UNAVAILABLE, "no workflow could be started"));
		}
	}

	private void runRound() throws IOException {
		this.journal.event("Round %d", ++this.round);
		String suffix = "-" + this.round + "-";
		// Only the workflows that are in progress are exposed to lost commits
		Duration pause = Duration.ofMillis(this.settings.faults().contains(FaultType.ASYNC_PROMOTION) ? 600 : 2000);
		WorkflowWorkload workflows = new WorkflowWorkload(this.cluster.nodes(), this.tables, suffix, pause);
		List<Workload> inMemory = createClusterWorkloads(suffix);
		List<Workload> workloads = new ArrayList<>(inMemory);
		workloads.addAll(createStoreWorkloads(suffix, workflows));
		if (this.settings.hasPromotions()) {
			workloads.add(new LedgerWorkload(this.cluster.nodes(), this.cluster.dataSource(), "ledger" + suffix));
		}
		long deadline;
		Instant start;
		try (Load load = new Load()) {
			load.start(workloads, this.cluster.nodes());
			start = Instant.now();
			injectFaults();
			deadline = awaitCompleteCluster();
		}
		this.workflowCount += workflows.acknowledged();
		List<ClusterReplacement> explained = checkReplacements(start);
		Stream.concat(workloads.stream(), this.previous.stream())
			.forEach((workload) -> await(deadline,
					() -> check(workload, inMemory.contains(workload) ? explained : List.of(), start)));
		if (this.violations.isEmpty()) {
			this.journal.event("Round %d is correct and complete %d s after its last fault; %s so far", this.round,
					RECOVERY_TIMEOUT.minusNanos(deadline - System.nanoTime()).toSeconds(), this.journal.statistics());
			this.previous.forEach((workload) -> Concurrently.map(workload.ids(),
					(id) -> this.cluster.nodes().get(0).ask("stop", id)));
			this.previous = workloads;
			// The next round may kill other nodes, so the backups must be complete
			awaitCompleteCluster();
		}
	}

	/**
	 * Check the replacements of this round, and return those that its faults explain.
	 */
	private List<ClusterReplacement> checkReplacements(Instant start) throws IOException {
		List<ClusterReplacement> explained = new ArrayList<>();
		for (Node node : this.cluster.nodes()) {
			for (ClusterReplacement replacement : node.replacementsSince(start)) {
				this.replacements++;
				if (replacement.isExplainedBy(this.schedule, start, this.cluster.nodeNames())) {
					this.journal.event("%s has replaced the unresponsive members %s", node, replacement.members());
					explained.add(replacement);
				}
				else {
					this.violations.add(new Violation(Violation.Kind.LOST,
							node + " has replaced a healthy member: " + replacement));
				}
			}
		}
		return explained;
	}

	private List<Violation> check(Workload workload, List<ClusterReplacement> replacements, Instant start) {
		List<Violation> found = workload.check();
		for (ClusterReplacement replacement : replacements) {
			found.stream()
				.filter((violation) -> replacement.explains(violation, this.schedule, start))
				.forEach(this.accepted::add);
		}
		return found.stream().filter((violation) -> !this.accepted.contains(violation)).toList();
	}

	private List<Workload> createClusterWorkloads(String suffix) {
		List<Node> nodes = this.cluster.nodes();
		return List.of(new ListWorkload(nodes, "cluster-list" + suffix, 16, Duration.ofMillis(700)),
				new ReminderWorkload(nodes, "cluster-timer" + suffix));
	}

	private List<Workload> createStoreWorkloads(String suffix, Workload workflows) {
		List<Node> nodes = this.cluster.nodes();
		return List.of(new ListWorkload(nodes, "store-list" + suffix, 8, Duration.ofMillis(700)),
				new ListWorkload(nodes, "idle-list" + suffix, 3, Duration.ofSeconds(4)),
				new TransferWorkload(nodes, "account" + suffix), new ReminderWorkload(nodes, "store-timer" + suffix),
				new ReminderWorkload(nodes, "idle-timer" + suffix), workflows);
	}

	private void injectFaults() {
		long start = System.nanoTime();
		for (Step step : this.schedule) {
			Polling.sleep(Duration.ofSeconds(step.second()).minusNanos(System.nanoTime() - start));
			this.journal.event("%s", step);
			this.cluster.apply(step);
			this.faults += step.starts() ? 1 : 0;
		}
	}

	/**
	 * Wait until all nodes have formed one cluster.
	 * @return the {@link System#nanoTime()} at which the time for the recovery ends
	 */
	private long awaitCompleteCluster() {
		this.violations.addAll(this.cluster.awaitChanges());
		long deadline = System.nanoTime() + RECOVERY_TIMEOUT.toNanos();
		await(deadline, this.cluster::checkMembership);
		return deadline;
	}

	/**
	 * Repeat a check until it passes, finds a permanent violation, or the deadline has
	 * passed.
	 */
	private void await(long deadline, Supplier<List<Violation>> check) {
		List<Violation> found = new ArrayList<>();
		Polling.until(Duration.ofNanos(deadline - System.nanoTime()), () -> {
			List<Violation> all = check.get();
			List<Violation> permanent = all.stream().filter((violation) -> !violation.kind().isTemporary()).toList();
			found.clear();
			found.addAll(permanent.isEmpty() ? all : permanent);
			return all.isEmpty() || !permanent.isEmpty();
		});
		this.violations.addAll(found);
	}

	private String report() {
		StringBuilder report = new StringBuilder(
				("%d violations in %d rounds with %d faults; %s; %d workflows; %d packets blocked; %d new clusters; "
						+ "%d commits lost, during %d acknowledged requests%n")
					.formatted(this.violations.size(), this.round, this.faults, this.journal.statistics(),
							this.workflowCount, this.cluster.blockedPackets(), this.replacements,
							this.cluster.lostCommits(), this.journal.lostReplies()));
		if (!this.violations.isEmpty()) {
			this.violations.forEach(this.journal::record);
			this.violations.stream()
				.collect(Collectors.groupingBy(Violation::kind, TreeMap::new, Collectors.toList()))
				.forEach((kind, all) -> {
					report.append("%d times %s, for example%n".formatted(all.size(), kind));
					all.stream()
						.limit(EXAMPLES)
						.forEach((violation) -> report.append("  %s%n".formatted(violation.description())));
				});
			report.append("Fault schedule of round %d%n".formatted(this.round));
			this.schedule.forEach((step) -> report.append("  %s%n".formatted(step)));
		}
		return report.toString();
	}

}
