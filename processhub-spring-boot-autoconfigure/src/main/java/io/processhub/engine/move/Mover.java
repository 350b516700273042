/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.events.HookEvents;
import io.processhub.engine.events.Observer;
import io.processhub.engine.lifecycle.InstanceRemoval;
import io.processhub.engine.move.MoveBatches.MoveBatch;
import io.processhub.engine.move.MovePlanner.Plan;
import io.processhub.engine.move.MovePlanner.PlannedBatch;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Nodes;
import io.processhub.observation.HubActivity;
import io.processhub.strategy.HubView;
import io.processhub.strategy.MigrationStrategy;
import io.processhub.strategy.migration.ColdSwap;

/**
 * Moves processes of this node to the nodes where they belong, a limited number at a
 * time.
 */
public final class Mover {

	private static final Log logger = LogFactory.getLog(Mover.class);

	private static final Duration DETACH_INTERVAL = Duration.ofSeconds(1);

	private final HubContext context;

	private final Nodes nodes;

	private final MovePlanner planner;

	private final MoveBatches batches;

	private final InstanceRemoval removal;

	private final Observer observer;

	private final HookEvents events;

	private final MigrationStrategy migration;

	private final int maxMoves;

	private final AtomicInteger moving = new AtomicInteger();

	private final Set<String> movingIds = ConcurrentHashMap.newKeySet();

	private final AtomicInteger detachedRounds = new AtomicInteger();

	private final LongAdder movedTotal = new LongAdder();

	private final LongAdder abortedTotal = new LongAdder();

	public Mover(HubContext context, Nodes nodes, MovePlanner planner, MoveBatches batches, InstanceRemoval removal,
			Observer observer, HookEvents events, MigrationStrategy migration, int maxMoves) {
		this.context = context;
		this.nodes = nodes;
		this.planner = planner;
		this.batches = batches;
		this.removal = removal;
		this.observer = observer;
		this.events = events;
		this.migration = migration;
		this.maxMoves = maxMoves;
	}

	public boolean isMoving() {
		return this.moving.get() > 0;
	}

	boolean isMoving(String id) {
		return this.movingIds.contains(id);
	}

	/**
	 * Return whether an earlier round continues in the background, because its processes
	 * are slow to stop.
	 */
	public boolean hasDetachedRounds() {
		return this.detachedRounds.get() > 0;
	}

	/**
	 * Return whether this leaving node still runs processes that belong on other nodes.
	 * Processes that no other node can run are ignored.
	 */
	public boolean hasMisplaced() {
		return this.planner.hasMisplaced();
	}

	/**
	 * Return whether any move is deferred because its process declined.
	 */
	public boolean hasDeferredMoves() {
		return this.planner.deferred().hasAnyDeclined();
	}

	/**
	 * Set whether the deadline of a drain has passed, after which processes are moved
	 * without being asked.
	 */
	public void overdue(boolean overdue) {
		this.planner.deferred().overdue(overdue);
	}

	/**
	 * Return the processes that have stayed because their state cannot be serialized.
	 * @return a modifiable map of the reasons by process id
	 */
	public Map<String, String> blocked() {
		return this.planner.blocked().reasons();
	}

	/**
	 * Reset the backoff of moves that were blocked by an unserializable state, so that
	 * the next round retries them.
	 */
	public void retryBlocked() {
		this.planner.blocked().clear();
	}

	/**
	 * Return how many processes have moved from this node.
	 */
	public long moved() {
		return this.movedTotal.sum();
	}

	/**
	 * Return how many moves of a process from this node were aborted.
	 */
	public long aborted() {
		return this.abortedTotal.sum();
	}

	/**
	 * Move the processes that belong on other nodes.
	 * @param rebalancing whether to also move processes that would be allowed to stay
	 * @return a stage that completes when the round has ended, with {@code true} if every
	 * planned process has moved, declined or had its move aborted, and {@code false} if
	 * any was skipped or the round is {@linkplain #hasDetachedRounds() detached}
	 */
	public CompletionStage<Boolean> moveMisplaced(boolean rebalancing) {
		Plan plan = this.planner.plan(rebalancing);
		return TimeLimit
			.withDirectoryTimeout(this.context, "replicas to be released", this.removal.release(plan.surplus()))
			.thenCombine(move(plan), (released, moved) -> moved);
	}

