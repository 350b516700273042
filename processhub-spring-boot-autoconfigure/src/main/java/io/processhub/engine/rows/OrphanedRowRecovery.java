/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;

import io.processhub.HubNode;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.Slots;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.PeriodicTask;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.registry.Registry;
import io.processhub.store.StoredProcess;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Recovers <em>orphaned rows</em>: rows that are marked as running although the directory
 * has no record of their process. They have two causes:
 * <ul>
 * <li>An isolated node starts or activates processes, and ends before the network
 * partition heals. These processes are started again.</li>
 * <li>A node ends while it is stopping a process, after writing the tombstone to the
 * directory but before removing the row. The tombstone prevents a restart, unless the
 * {@linkplain ReturnedRows row has returned}.</li>
 * </ul>
 * The nodes that can run a type divide the directory slots among themselves. Each node
 * scans the running rows of its slots shortly after nodes have joined or left. It repeats
 * the scan at growing intervals, because a node on the other side of a partition can end
 * unnoticed at any time. For the same reason, each scan also looks for
 * {@link SupersededInstances}. The intervals also begin anew after a failed request,
 * because a standby that lacks some commits may have replaced the database.
 */
public final class OrphanedRowRecovery {

	private static final Log logger = EscapingLog.of(OrphanedRowRecovery.class);

	private static final Duration FIRST_INTERVAL = Duration.ofSeconds(5);

	static final Duration MAX_INTERVAL = Duration.ofMinutes(5);

	private static final int BACKOFF_FACTOR = 4;

	/**
	 * How long a running row must be without a directory record before it is recovered.
	 * The delay is needed because the row and the record disagree for a moment while a
	 * process is being stopped, passivated or abandoned.
	 */
	private static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

	private static final int MAX_SLOTS_PER_QUERY = 16;

	private final HubContext context;

	private final Registry registry;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final NodeReadiness readiness;

	private final ReconcileTrigger trigger;

	private final StoreRequests store;

	private final DirectoryRestorer restorer;

	private final SupersededInstances superseded;

	private final TombstonedRows tombstoned;

	private final ReturnedRows returned;

	private final RateLimitedLog warnings;

	private Duration interval = FIRST_INTERVAL;

	private long nextScan;

	private long knownFailures;

	/**
	 * Whether the last scan is still running or has failed.
	 */
	private boolean unfinished;

	private Set<Integer> share = Set.of();

	public OrphanedRowRecovery(HubContext context, Registry registry, Synchronizer synchronizer, Nodes nodes,
			NodeReadiness readiness, ReconcileTrigger trigger, StoreRequests store, DirectoryRestorer restorer,
			DirectoryClient directory, SupersededInstances superseded, ReturnedRows returned) {
		this.returned = returned;
		this.context = context;
		this.registry = registry;
		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.readiness = readiness;
		this.trigger = trigger;
		this.store = store;
		this.restorer = restorer;
		this.superseded = superseded;
		this.tombstoned = new TombstonedRows(context, store, new TimedOutStarts(directory));
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
		this.nextScan = context.now();
	}

	/**
	 * Start scanning periodically, until the hub stops.
	 */
	public void start() {
		if (this.store.isUsed()) {
			new PeriodicTask(this.context, this.readiness, "search for orphaned rows", this::scanIfDue)
				.start(FIRST_INTERVAL);
		}
	}

	public void clusterChanged(Cluster before, Cluster after) {
		if (before.view() != after.view() || before.quorum() != after.quorum()
				|| !before.members().equals(after.members())) {
			resetInterval();
		}
	}

	/**
	 * Scan soon, and let the intervals grow again from there.
	 */
	public synchronized void resetInterval() {
		this.interval = FIRST_INTERVAL;
		this.nextScan = this.context.now();
	}

	private CompletionStage<Void> scanIfDue() {
		if (!this.readiness.mayAct() || !this.store.isResponsive()) {
			return CompletableFuture.completedStage(null);
		}
		NavigableSet<Integer> slots = share(this.nodes.cluster());
		if (!beginScanIfDue(slots)) {
			return CompletableFuture.completedStage(null);
		}
		return scan(slots).thenRun(this::endScan);
	}

	/**
	 * Return the directory slots whose rows this node scans. For each stored type, the
	 * slots are divided among the nodes that have the type and can reach the store,
	 * because only those nodes can recover its rows.
	 */
	private NavigableSet<Integer> share(Cluster cluster) {
		NavigableSet<Integer> slots = new TreeSet<>();
		List<HubNode> all = cluster.view().nodes();
		for (ProcessType type : this.context.types().values()) {
			List<HubNode> able = all.stream()
				.filter((node) -> type.isStored() && cluster.knows(node, type.name())
						&& !cluster.topology().lacksStore(node, type.name()))
				.toList();
			int rank = able.indexOf(cluster.view().local());
			if (able.size() == all.size()) {
				slots.addAll(this.synchronizer.responsibleSlots(cluster));
			}
			else if (rank >= 0) {
				IntStream.range(0, Slots.COUNT)
					.filter((slot) -> slot * able.size() / Slots.COUNT == rank)
					.forEach(slots::add);
			}
		}
		return slots;
	}

