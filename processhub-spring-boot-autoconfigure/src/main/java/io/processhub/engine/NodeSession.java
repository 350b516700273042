/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.HubNotRunningException;
import io.processhub.MessageSerializationException;
import io.processhub.StopReason;
import io.processhub.cluster.Registration;
import io.processhub.engine.database.StoreTime;
import io.processhub.engine.events.HookEvents;
import io.processhub.engine.move.ShutdownDeadline;
import io.processhub.engine.replication.ReplicatedStates;
import io.processhub.engine.rows.AbandonedStateCheck;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.tasks.TaskDispatcher;
import io.processhub.engine.view.MemberListUpdater;
import io.processhub.engine.view.NodeRecord.Status;
import io.processhub.hook.HookDispatcher;
import io.processhub.logging.EscapingLog;
import io.processhub.store.MessagePolicy;
import io.processhub.strategy.HubView;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.Backoff;

/**
 * Manages one run of a hub on this node: joining the cluster, handing processes over to
 * other nodes, and leaving the cluster.
 */
final class NodeSession {

	private static final Log logger = EscapingLog.of(NodeSession.class);

	/**
	 * How long a stopping hub waits for an unresponsive store.
	 */
	private static final Duration STORE_TIMEOUT = Duration.ofSeconds(5);

	private static final Duration TOMBSTONE_PURGE_INTERVAL = Duration.ofHours(1);

	private static final Duration SAFETY_TIMEOUT = Duration.ofSeconds(10);

	/**
	 * How long the startup waits for the recovery from a merge. The member must first
	 * join the other cluster, which can include the detection of a failed member.
	 */
	private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(1);

	private static final Duration CHECK_INTERVAL = Duration.ofMillis(20);

	private static final int STARTUP_RETRIES = 10;

	private static final Backoff STARTUP_BACKOFF = Backoff.fixed(Duration.ofMillis(500));

	private final HubParts hub;

	private final Registration inbox;

	private final Registration changes;

	private final Registration membership;

	private final Registration rebalancing;

	private final ConfiguredProcesses configured;

	private final StartupSteps startup;

	private volatile Status status = Status.JOINING;

	private volatile boolean joined;

	/**
	 * Whether this node has been asked to accept processes.
	 */
	private volatile boolean taking;

	/**
	 * The number of processes that had already migrated away from this node when its
	 * shutdown began, or -1 if it has not begun. Subtracted from the final number to log
	 * how many processes the shutdown has migrated.
	 */
	private volatile long movedBefore = -1;

	NodeSession(HubEngineSettings settings, HubEngineStrategies strategies, HubEnginePorts ports,
			Map<String, ProcessType> types, HookDispatcher hooks,
			@Nullable Consumer<MessageSerializationException> verifier) {
		String id = HexFormat.of().toHexDigits(ports.random().nextLong());
		String name = (settings.nodeName() != null) ? settings.nodeName()
				: ports.membership().address(ports.membership().local());
		this.hub = new HubParts(new HubNode(id, name), settings, strategies, ports, types, hooks, verifier,
				this::startMissing);
		this.configured = new ConfiguredProcesses(this.hub, this::isUp);
		this.startup = new StartupSteps(this.hub.context);
		MessageDispatcher receiver = new MessageDispatcher(this.hub);
		this.changes = switch (strategies.synchronization().channel()) {
			case MESSAGES -> () -> {
			};
			case REPLICATED_MAP -> ports.broadcast().receive(receiver::changes);
		};
		this.rebalancing = ports.directory().deferRebalancingWhile(this.hub.reconciler::isFailingOver);
		this.inbox = ports.messaging().receive(receiver);
		this.membership = ports.membership().listen(() -> ports.background().execute(this::membersChanged));
	}

	private void startMissing() {
		this.configured.startMissing();
	}

	private void membersChanged() {
		this.hub.nodes.refresh();
		if (this.status != Status.DOWN) {
			this.hub.recovery.membersChanged();
		}
	}

	HubParts parts() {
		return this.hub;
	}

	boolean isJoined() {
		return this.joined;
	}

	boolean isUp() {
		return this.status == Status.UP;
	}

