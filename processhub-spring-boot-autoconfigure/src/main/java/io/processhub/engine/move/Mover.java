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
import java.util.function.Supplier;

import org.apache.commons.logging.Log;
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
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.EscapingLog;
import io.processhub.observation.HubActivity;
import io.processhub.strategy.HubView;
import io.processhub.strategy.MigrationStrategy;
import io.processhub.strategy.migration.ColdSwap;

/**
 * Moves processes of this node to the nodes where they belong, a limited number at a
 * time.
 */
public final class Mover {

	private static final Log logger = EscapingLog.of(Mover.class);

	private final HubContext context;

	private final Nodes nodes;

	private final MovePlanner planner;

	private final MoveBatches batches;

	private final InstanceRemoval removal;

	private final Observer observer;

	private final HookEvents events;

	private final MigrationStrategy migration;

	private final ReconcileTrigger trigger;

	private final MoveBudget budget;

	private final Set<String> movingIds = ConcurrentHashMap.newKeySet();

	private final LongAdder movedTotal = new LongAdder();

	private final LongAdder abortedTotal = new LongAdder();

	public Mover(HubContext context, Nodes nodes, MovePlanner planner, MoveBatches batches, InstanceRemoval removal,
			Observer observer, HookEvents events, MigrationStrategy migration, ReconcileTrigger trigger, int maxMoves) {
		this.context = context;
		this.nodes = nodes;
		this.planner = planner;
		this.batches = batches;
		this.removal = removal;
		this.observer = observer;
		this.events = events;
		this.migration = migration;
		this.trigger = trigger;
		this.budget = new MoveBudget(maxMoves);
	}

	public boolean isMoving() {
		return this.budget.isInUse();
	}

	boolean isMoving(String id) {
		return this.movingIds.contains(id);
	}

