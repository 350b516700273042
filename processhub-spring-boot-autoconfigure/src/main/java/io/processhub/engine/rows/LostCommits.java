/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.diagnostics.ClusterWarning;
import io.processhub.diagnostics.WarningSource;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.database.AcknowledgedSaves;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.EscapingLog;
import io.processhub.observation.HubMonitor;
import io.processhub.registry.Registry;
import io.processhub.state.Snapshot;
import io.processhub.store.EntryVersion;
import io.processhub.store.ProcessStore;
import io.processhub.store.StateSave;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * Gives the database the last word when it has lost commits, as after the promotion of an
 * asynchronous standby or the restore of a backup. An instance whose row is older than
 * its {@linkplain AcknowledgedSaves acknowledged saves} is stopped, and the process
 * restarts from the row under a new epoch. A process whose row is gone ends, unless the
 * application declares it. One such row means that others are affected too, so all nodes
 * then check their rows.
 */
public final class LostCommits implements WarningSource {

	private static final Log logger = EscapingLog.of(LostCommits.class);

	/**
	 * How long the ids of affected processes are collected for one line of the log.
	 */
	private static final Duration REPORT_DELAY = Duration.ofSeconds(1);

	private static final Duration WARNING_RETENTION = Duration.ofHours(1);

	private static final int IDS_PER_WARNING = 10;

	private static final int IDS_PER_LOG_LINE = 500;

	private static final int MIN_PRUNED_SIZE = 1024;

	private final ClusterWarning warning = new ClusterWarning(logger);

	private final Set<String> unreported = new TreeSet<>();

	private final Set<String> examples = new LinkedHashSet<>();

	private final HubContext context;

	private final Registry registry;

	private final ProcessSupervisor supervisor;

	private final BusyIds busy;

	private final AcknowledgedSaves saves;

	private final HubMonitor monitor;

	private final Listener listener;

	private int affected;

	private long reportedAt;

	private volatile int prunedSize = MIN_PRUNED_SIZE;

	public LostCommits(HubContext context, Registry registry, ProcessSupervisor supervisor, BusyIds busy,
			AcknowledgedSaves saves, HubMonitor monitor, Listener listener) {
		this.context = context;
		this.registry = registry;
		this.supervisor = supervisor;
		this.busy = busy;
		this.saves = saves;
		this.monitor = monitor;
		this.listener = listener;
	}

	/**
	 * Return the {@linkplain AcknowledgedSaves#base base} of an instance.
	 */
	public long base(String id, long epoch) {
		return this.saves.base(id, epoch);
	}

	/**
	 * Record a committed save, before anything that depends on it is released.
	 */
	public void onSaved(StateSave save) {
		this.saves.add(save);
		if (this.saves.size() > this.prunedSize) {
			this.prunedSize = Integer.MAX_VALUE;
			this.saves.retain((id) -> this.supervisor.contains(id) || recordOf(id) != null);
			this.prunedSize = Math.max(MIN_PRUNED_SIZE, 2 * this.saves.size());
		}
	}

	/**
	 * Compare the row of an instance with its memory, and stop the instance if the row is
	 * behind.
	 * @param epoch the epoch under which the instance took the row
	 * @param base the {@link #base} from before the row was read
	 * @param row the row, or {@code null} if it is missing
	 * @return whether the row is behind
	 */
	public boolean stopIfBehind(String id, long epoch, long base, @Nullable EntryVersion row) {
		if (this.saves.loss(id, epoch) == null) {
			if ((row != null) ? !row.isBefore(epoch, base) : !needsRow(id, epoch)) {
				return false;
			}
			boolean gone = row == null || row.status() == EntryVersion.Status.REMOVED;
			if (this.saves.addLoss(id, new AcknowledgedSaves.Loss(epoch, gone && !isDeclared(id)))) {
				report(id);
			}
		}
		this.context.background().execute(() -> {
			if (this.supervisor.initialEpoch(id) == epoch) {
				this.listener.fence(id);
			}
		});
		return true;
	}

	/**
	 * Read the row of an instance, and {@linkplain #stopIfBehind stop the instance if the
	 * row is behind}. Blocks.
	 */
	public boolean stopIfBehind(ProcessStore store, String id, long epoch) {
		long base = base(id, epoch);
		return stopIfBehind(id, epoch, base, store.versions(this.context.hubId(), List.of(id)).get(id));
	}

	/**
	 * Return whether only a loss explains a missing row. A failed start deletes its row,
	 * and so does the passivation of a process without state, possibly on another node.
	 */
	private boolean needsRow(String id, long epoch) {
		ProcessRecord record = recordOf(id);
		return record != null && !this.busy.contains(id) && this.supervisor.initialEpoch(id) == epoch
				&& !PassivationRule.hasNothingToRemember(this.context, record.spec(), Snapshot.EMPTY);
	}

	private @Nullable ProcessRecord recordOf(String id) {
		return this.registry.on(this.context.node().id(), id);
	}

	private boolean isDeclared(String id) {
		ProcessRecord record = recordOf(id);
		return this.listener.isStatic(id) || (record != null && record.spec().tag() != null);
	}

	/**
	 * Report a process whose row has lost commits.
	 */
	void report(String id) {
		this.monitor.rowBehind();
		boolean first;
		synchronized (this) {
			first = this.unreported.isEmpty();
			this.unreported.add(id);
		}
		if (first) {
			this.context.background().execute(this.listener::onLoss);
			this.context.later(REPORT_DELAY, this::log);
		}
	}

	private synchronized void log() {
		clearIfExpired();
		List<String> ids = List.copyOf(this.unreported);
		this.unreported.clear();
		this.reportedAt = this.context.now();
		this.affected += ids.size();
		ids.stream().limit(IDS_PER_WARNING - this.examples.size()).forEach(this.examples::add);
		this.warning
			.raise(("The process store of hub '%s' has gone back in time: the database has lost committed changes of "
					+ "%d processes of this node, such as %s. They continue from what the database has. "
					+ "This happens when an asynchronous standby is promoted or a backup is restored. The log lists all "
					+ "of these processes. To prevent such a loss in a failover, use synchronous replication")
				.formatted(this.context.hubId(), this.affected, this.examples));
		for (int from = 0; from < ids.size(); from += IDS_PER_LOG_LINE) {
			logger.error("The database has lost committed changes of these processes of hub '%s': %s"
				.formatted(this.context.hubId(), ids.subList(from, Math.min(from + IDS_PER_LOG_LINE, ids.size()))));
		}
	}

	@Override
	public synchronized List<String> warnings() {
		clearIfExpired();
		return this.warning.warnings();
	}

	private void clearIfExpired() {
		if (this.context.now() - this.reportedAt >= WARNING_RETENTION.toNanos()) {
			this.warning.clear();
			this.examples.clear();
			this.affected = 0;
		}
	}

	/**
	 * The reactions of the hub to a loss.
	 */
	public interface Listener {

		/**
		 * Return whether the configuration of any node declares a process.
		 */
		boolean isStatic(String id);

		/**
		 * Stop the instance of a process, so that the process restarts from its row.
		 */
		void fence(String id);

		/**
		 * Make all nodes compare their processes and messages with the store.
		 */
		void onLoss();

	}

}