	private synchronized boolean beginScanIfDue(Set<Integer> slots) {
		long failures = this.store.failures();
		if (this.unfinished || !this.share.containsAll(slots) || failures != this.knownFailures) {
			resetInterval();
		}
		this.knownFailures = failures;
		this.share = slots;
		if (this.context.now() - this.nextScan < 0) {
			return false;
		}
		this.nextScan = this.context.now() + this.interval.toNanos();
		Duration longer = this.interval.multipliedBy(BACKOFF_FACTOR);
		this.interval = (longer.compareTo(MAX_INTERVAL) < 0) ? longer : MAX_INTERVAL;
		this.unfinished = true;
		return true;
	}

	private synchronized void endScan() {
		this.unfinished = false;
	}

	private CompletionStage<Void> scan(NavigableSet<Integer> slots) {
		this.superseded.checkAll();
		return findRows(slots, (row) -> this.registry.get(row.id()) == null, new ArrayList<>())
			.thenCompose(this::recoverAfterGracePeriod);
	}

	CompletionStage<Void> recoverAfterGracePeriod(List<StoredProcess> rows) {
		return rows.isEmpty() ? CompletableFuture.completedStage(null)
				: this.context.after(GRACE_PERIOD, () -> unchanged(rows)).thenCompose(this::recover);
	}

	/**
	 * Find the rows of the given slots that are marked as running and match a filter.
	 * Queries run one after another, each for a range of adjacent slots.
	 */
	CompletionStage<List<StoredProcess>> findRows(NavigableSet<Integer> slots, Predicate<StoredProcess> filter,
			List<StoredProcess> found) {
		if (slots.isEmpty()) {
			return CompletableFuture.completedStage(found);
		}
		int from = slots.first();
		int to = endOfRange(slots, from);
		return this.store.attempt((store) -> store.processes(this.context.hubId(), from, to)).thenCompose((rows) -> {
			rows.stream().filter(filter).forEach(found::add);
			return findRows(slots.tailSet(to, false), filter, found);
		});
	}

	private static int endOfRange(NavigableSet<Integer> slots, int from) {
		int to = from;
		while (slots.contains(to + 1) && to + 1 - from < MAX_SLOTS_PER_QUERY) {
			to++;
		}
		return to;
	}

	/**
	 * Check the given rows in the store again, and create directory records for those
	 * that are still marked as running with the same epoch.
	 */
	private CompletionStage<List<ProcessRecord>> unchanged(List<StoredProcess> rows) {
		List<String> ids = rows.stream().map(StoredProcess::id).toList();
		CompletionStage<Map<String, Long>> current = this.store
			.attempt((store) -> store.runningEpochs(this.context.hubId(), ids));
		return current.thenApply((epochs) -> recoverable(
				rows.stream().filter((row) -> Long.valueOf(row.epoch()).equals(epochs.get(row.id()))).toList()));
	}

	/**
	 * Create directory records for rows. Skips unreadable rows, and types that some node
	 * does not store.
	 */
	List<ProcessRecord> recoverable(List<StoredProcess> rows) {
		return rows.stream().flatMap(this::read).filter(this::isStoredEverywhere).toList();
	}

	Stream<ProcessRecord> read(StoredProcess row) {
		try {
			return Stream.of(this.restorer.record(row));
		}
		catch (RuntimeException ex) {
			this.warnings.warn(() -> "Hub '%s' cannot recover process '%s', because its row is unreadable: %s"
				.formatted(this.context.hubId(), row.id(), ErrorText.withRoot(ex)));
			return Stream.empty();
		}
	}

	/**
	 * Return whether every node that has the type of a process keeps it in the store.
	 * Only then does a running row prove that the process was not stopped, because a node
	 * that does not store the type stops processes without removing their rows.
	 */
	private boolean isStoredEverywhere(ProcessRecord process) {
		ProcessType type = this.context.types().get(process.spec().type());
		return type != null && type.isStored() && !this.nodes.cluster().isPartlyStored(type);
	}

	private CompletionStage<Void> recover(List<ProcessRecord> candidates) {
		if (candidates.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		CompletionStage<List<ProcessRecord>> restored = this.restorer.missing(candidates).thenCompose((orphans) -> {
			if (!this.readiness.mayAct()) {
				throw new IllegalStateException("The view of this node may be stale");
			}
			// Skip the processes that the local registry knows to be stopped. If it has
			// missed a stop, the directory has the tombstone and refuses the record
			return this.synchronizer
				.restoreAssignments(orphans.stream().filter((each) -> !this.registry.hasTombstone(each)).toList())
				.thenApply((done) -> orphans);
		});
		return TimeLimit.withDirectoryTimeout(this.context, "orphaned rows", restored).thenCompose(this::finish);
	}

	private CompletionStage<Void> finish(List<ProcessRecord> orphans) {
		List<ProcessRecord> stopped = orphans.stream().filter(this.registry::hasTombstone).toList();
		if (orphans.size() > stopped.size()) {
			logger.info("Hub '%s' found %d processes in the store that run on no known node, and starts them again"
				.formatted(this.context.hubId(), orphans.size() - stopped.size()));
			this.trigger.sweep(orphans.stream().map((orphan) -> Slots.of(orphan.id())).toList());
		}
		return this.returned.resume(stopped).thenCompose(this.tombstoned::retire).thenApply((retired) -> null);
	}

}