	/**
	 * Join the hub's cluster.
	 * @param taking whether this node accepts processes immediately, rather than after
	 * {@link #takeProcesses()}
	 */
	CompletionStage<Void> join(boolean taking) {
		long from = this.hub.context.now();
		this.taking = taking;
		// The members may have changed before the listener was registered
		membersChanged();
		if (this.hub.strategies.partitionTolerance().demandsQuorum()) {
			scheduleHeartbeat(this.hub.ports.membership().heartbeatInterval());
		}
		return this.hub.nodes.announce()
			.thenRun(this.hub.nodes::requireSameProtocol)
			.thenCompose((announced) -> readStoreClock())
			.thenCompose((read) -> withMemberList(MemberListUpdater::start))
			.thenCompose((decided) -> this.startup.require("the directory of its processes to load from the cluster",
					withRetries(this.hub.synchronizer::load, STARTUP_RETRIES)))
			.thenCompose((loaded) -> this.startup.attempt("outdated rows to be set aside in the database",
					this.hub.outdatedRows.beforeJoining()))
			.thenCompose((loaded) -> this.startup.require("its stored processes to be restored from the database",
					withRetries(() -> this.hub.lost.restore(!this.hub.nodes.cluster().view().targets().isEmpty()),
							STARTUP_RETRIES)))
			.thenCompose((loaded) -> awaitBackups(from + SAFETY_TIMEOUT.toNanos()))
			.thenCompose((safe) -> this.startup.attempt("the directory of its processes to be repaired",
					this.hub.registryCatchUp.run()))
			.thenCompose((repaired) -> this.hub.replicated.catchUp(from + SAFETY_TIMEOUT.toNanos()))
			// Check again, because the first announcement may have timed out
			.thenRun(this.hub.nodes::requireSameProtocol)
			.thenCompose((caughtUp) -> {
				this.hub.supervisor.startPauseDetection();
				this.hub.reconciler.start();
				// Processes can arrive and use the template before all nodes have replied
				// to the announcement
				this.joined = true;
				return taking ? this.hub.nodes.acceptProcesses() : CompletableFuture.completedStage(true);
			})
			.thenCompose((announced) -> {
				this.status = Status.UP;
				every(this.hub.settings.discoveryInterval(), () -> {
					this.hub.nodes.announceAgain();
					this.hub.trigger.sweep();
					this.configured.reconcile();
				});
				every(this.hub.strategies.synchronization().syncInterval(), this.hub.synchronizer::publishDigests);
				every(this.hub.settings.purgeInterval(), this.hub.registry::purgeTombstones);
				every(TOMBSTONE_PURGE_INTERVAL, this::purgeTombstones);
				every(ReplicatedStates.CLEAN_INTERVAL, this.hub.replicated::clean);
				Duration pushInterval = this.hub.loads.interval();
				if (pushInterval != null) {
					every(pushInterval, this.hub.loads::report);
				}
				this.hub.saver.start();
				this.hub.idle.start();
				this.hub.evictor.start();
				this.hub.due.start();
				this.hub.expiry.start();
				this.hub.journalCleaner.start();
				this.hub.orphanedRows.start();
				this.hub.outdatedRows.start();
				if (this.hub.storeTime != null) {
					this.hub.storeTime.start(this.hub.context, this.hub.readiness);
				}
				this.hub.storeReachability.start();
				checkStoredProcesses();
				if (this.hub.durable != null) {
					this.hub.durable.start();
				}
				this.hub.trigger.sweep();
				return taking ? startConfigured() : CompletableFuture.completedStage(null);
			})
			.exceptionallyCompose((failure) -> withMemberList(MemberListUpdater::leave)
				.thenCompose((unlisted) -> CompletableFuture.failedStage(failure)))
			.thenAccept((started) -> logger
				.debug("Hub '%s' runs on %s".formatted(this.hub.context.hubId(), this.hub.context.node())));
	}

	private void checkStoredProcesses() {
		HubEngineStore store = this.hub.ports.store();
		MessagePolicy policy = (store != null) ? store.messages() : null;
		// A node without process types is only a client
		if (store != null && policy != null && !this.hub.context.types().isEmpty()) {
			store.executor()
				.execute(new AbandonedStateCheck(this.hub.context, this.hub.nodes.cluster(), store.store(),
						policy.codec())::run);
		}
	}