	/**
	 * Move a process at the request of a user.
	 * @param target the new node, which the caller has checked to be eligible
	 * @return the reason why the move failed; empty if the process has moved, or if the
	 * move was skipped and can be retried
	 */
	public CompletionStage<Optional<String>> move(String id, HubNode target) {
		if (!this.planner.canBeTaken(id)) {
			return CompletableFuture.completedStage(
					Optional.of("The process store is unavailable, so the new node could not load the process"));
		}
		MoveRound run = new MoveRound(this.planner.plan(id, target));
		run.next();
		return run.done.thenApply((done) -> run.reasons.values().stream().findFirst());
	}

	private CompletionStage<Boolean> move(Plan plan) {
		if (plan.moves().isEmpty()) {
			return CompletableFuture.completedStage(true);
		}
		this.events.locked(true);
		long from = this.context.now();
		MoveRound run = new MoveRound(plan);
		run.next();
		return run.endedOrDetached().thenApply((done) -> {
			if (logger.isDebugEnabled()) {
				logger.debug("Hub '%s' moved %d of %d processes to %s in %d ms".formatted(this.context.hubId(),
						run.moved.get(), plan.size(), plan.moves().keySet(), (this.context.now() - from) / 1_000_000));
			}
			return run.moved.get() + run.reasons.size() + run.deferred.get() == plan.size();
		});
	}

	/**
	 * One round of moves.
	 */
	private final class MoveRound {

		private final Plan plan;

		private final List<PlannedBatch> parts;

		private final Map<HubNode, MoveWindow> windows = new HashMap<>();

		private final HubView view = Mover.this.nodes.cluster().view();

		private final CompletableFuture<Void> done = new CompletableFuture<>();

		private final AtomicInteger moved = new AtomicInteger();

		private final AtomicInteger deferred = new AtomicInteger();

		/**
		 * The reasons of the aborted moves, by process id.
		 */
		private final Map<String, String> reasons = new ConcurrentHashMap<>();

		private final Set<MoveBatch> inFlight = ConcurrentHashMap.newKeySet();

		private int active;

		MoveRound(Plan plan) {
			this.plan = plan;
			this.parts = new ArrayList<>(Mover.this.planner.divide(plan, Mover.this.migration.batchSize()));
		}

		/**
		 * Return a stage that completes when the next round may begin. A task or a
		 * handler can take minutes to stop, and must not delay the failover or the
		 * shutdown of other processes. Later rounds skip the processes of a detached
		 * round, because they are marked as busy.
		 */
		CompletionStage<Void> endedOrDetached() {
			CompletableFuture<Void> result = this.done.copy();
			pollDetach(result);
			return result;
		}

		private void pollDetach(CompletableFuture<Void> result) {
			if (result.isDone()) {
				return;
			}
			Mover.this.context.later(DETACH_INTERVAL, () -> {
				if ((this.plan.leaving() || isOutdated()) && waitsOnlyForStops()) {
					Mover.this.detachedRounds.incrementAndGet();
					this.done.thenRun(Mover.this.detachedRounds::decrementAndGet);
					result.complete(null);
				}
				pollDetach(result);
			});
		}

		private synchronized boolean waitsOnlyForStops() {
			return this.active > 0 && this.inFlight.stream().filter(MoveBatch::isStopping).count() == this.active
					&& (this.parts.isEmpty() || isOutdated());
		}

		private boolean isOutdated() {
			HubView current = Mover.this.nodes.cluster().view();
			return !this.view.targets().equals(current.targets()) || !current.nodes().containsAll(this.view.nodes());
		}

		void next() {
			List<PlannedBatch> ready = new ArrayList<>();
			boolean finished;
			synchronized (this) {
				if (isOutdated()) {
					// Plan again, so that a paced round delays neither a failover nor a
					// shutdown
					this.parts.removeIf(this::isPaced);
				}
				for (PlannedBatch part = takeAdmissible(); part != null; part = takeAdmissible()) {
					this.active++;
					Mover.this.moving.addAndGet(part.ids().size());
					ready.add(part);
				}
				finished = this.active == 0 && this.parts.isEmpty();
			}
			if (finished) {
				this.done.complete(null);
			}
			ready.forEach(this::move);
		}