	/**
	 * Return whether moves of earlier rounds continue in the background. The end of each
	 * such batch triggers a reconciliation.
	 */
	public boolean hasSlowMoves() {
		return this.budget.hasSlowMoves();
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
	 */
	public Progress moveMisplaced(boolean rebalancing) {
		CompletableFuture<Void> earlier = this.budget.whenReleased();
		boolean plansAll = earlier.isDone();
		Plan plan = this.planner.plan(rebalancing);
		CompletionStage<Void> released = TimeLimit.withDirectoryTimeout(this.context, "replicas to be released",
				this.removal.release(plan.surplus()));
		if (!plan.moves().isEmpty()) {
			this.events.locked(true);
		}
		MoveRound round = new MoveRound(plan);
		round.next();
		return new Progress(released.thenCombine(round.yielded, (first, second) -> null),
				round.ended().thenCombine(earlier, (complete, nothing) -> complete && plansAll));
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
		return run.ended().thenApply((done) -> run.reasons.values().stream().findFirst());
	}

	/**
	 * The progress of a round of moves.
	 *
	 * @param yielded completes when the next round may begin, because only slow moves
	 * remain. Later rounds skip their processes, which are marked as busy
	 * @param ended completes when the slow moves have ended too, with {@code false} if a
	 * process may still be misplaced although it has neither declined nor had its move
	 * aborted
	 */
	public record Progress(CompletionStage<Void> yielded, CompletionStage<Boolean> ended) {

	}

	/**
	 * One round of moves.
	 */
	private final class MoveRound {

		private final Plan plan;

		private final List<PlannedBatch> parts;

		private final Map<HubNode, MoveWindow> windows = new HashMap<>();

		private final HubView view = Mover.this.nodes.cluster().view();

		private final long began = Mover.this.context.now();

		private final CompletableFuture<Void> yielded = new CompletableFuture<>();

		private final List<CompletableFuture<Void>> admitted = new ArrayList<>();

		private final AtomicInteger moved = new AtomicInteger();

		private final AtomicInteger deferred = new AtomicInteger();

		/**
		 * The reasons of the aborted moves, by process id.
		 */
		private final Map<String, String> reasons = new ConcurrentHashMap<>();

		/**
		 * The number of batches in flight that are not slow.
		 */
		private int active;

		MoveRound(Plan plan) {
			this.plan = plan;
			this.parts = new ArrayList<>(Mover.this.planner.divide(plan, Mover.this.migration.batchSize()));
		}

		CompletionStage<Boolean> ended() {
			return this.yielded
				.thenCompose((nothing) -> CompletableFuture.allOf(this.admitted.toArray(CompletableFuture[]::new)))
				.thenApply((all) -> {
					HubContext context = Mover.this.context;
					if (logger.isDebugEnabled() && !this.admitted.isEmpty()) {
						logger.debug("Hub '%s' moved %d of %d processes to %s in %d ms".formatted(context.hubId(),
								this.moved.get(), this.plan.size(), this.plan.moves().keySet(),
								(context.now() - this.began) / 1_000_000));
					}
					return this.moved.get() + this.reasons.size() + this.deferred.get() == this.plan.size();
				});
		}

		private boolean isOutdated() {
			HubView current = Mover.this.nodes.cluster().view();
			return !this.view.targets().equals(current.targets()) || !current.nodes().containsAll(this.view.nodes());
		}

		void next() {
			List<AdmittedBatch> ready = new ArrayList<>();
			boolean yields;
			synchronized (this) {
				if (isOutdated()) {
					// Plan again, so that a paced round delays neither a failover nor a
					// shutdown
					this.parts.removeIf(this::isPaced);
				}
				for (PlannedBatch part = takeAdmissible(); part != null; part = takeAdmissible()) {
					AdmittedBatch batch = new AdmittedBatch(this, part);
					this.active++;
					this.admitted.add(batch.permit.released());
					ready.add(batch);
				}
				yields = this.active == 0;
				if (yields && !this.parts.isEmpty()) {
					// Slow moves have used up the budget of the remaining types
					this.parts.clear();
					Mover.this.trigger.reconcileLater();
				}
			}
			if (yields) {
				this.yielded.complete(null);
			}
			ready.forEach(AdmittedBatch::begin);
		}

		private @Nullable PlannedBatch takeAdmissible() {
			for (int i = 0; i < this.parts.size(); i++) {
				PlannedBatch part = this.parts.get(i);
				int size = part.ids().size();
				int count = isPaced(part) ? window(part).admissible(size) : size;
				if (count == 0 || !isWithinBudget(part, count)) {
					continue;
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

		private boolean isWithinBudget(PlannedBatch part, int count) {
			return this.plan.reason() == MovePlanner.Reason.USER
					|| Mover.this.budget.admits(part.type(), count, !this.plan.canWait());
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

	}

	/**
	 * Runs the move of one planned batch, and of the batches that are split off from it.
	 */
	private final class AdmittedBatch {

		private final MoveRound round;

		private final PlannedBatch part;

		private final MoveBudget.Permit permit;

		private final long began = Mover.this.context.now();

		private final Set<MoveBatch> inFlight = ConcurrentHashMap.newKeySet();

		/**
		 * Guarded by the monitor of the round.
		 */
		private boolean inWindow;

		AdmittedBatch(MoveRound round, PlannedBatch part) {
			this.round = round;
			this.part = part;
			this.inWindow = round.isPaced(part);
			this.permit = Mover.this.budget.acquire(part.type(), part.ids().size(),
					() -> this.inFlight.stream().anyMatch(MoveBatch::isStopping));
		}

		void begin() {
			TimeLimit.withTimeout(Mover.this.context, this.permit.released(), MoveBudget.SLOW_THRESHOLD, () -> {
				this.permit.markSlow();
				this.permit.released().thenRun(Mover.this.trigger::reconcileNow);
				return null;
			}).thenRun(() -> {
				synchronized (this.round) {
					leaveWindow();
					this.round.active--;
				}
				this.round.next();
			});
			CompletionStage<Set<String>> asked = this.round.plan.asksConsent()
					? Mover.this.planner.deferred().ask(this.part.ids()) : CompletableFuture.completedStage(Set.of());
			asked.thenAccept(this::moveAllExcept);
		}

		private void moveAllExcept(Set<String> declined) {
			this.round.deferred.addAndGet(declined.size());
			Map<String, ProcessRecord> records = new LinkedHashMap<>();
			MoveBatch batch = Mover.this.batches.new MoveBatch(this.part.target(), records, this.part.urgent(),
					this.round.plan.canWait(), this.round.plan.leaving(),
					(split) -> run(split, () -> CompletableFuture.completedStage(null)));
			run(batch, () -> {
				try {
					Mover.this.planner.begin(this.part.without(declined), this.round.plan, records);
				}
				finally {
					release(this.part.ids().size() - records.size());
				}
				List<String> ids = batch.ids();
				Mover.this.movingIds.addAll(ids);
				return ids.isEmpty() ? CompletableFuture.completedStage(null)
						: Mover.this.events.moving(batch.target(), () -> ids);
			});
		}

		/**
		 * Run the migration strategy for a batch.
		 * @param preparation returns a stage that completes when the hooks have been
		 * notified
		 */
		private void run(MoveBatch batch, Supplier<CompletionStage<Void>> preparation) {
			this.inFlight.add(batch);
			WatchedMove watched = new WatchedMove(Mover.this.context, Mover.this.migration, batch);
			CompletionStage<Void> moved;
			try {
				moved = preparation.get();
				List<String> ids = batch.ids();
				if (!ids.isEmpty()) {
					batch.observe(Mover.this.observer.operation(HubActivity.MIGRATION, () -> ids, batch.target()));
					moved = Mover.this.events.afterHooks(moved, watched::migrate);
				}
			}
			catch (RuntimeException ex) {
				moved = CompletableFuture.failedStage(ex);
			}
			CompletionStage<Void> ended = moved.handle((nothing, failure) -> batch.end(failure))
				.thenCompose((settled) -> settled)
				.whenComplete((nothing, failure) -> recordEnd(batch));
			watched.watch(ended).whenComplete((nothing, failure) -> {
				this.inFlight.remove(batch);
				release(batch.size());
			});
		}

		private void recordEnd(MoveBatch batch) {
			Map<String, String> aborted = batch.aborted();
			Mover.this.planner.deferred().recordAborted(aborted.keySet());
			Mover.this.planner.blocked().block(batch.blocked());
			batch.ids().forEach(Mover.this.movingIds::remove);
			Mover.this.movedTotal.add(batch.moved().size());
			Mover.this.abortedTotal.add(aborted.size());
			Mover.this.planner.end(batch.ids());
			Mover.this.events.moved(batch.target(), batch.moved(), aborted.size(), elapsed());
			this.round.moved.addAndGet(batch.moved().size());
			this.round.reasons.putAll(aborted);
		}

		private void release(int processes) {
			// A few slow processes do not show that the target is slow
			if (this.permit.release(processes) <= this.part.ids().size() / 10) {
				leaveWindow();
				this.round.next();
			}
		}

		private void leaveWindow() {
			synchronized (this.round) {
				if (this.inWindow) {
					this.inWindow = false;
					this.round.window(this.part).end(this.part.ids().size(), elapsed());
				}
			}
		}

		private Duration elapsed() {
			return Duration.ofNanos(Mover.this.context.now() - this.began);
		}

	}

}