	private CompletionStage<Boolean> readStoreClock() {
		StoreTime time = this.hub.storeTime;
		return (time != null)
				? this.startup.attempt("the time of the database",
						time.refresh().handleAsync((read, failure) -> true, this.hub.context.background()))
				: CompletableFuture.completedStage(true);
	}

	private CompletionStage<Boolean> withMemberList(Function<MemberListUpdater, CompletionStage<Boolean>> step) {
		return (this.hub.memberList != null) ? step.apply(this.hub.memberList) : CompletableFuture.completedStage(true);
	}

	private void purgeTombstones() {
		// Only one node needs to purge the tombstones in the store, so leave it to the
		// owner of directory slot 0
		if (this.hub.ports.directory().ownedSlots().contains(0)) {
			this.hub.stored.purgeTombstones(this.hub.settings.durability().keepRemoved());
			this.hub.journalCleaner.deleteLeftovers();
		}
	}

	/**
	 * Start accepting processes unless the node is drained, and start the configured
	 * processes.
	 */
	CompletionStage<Void> takeProcesses() {
		if (this.taking || !isUp()) {
			return CompletableFuture.completedStage(null);
		}
		this.taking = true;
		return this.hub.nodes.acceptProcesses().thenCompose((announced) -> {
			this.hub.trigger.sweep();
			return startConfigured();
		});
	}

	private CompletionStage<Void> startConfigured() {
		return this.startup.attempt("its configured processes to start", this.configured.start())
			.thenApply((started) -> null);
	}

	/**
	 * Run a startup step that needs the directory. If the step fails while this node is
	 * recovering, for example from a network partition, retry the step after the
	 * recovery. Other failures are retried a limited number of times, because a request
	 * is lost when a connection closes, even if both members stay in the cluster.
	 */
	private CompletionStage<?> withRetries(Supplier<CompletionStage<?>> step, int retries) {
		return step.get().handle((done, failure) -> {
			if (failure == null) {
				return CompletableFuture.completedStage(done);
			}
			if (this.hub.recovery.isInProgress()) {
				return this.hub.recovery.whenViewCurrent(RECOVERY_TIMEOUT)
					.thenCompose((certain) -> withRetries(step, retries));
			}
			if (retries == 0 || this.status != Status.JOINING) {
				return CompletableFuture.failedStage(failure);
			}
			logger.debug("Hub '%s' retries a step of its startup".formatted(this.hub.context.hubId()), failure);
			return this.hub.context.retry(STARTUP_BACKOFF,
					() -> withRetries(step, retries - 1).thenApply((result) -> true));
		}).thenCompose((stage) -> stage);
	}

	/**
	 * Wait until all backups of the directory are in place, or until the deadline. Only
	 * with these backups does the hub survive the loss of any member, including this one.
	 */
	private CompletionStage<Void> awaitBackups(long deadline) {
		CompletionStage<Boolean> check = TimeLimit.withTimeout(this.hub.context, this.hub.ports.directory().isSafe(),
				SAFETY_TIMEOUT, () -> false);
		return check.exceptionally((failure) -> false).thenCompose((safe) -> {
			if (safe) {
				return CompletableFuture.completedStage(null);
			}
			if (this.hub.context.now() - deadline >= 0) {
				logger.warn("Hub '%s' starts on %s although the directory does not have all its backup copies yet"
					.formatted(this.hub.context.hubId(), this.hub.context.node()));
				return CompletableFuture.completedStage(null);
			}
			return this.hub.context.after(CHECK_INTERVAL, () -> awaitBackups(deadline));
		});
	}

	private void every(Duration interval, Runnable task) {
		this.hub.ports.scheduler().housekeeping().schedule(interval, () -> {
			if (this.status != Status.DOWN) {
				this.hub.ports.background().execute(task);
				every(interval, task);
			}
		});
	}

	/**
	 * Schedule the heartbeats to the other nodes. They are sent from the scheduler
	 * thread, because other tasks could delay them on the background executor.
	 */
	private void scheduleHeartbeat(Duration interval) {
		this.hub.ports.scheduler().housekeeping().schedule(interval, () -> {
			if (this.status != Status.DOWN) {
				scheduleHeartbeat(interval);
				if (this.hub.nodes.beat()) {
					this.hub.ports.background().execute(this.hub.nodes::refresh);
				}
			}
		});
	}