		private @Nullable PlannedBatch takeAdmissible() {
			for (int i = 0; i < this.parts.size(); i++) {
				PlannedBatch part = this.parts.get(i);
				int size = part.ids().size();
				int count = isPaced(part) ? window(part).admissible(size) : size;
				if (count == 0) {
					continue;
				}
				if (this.active > 0 && Mover.this.moving.get() + count > Mover.this.maxMoves) {
					return null;
				}
				this.parts.remove(i);
				if (count < size) {
					this.parts.add(i, part.slice(count, size));
				}
				if (isPaced(part)) {
					window(part).begin(count);
				}
				return part.slice(0, count);
			}
			return null;
		}

		/**
		 * Return whether a batch is subject to a {@link MoveWindow}. A node that leaves
		 * has a deadline, and a hot swap keeps its processes available until the target
		 * is ready.
		 */
		private boolean isPaced(PlannedBatch part) {
			return !this.plan.leaving() && (part.urgent() || Mover.this.migration instanceof ColdSwap);
		}

		private MoveWindow window(PlannedBatch part) {
			return this.windows.computeIfAbsent(part.target(), (target) -> new MoveWindow());
		}

		private void releaseWindow(PlannedBatch part, CompletionStage<Void> ended, long from) {
			TimeLimit.withTimeout(Mover.this.context, ended, MoveWindow.TIMEOUT, () -> null)
				.whenComplete((nothing, failure) -> {
					synchronized (this) {
						window(part).end(part.ids().size(), Duration.ofNanos(Mover.this.context.now() - from));
					}
					next();
				});
		}

		private void move(PlannedBatch part) {
			long from = Mover.this.context.now();
			CompletionStage<Set<String>> asked = this.plan.asksConsent() ? Mover.this.planner.deferred().ask(part.ids())
					: CompletableFuture.completedStage(Set.of());
			CompletionStage<Void> ended = asked.thenCompose((declined) -> {
				this.deferred.addAndGet(declined.size());
				return moveNow(part.without(declined));
			}).whenComplete((nothing, failure) -> {
				Mover.this.moving.addAndGet(-part.ids().size());
				synchronized (this) {
					this.active--;
				}
				next();
			});
			if (isPaced(part)) {
				releaseWindow(part, ended, from);
			}
		}

		private CompletionStage<Void> moveNow(PlannedBatch part) {
			long from = Mover.this.context.now();
			Map<String, ProcessRecord> records = new LinkedHashMap<>();
			MoveBatch batch = Mover.this.batches.new MoveBatch(part.target(), records, part.urgent(),
					this.plan.canWait());
			this.inFlight.add(batch);
			WatchedMove watched = new WatchedMove(Mover.this.context, Mover.this.migration, batch);
			CompletionStage<Void> moved;
			try {
				Mover.this.planner.begin(part, this.plan, records);
				Mover.this.movingIds.addAll(records.keySet());
				moved = records.isEmpty() ? CompletableFuture.completedStage(null) : notifyAndMove(batch, watched);
			}
			catch (RuntimeException ex) {
				moved = CompletableFuture.failedStage(ex);
			}
			return watched.watch(moved.handle((nothing, failure) -> batch.end(failure))
				.thenCompose((settled) -> settled)
				.whenComplete((nothing, failure) -> {
					this.inFlight.remove(batch);
					records.keySet().forEach(Mover.this.movingIds::remove);
					Mover.this.planner.blocked().block(batch.blocked());
					Mover.this.planner.end(records.keySet());
					count(batch, from);
				}));
		}

		private CompletionStage<Void> notifyAndMove(MoveBatch batch, WatchedMove watched) {
			HookEvents events = Mover.this.events;
			batch.observe(Mover.this.observer.operation(HubActivity.MIGRATION, batch::ids, batch.target()));
			return events.afterHooks(events.moving(batch.target(), batch::ids), watched::migrate);
		}

		private void count(MoveBatch batch, long from) {
			Map<String, String> aborted = batch.aborted();
			Mover.this.events.moved(batch.target(), batch.moved(), aborted.size(),
					Duration.ofNanos(Mover.this.context.now() - from));
			this.moved.addAndGet(batch.moved().size());
			this.reasons.putAll(aborted);
			Mover.this.movedTotal.add(batch.moved().size());
			Mover.this.abortedTotal.add(aborted.size());
			Mover.this.planner.deferred().recordAborted(aborted.keySet());
		}

	}

}