	/**
	 * Migrate the processes to other nodes and accept no new ones, as long as another
	 * node accepts processes. This node can still call and start processes afterwards,
	 * but the streams of its local subscribers are terminated.
	 * @param timeout how long to wait; migrations that take longer continue in the
	 * background
	 */
	CompletionStage<Void> stepAside(Duration timeout) {
		if (!isUp()) {
			return CompletableFuture.completedStage(null);
		}
		long deadline = this.hub.context.now() + timeout.toNanos();
		CompletionStage<Void> moved = afterShutdownHooks(() -> this.hub.nodes.stepAside())
			.thenCompose((announced) -> this.hub.reports.flush())
			.thenCompose((flushed) -> awaitDrained(() -> this.hub.context.now() - deadline > 0).thenCombine(
					isAlone() ? CompletableFuture.completedStage(null) : withTasks(TaskDispatcher::drain),
					(drained, ended) -> null));
		return TimeLimit.withTimeout(this.hub.context, moved, timeout, () -> null)
			.whenComplete((done, failure) -> this.hub.inlets.leave());
	}

	/**
	 * Notify the hooks that the hub is stopping on this node, and then run the given
	 * step. The hooks are notified only on the first call.
	 */
	private <T> CompletionStage<T> afterShutdownHooks(Supplier<CompletionStage<T>> step) {
		if (this.movedBefore >= 0) {
			return step.get();
		}
		this.movedBefore = this.hub.mover.moved();
		this.hub.nodes.memberList().shutdownBegan();
		HookEvents events = this.hub.events;
		return events.afterHooks(events.leaving(this.hub.supervisor.size()), step);
	}

	CompletionStage<Void> leave(Duration timeout) {
		long from = this.hub.context.now();
		this.status = Status.LEAVING;
		this.hub.membershipLog.close();
		int count = this.hub.supervisor.size();
		long movedYet = this.hub.mover.moved();
		// A stop without a timeout does not intend to hand anything over
		boolean handsOver = !timeout.isZero();
		ShutdownDeadline deadline = new ShutdownDeadline(this.hub.context, this.hub.supervisor, timeout);
		CompletionStage<Void> tasksEnded = (this.hub.durable != null) ? this.hub.durable.shutDown()
				: CompletableFuture.completedStage(null);
		return afterShutdownHooks(() -> this.hub.nodes.changeStatus(Status.LEAVING))
			.thenCompose((announced) -> flush(timeout))
			.thenCompose((flushed) -> awaitDrained(() -> !handsOver || deadline.hasPassed()))
			.thenCompose((moved) -> handsOver ? awaitTasks(tasksEnded, from + timeout.toNanos() / 2)
					: CompletableFuture.completedStage(null))
			.thenCompose((moved) -> {
				this.hub.reconciler.stop();
				this.hub.admission.close();
				this.joined = false;
				Duration left = TimeLimit.remaining(this.hub.context, from + timeout.toNanos());
				return handsOver ? this.hub.stateSaver.stopAndSave(left).thenRun(this.hub.stateSaver::logUnsaved)
						: CompletableFuture.completedStage(null);
			})
			.thenCompose((saved) -> {
				CompletionStage<Void> stopped = this.hub.supervisor.shutdown(StopReason.SHUTDOWN);
				abandonUnsavedIfBlocked(stopped.toCompletableFuture());
				return stopped;
			})
			.thenCompose((stopped) -> tasksEnded)
			.thenCompose((ended) -> flushMessages())
			.thenCompose((stored) -> flush(SAFETY_TIMEOUT))
			.thenCompose((flushed) -> this.hub.replicated.handOff(this.hub.context.now() + SAFETY_TIMEOUT.toNanos()))
			.thenCompose((handedOff) -> withMemberList(MemberListUpdater::leave))
			.thenCompose((unlisted) -> this.hub.nodes.changeStatus(Status.DOWN))
			.<Void>thenApply((told) -> null)
			.whenComplete((left, failure) -> {
				close();
				long moved = this.hub.mover.moved();
				logger.info("Hub '%s' stopped on %s in %d ms; processes: %d moved to other nodes, %d stopped".formatted(
						this.hub.context.hubId(), this.hub.context.node().name(),
						(this.hub.context.now() - from) / 1_000_000, moved - this.movedBefore,
						Math.max(0, count - (moved - movedYet))));
			});
	}

	/**
	 * Keep unsaved state from blocking the shutdown. Until the processes have stopped,
	 * check periodically whether the store is unresponsive or replication keeps failing,
	 * and if so, discard their unsaved state. This is safe because no caller has received
	 * a reply that depends on that state.
	 */
	private void abandonUnsavedIfBlocked(CompletableFuture<Void> stopped) {
		this.hub.context.later(STORE_TIMEOUT, () -> {
			if (!stopped.isDone()) {
				if (!this.hub.stored.isStoreResponsive() || this.hub.replicated.isFailing()) {
					this.hub.supervisor.abandonUnsaved();
				}
				abandonUnsavedIfBlocked(stopped);
			}
		});
	}

	/**
	 * Report the pending restarts, terminations and failures of local processes to the
	 * directory. The wait has a timeout, because an unresponsive directory would
	 * otherwise block the shutdown of the application.
	 */
	private CompletionStage<Void> flush(Duration timeout) {
		return TimeLimit.withTimeout(this.hub.context, this.hub.reports.flush(), timeout, () -> null);
	}

	private CompletionStage<Void> flushMessages() {
		return (this.hub.durable != null)
				? TimeLimit.withTimeout(this.hub.context, this.hub.durable.flush(), STORE_TIMEOUT, () -> null)
				: CompletableFuture.completedStage(null);
	}

	/**
	 * Keep the hub usable for running tasks, which may call the processes that have
	 * moved.
	 * @param deadline when the processes that remain here must begin to save their state
	 */
	private CompletionStage<Void> awaitTasks(CompletionStage<Void> ended, long deadline) {
		if (isAlone()) {
			return CompletableFuture.completedStage(null);
		}
		return (this.hub.supervisor.size() == 0) ? ended : TimeLimit.withTimeout(this.hub.context, ended,
				TimeLimit.remaining(this.hub.context, deadline), () -> null);
	}

	private CompletionStage<Void> withTasks(Function<TaskDispatcher, CompletionStage<Void>> step) {
		return (this.hub.durable != null) ? step.apply(this.hub.durable.tasks())
				: CompletableFuture.completedStage(null);
	}

	private boolean isAlone() {
		HubView view = this.hub.nodes.cluster().view();
		return view.targets().isEmpty() || view.targets().contains(view.local());
	}

	private CompletionStage<Void> awaitDrained(BooleanSupplier late) {
		boolean empty = !this.hub.mergeBarrier.isResuming() && !this.hub.mover.hasMisplaced() && this.hub.busy.isEmpty()
				&& this.hub.merger.isIdle();
		if (isAlone() || empty || late.getAsBoolean()) {
			return CompletableFuture.completedStage(null);
		}
		this.hub.trigger.reconcileNow();
		return this.hub.context.after(CHECK_INTERVAL, () -> awaitDrained(late));
	}

	/**
	 * Stop all activity, but keep receiving messages in order to reply to nodes that do
	 * not know yet that this node has left.
	 */
	void close() {
		this.hub.membershipLog.close();
		this.status = Status.DOWN;
		this.hub.recovery.close();
		this.joined = false;
		this.hub.reconciler.stop();
		this.hub.evictor.stop();
		this.hub.supervisor.stopPauseDetection();
		this.membership.close();
		this.rebalancing.close();
		if (this.hub.durable != null) {
			this.hub.durable.close();
		}
		if (this.hub.memberList != null) {
			this.hub.memberList.close();
		}
		this.hub.replicated.close();
		this.hub.inlets.close();
		this.hub.router.close(new HubNotRunningException(this.hub.context.hubId(), null,
				"Hub '%s' has stopped on this node".formatted(this.hub.context.hubId())));
	}

	/**
	 * Shut the hub down after it has failed to join the cluster.
	 */
	void abortStart() {
		this.hub.nodes.changeStatus(Status.DOWN);
		close();
		stopReceiving();
	}

	/**
	 * Stop receiving messages.
	 */
	void stopReceiving() {
		this.inbox.close();
		this.changes.close();
	}

}
